# CPU and disk times of a Hyperledger Fabric network, written by `iot-ledger calibrate --fabric`. The sections `factors`
# and `network` were fitted, as were the costs of waking up in `process`; `measured` gives the error of the fit.
# All other values are those of the starting profile. `iot-ledger reproduce fabric-reports` prints the command.
format: 1
name: ryzen-5600x
description: the network of fabpub80tps.csv
library: fitted, starting from the profile epyc-2-core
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
  Client: 0.288
network:
  AddedDelay: 62us
measured:
  setup: the network of fabpub80tps.csv
  note: 'Costs that the measurements did not determine: commit, disk sync, endorsement, chaincode, ordering, client, waking up and network delay. The scenario did not seem to describe the measured load.'
  error: {of: held-out latency, values: 3, median: 0.038, within15: 0.667, largest: 0.782, ratios: [0.218, 1.03], quantities: [latency]}
  range: {organizations: 3, peers: 3, orderers: 2, channels: 1, ordering: [etcdraft], version: ['2.4'], stateDatabase: [LevelDB], privateData: [false], operations: [writes], sdk: [fabric-network], peerCores: 7, sharedHost: [true], hostProfile: [epyc-go-1.19], delay: 3.0e-05, tps: [78.6, 490], transactionsPerBlock: [116, 264], envelopeBytes: 5100}
