# What the processes cost in the testbed of the IoT service platform's paper: the starting values of
# epyc-2-core, but for the client. There it is a worker of Hyperledger Caliper, a program in Node.js. Nobody has
# published what its calls take. Here each takes 12.75 times what it does in epyc-2-core's client (Event: its
# default): the one number that was fitted, to the paper's 800 reads a second (figure 9). Byte is what a read of
# 64 KB takes longer than one of 100 B in hyperledger/caliper-benchmarks (branch reports, Fabric 2.1.0, Node.js
# client, 3.8 GHz), less what epyc-2-core has for the peer and the chaincode.
#
# This command writes the file, in analysis/iotledger/reproduce:
#
#   iot-ledger calibrate --fabric fabric-testbed paper-fabric-reads.csv --set 'workload.rounds=[
#       {label: register, operation: registerDevice, txNumber: 10, report: false, rateControl: &load
#           {type: fixed-load, opts: {transactionLoad: 100}}},
#       {label: query device, operation: getDevice, txNumber: 2000, rateControl: *load}]' \
#     -o ../../../profiles/fabric/paper-fabric-testbed.yaml
name: paper-fabric-testbed
description: AMD EPYC 2.45 GHz, 2 cores shared by all processes, Linux x86_64
library: Hyperledger Fabric 2.4.3, Go 1.19.8; Hyperledger Caliper 0.4.2, Node.js
host:
  Slice: 1500us
  SleeperCredit: 6ms
disk:
  SyncLatency: 440us
  SyncCost: 700us
  WriteBandwidth: 8Gbps
process:
  WakeUpCost: 96us
  BusyWakeUpShare: 0.2
  ReturnEvery: {peer: 40}
  PreemptAfter: 10ms
  SleepCost: 99us
  ColdCost: {peer: 1100us, chaincode: 900us, client: 700us, orderer: 300us}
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
  Propose: 1186us
  Evaluate: 2142us
  Endorse: 3328us
  Submit: 2244us
  CommitStatus: 2499us
  Event: 685us
  Byte: 141ns
chaincode:
  Invoke: 40us
  StateRoundTrip: 20us
  RangeResult: 54us
  Byte: 31ns
factors:
  Validation: 1.0
  Commit: 1.0
  Disk: 1.0
  Endorsement: 1.0
  Chaincode: 1.0
  Ordering: 1.0
  Client: 1.0
network:
  AddedDelay: 0us
measured:
  setup: a paper's read rate and Fabric 2.4.3 on a VM
  note: 'The client''s costs are fitted to the read rate that the paper publishes. All others are the starting values of epyc-2-core. Costs that the measurements did not determine: validation, commit, disk sync, endorsement, chaincode, ordering, waking up and network delay.'
  source: doc/paper-fabric.rst
  range: {organizations: 2, peers: 4, orderers: 3, channels: 1, ordering: [etcdraft], version: ['2.4'], stateDatabase: [LevelDB], privateData: [false], sdk: [fabric-network], peerCores: 48, sharedHost: [false], hostProfile: [epyc-go-1.19], delay: 0.0151}
