# CPU and disk times of a Hyperledger Fabric 2.4.3 network on 2.45 GHz AMD EPYC cores (doc/fabric-validation.rst).
# Signatures are in profiles/epyc-go-1.19.yaml. This command writes the file, in analysis/iotledger/reproduce:
#
#   iot-ledger calibrate --fabric fabric-runs --fabric fabric-runs-again -o ../../../profiles/fabric/epyc-2-core.yaml
#
# It fits `factors`, `network` and the costs of waking up, and writes `measured`, except for `largeMachines`, which is
# from `iot-ledger reproduce fabric-large`. The values that it starts from:
# - Validation and commit were measured on an isolated peer with two threads (fabric-runs/replay.csv). Validation took
#   0.607 ms per transaction, and commit 0.184 ms. The costs per block are what remains of a block of one transaction:
#   0.45 ms of validation, and 3.45 ms of commit with its four syncs and wake-ups.
# - DecodeTransaction: in the first network's blocks of 100, the time between the two logged stages was 0.54 times that
#   of the state validation, which took 63 us per transaction on the isolated peer. The value is 34 us over factors.Commit.
# - ReceiveBlock is not measured by itself. It is the rest of a peer's CPU time per block, outside the serial stages.
# - A sync took 0.44 ms for 4 KB, 0.52 ms for 64 KB and 1.15 ms for 700 KB. SyncCost is the kernel's CPU time in a run,
#   divided by its syncs: 0.4 to 1.0 ms.
# - Costs per byte are from 64,000 B compared with 100 B. Such a read took 4.4 ms more in the chaincode, 1.0 ms in the
#   peers and 0.5 ms in the client, of which 0.6 ms was TLS (600 reads of each size, on a separate network on a busy
#   machine of the same type). Such a write took 64 ms more in the peers and 19 ms in the orderers of the second
#   network. Endorsement took 7 of the 64 ms; by the logs, four sevenths of the rest is validation. The fixed costs are
#   lower by what the 6.8 KB of a request take.
# - PrivateWriteSet is from a peer's CPU time for private and public writes in Fabric 3.1.4 (doc/private-data.rst).
# - The other steps are estimates, scaled so that each kind of process uses its measured CPU time in the runs marked fit.
# - Waking up was tuned on reads with one in flight and on blocks of 256 KB, garbage collection on the spread of reads
#   with 100 in flight, and ReturnEvery on blocks of 10 transactions.
# - fabric-gateway-node, fabric-network: tools/measure_node_sdks.py, with Node.js 20 and the SDKs 1.10.1 and 2.2.20 on a
#   virtual Xeon, scaled to this machine. Repeats differed by up to 40 %.
# - The verifications that ImplicitMeta policies repeat are charged separately, so the measured times of checking a
#   proposal, of CommitStatus, of Broadcast and of validation appear here without them.
name: epyc-2-core
description: AMD EPYC 2.45 GHz, 2 cores shared by all processes, Linux x86_64
library: Hyperledger Fabric 2.4.3, Go 1.19.8
host:
  Slice: 1500us
  SleeperCredit: 6ms
disk:
  SyncLatency: 440us
  SyncCost: 700us
  WriteBandwidth: 8Gbps
process:
  WakeUpCost: 85us
  BusyWakeUpShare: 0.2
  ReturnEvery: {peer: 40}
  PreemptAfter: 10ms
  SleepCost: 88us
  ColdCost: {peer: 976us, chaincode: 799us, client: 621us, orderer: 266us}
  ColdAfter: 4ms
  Variation: 1.0
  CollectionInterval: {peer: [650ms, 1950ms]}
  AssistRatio: 2
  CollectionCost: 210ms
peer:
  Background: 0.003
  CheckProposal: 40us
  Simulate: 62us
  StateRoundTrip: 93us
  EndorseResult: 71us
  ProposalByte: 11ns
  GatewayEvaluate: 576us
  GatewayEndorse: 583us
  GatewayRemoteCall: 306us
  ServeProposal: 245us
  GatewaySubmit: 583us
  GatewayCommitStatus: 277us
  GatewayNotify: 132us
  ValidateTransaction: 205us
  ValidateByte: 40ns
  DecodeTransaction: 28us
  StateValidateTransaction: 15us
  AppendTransaction: 14us
  CommitByte: 12ns
  WriteStateTransaction: 14us
  WriteHistoryTransaction: 37us
  PrivateWriteSet: 50us
  BlockByte: 6ns
  ReceiveBlock: 2500us
  GossipMessage: 194us
  ValidateBlock: 450us
  AppendBlock: 850us
  IndexBlock: 300us
  WriteState: 100us
  WriteHistory: 100us
orderer:
  BroadcastCost: 574us
  BroadcastKilobyteCost: 20us
  ForwardCost: 242us
  ForwardKilobyteCost: 0us
  ForwardedCost: 242us
  ForwardedKilobyteCost: 0us
  OrderCost: 44us
  ProposeCost: 586us
  ProposeKilobyteCost: 10455ns
  StoreCost: 391us
  StoreKilobyteCost: 0us
  SendCost: 99us
  SendKilobyteCost: 0us
  ReceiveCost: 195us
  ReceiveKilobyteCost: 10455ns
  WriteCost: 881us
  WriteKilobyteCost: 15us
  DeliverCost: 440us
  DeliverKilobyteCost: 5177ns
client:
  Propose: 93us
  Evaluate: 168us
  Endorse: 261us
  Submit: 176us
  CommitStatus: 196us
  Byte: 3ns
fabric-gateway-node:
  Propose: 63us
  Evaluate: 1527us
  Endorse: 1305us
  Submit: 1264us
  CommitStatus: 1207us
  Byte: 11ns
  Event: 166us
  EventByte: 93ns
fabric-network:
  Propose: 1385us
  Evaluate: 1527us
  Endorse: 1527us
  Submit: 2751us
  Byte: 28ns
  Event: 166us
  EventByte: 40ns
chaincode:
  Invoke: 40us
  StateRoundTrip: 20us
  RangeResult: 54us
  Byte: 31ns
factors:
  Validation: 0.896
  Commit: 1.21
  Disk: 0.673
  Endorsement: 0.987
  Chaincode: 1.12
  Ordering: 1.08
  Client: 1.0
network:
  AddedDelay: 62us
measured:
  setup: Fabric 2.4.3 on two-core VMs
  note: 'All processes of a network shared two cores. Repeats of a real run often differed by more than 10 %. The compared runs were kept out of the fit. The errors were known when the method was chosen, so they are not those of a blind test. Costs that the measurements did not determine: disk sync.'
  source: doc/fabric-validation.rst
  error: {of: latency and throughput of writes and small reads, quantities: [latency, throughput], values: 135, median: 0.074, within15: 0.748, largest: 0.47}
  range: {organizations: 2, peers: 4, orderers: 3, channels: 1, ordering: [etcdraft], version: ['2.4'], stateDatabase: [LevelDB], privateData: [false], operations: [reads, writes], sdk: [fabric-gateway], peerCores: 2, sharedHost: [true], hostProfile: [epyc-go-1.19], delay: [3.0e-05, 0.016], tps: [0.446, 116], transactionsPerBlock: [1.15, 100], envelopeBytes: [4860, 6790]}
  largeMachines:
    error: {of: peak throughput on 19 to 24 cores, quantities: [throughput], values: 6, ratios: [0.8, 1.13]}
    range: {organizations: [2, 4], peers: [2, 8], orderers: [1, 3], version: ['2.4', '2.5'], operations: [writes], sdk: [fabric-gateway, fabric-gateway-node], peerCores: [19, 24], sharedHost: [false], delay: [5.0e-05, 0.0002], tps: [2695, 3560], transactionsPerBlock: [50, 670], envelopeBytes: [3037, 5003]}
