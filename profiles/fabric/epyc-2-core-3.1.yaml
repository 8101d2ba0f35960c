# CPU and disk times of a Hyperledger Fabric 3.1.4 network on AMD EPYC cores (doc/fabric-3-validation.rst).
# Signatures are in profiles/epyc-go-1.19.yaml. This command writes the file, in analysis/iotledger/reproduce:
#
#   iot-ledger calibrate --fabric fabric-3-runs -o ../../../profiles/fabric/epyc-2-core-3.1.yaml
#
# It fits `factors`, `network` and the costs of waking up, and writes `measured`. It starts from the costs of
# epyc-2-core, with 28 groups of them scaled to the runs marked fit, and with the values below. The runs determine only
# the sum of a group, so a single cost does not show how the two releases differ.
# - SyncLatency: appending 4 KB with fsync took 0.27 to 0.37 ms. SyncCost: in raft4-full1-k40, the machine lost 0.105
#   cores in about 1,240 syncs per second.
# - ValidateBlock: an isolated peer validated a block of one transaction in less than 1 ms, and each further transaction
#   took 0.8 ms of CPU time. That leaves at most 0.2 ms for the block; the value is half of that.
# - DecodeTransaction: in examples/calibrate/peer-80tps.log.gz, the time between the two logged stages is 0.9 times that
#   of the state validation, which took 25 us per transaction on the isolated peer.
# - SleeperCredit: with a credit, orderers overtake busy peers, and Submit and Raft's decisions are too fast under load.
# - Garbage collection: the runs have no stalls of 200 ms; in raft4-50tps, the slowest Endorse took 34 ms.
# - fabric-gateway-node, fabric-network: tools/measure_node_sdks.py, with Node.js 20 and the SDKs 1.10.1 and 2.2.20 on a
#   virtual Xeon, scaled to this machine. Repeats differed by up to 40 %.
# - The verifications that ImplicitMeta policies repeat are charged separately, so the measured times of checking a
#   proposal, of CommitStatus, of Broadcast and of validation appear here without them.
# - Queries (reads.csv): GatewayEvaluate is from a saturated peer's CPU time, RangeResult from ranges of 1,000 keys, and
#   ColdAfter, WakeUpCost and SleepCost were tuned on runs with one query in flight. The peer's ColdCost is an estimate.
name: epyc-2-core-3.1
description: AMD EPYC, 2 cores shared by all processes, Linux x86_64
library: Hyperledger Fabric 3.1.4, Go 1.26.3
host:
  Slice: 1500us
  SleeperCredit: 0ms
disk:
  SyncLatency: 320us
  SyncCost: 85us
  WriteBandwidth: 8Gbps
process:
  WakeUpCost: {peer: 250us, chaincode: 60us, client: 110us, orderer: 152us}
  BusyWakeUpShare: 1
  ReturnEvery: {peer: 40}
  PreemptAfter: 10ms
  SleepCost: {peer: 175us, chaincode: 117us, client: 150us, orderer: 175us}
  ColdCost: {peer: 400us, chaincode: 444us, client: 584us, orderer: 117us}
  ColdAfter: 3ms
  Variation: 1.0
  CollectionInterval: {peer: [150ms, 450ms]}
  AssistRatio: 2
  CollectionCost: 40ms
peer:
  Background: 0.003
  CheckProposal: 40us
  Simulate: 62us
  StateRoundTrip: 93us
  EndorseResult: 71us
  ProposalByte: 11ns
  GatewayEvaluate: 290us
  GatewayEndorse: 583us
  GatewayRemoteCall: 306us
  ServeProposal: 245us
  GatewaySubmit: 204us
  GatewayCommitStatus: 62us
  GatewayNotify: 46200ns
  ValidateTransaction: 205us
  ValidateByte: 40ns
  DecodeTransaction: 23us
  StateValidateTransaction: 15us
  AppendTransaction: 14us
  CommitByte: 12ns
  WriteStateTransaction: 14us
  WriteHistoryTransaction: 37us
  PrivateWriteSet: 50us
  BlockByte: 6ns
  ReceiveBlock: 263us
  GossipMessage: 194us
  ValidateBlock: 100us
  AppendBlock: 200us
  IndexBlock: 150us
  WriteState: 50us
  WriteHistory: 600us
  GatewayBroadcast: 280us
  RangeResult: 1us
orderer:
  BroadcastCost: 574us
  BroadcastKilobyteCost: 20us
  ForwardCost: 96800ns
  ForwardKilobyteCost: 0ms
  ForwardedCost: 96800ns
  ForwardedKilobyteCost: 0ms
  OrderCost: 15400ns
  ProposeCost: 205us
  ProposeKilobyteCost: 10500ns
  StoreCost: 235us
  StoreKilobyteCost: 0ms
  SendCost: 59400ns
  SendKilobyteCost: 0ms
  ReceiveCost: 117us
  ReceiveKilobyteCost: 10500ns
  WriteCost: 749us
  WriteKilobyteCost: 15us
  DeliverCost: 374us
  DeliverKilobyteCost: 5180ns
  VerifyCost: 190us
  VerifyKilobyteCost: 6us
  DecideCost: 900us
  DecideKilobyteCost: 25us
  VoteCost: 310us
client:
  Propose: 46500ns
  Evaluate: 84us
  Endorse: 130us
  Submit: 88us
  CommitStatus: 98us
  Byte: 2ns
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
  RangeResult: 0us
  Byte: 31ns
factors:
  Validation: 1.0
  Commit: 1.0
  Disk: 0.584
  Endorsement: 1.0
  Chaincode: 1.2
  Ordering: 1.0
  Client: 1.15
network:
  AddedDelay: 0us
measured:
  setup: Fabric 3.1.4 on a two-core VM
  note: 'All processes shared two cores. Repeats of a real run typically differed by 10 %. The compared runs were kept out of the fit. The errors were known when the method was chosen, so they are not those of a blind test. Costs that the measurements did not determine: none.'
  source: doc/fabric-3-validation.rst
  error: {of: held-out latency and throughput, values: 102, median: 0.074, within15: 0.706, largest: 0.707, ratios: [0.695, 1.707], quantities: [latency, throughput]}
  range: {organizations: 2, peers: 2, orderers: [4, 7], channels: 1, ordering: [BFT, etcdraft], version: ['3.1'], stateDatabase: [LevelDB], privateData: [false], operations: [reads, writes], sdk: [fabric-gateway], peerCores: 2, sharedHost: [true], hostProfile: [epyc-go-1.19], delay: [3.0e-05, 0.0262], tps: [0.45, 223], transactionsPerBlock: [1, 95.1], envelopeBytes: [4000, 4010]}
