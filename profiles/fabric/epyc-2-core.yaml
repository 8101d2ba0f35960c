# What the processes of a Hyperledger Fabric 2.4.3 network cost: core-time on a 2.45 GHz AMD EPYC core.
#
# One virtual machine with 2 cores for all: 3 orderers, 4 peers of 2 organisations, 4 chaincode processes,
# the client; TLS, LevelDB, history. Measured is what a role's processes took in whole runs, and apart how
# long a peer alone takes for blocks (the steps from ValidateTransaction on; GatewayEvaluate and Evaluate are
# fitted to reads). How the other steps share that, and the section process, are estimates that were
# searched for with the simulator on the runs marked fit (doc/fabric-validation.rst).
# `iotledger.reproduce.fit_fabric` scales the steps of a role that were not measured apart.
# SyncCost: cores' work beside the programs' (other_cores) over the syncs of a run, 0.4 to 1.0 ms.
# ProposalByte and Byte: core-time of reads of 64,000 B beside reads of 100 B, without TLS. ValidateByte, CommitByte
# and the orderers' costs of a kilobyte: core-time of writes of 64,000 B beside writes of 100 B, shared between
# validation and commit as the peers' logs tell. The fixed costs are lower by what the 6.8 KB of a request take.
# Signatures are in profiles/epyc-go-1.19.yaml.
name: epyc-2-core
description: "AMD EPYC 2.45 GHz, 2 cores shared by all processes, Linux x86_64"
library: "Hyperledger Fabric 2.4.3, Go 1.19.8"
host: { Slice: 1500us, SleeperCredit: 6ms }
disk: { SyncLatency: 440us, SyncCost: 700us, WriteBandwidth: 8Gbps } # 4 KB 0.44 ms, 64 KB 0.52 ms, 700 KB 1.15 ms
process: # an operating-system process; peers alone collect garbage and commit
  WakeUpCost: 96us
  BusyWakeUpShare: 0.2
  ReturnEvery: { peer: 40 }
  PreemptAfter: 10ms
  SleepCost: 99us
  ColdCost: { peer: 1100us, chaincode: 900us, client: 700us, orderer: 300us }
  ColdAfter: 4ms
  Variation: 1.0
  CollectionInterval: { peer: [650ms, 1950ms] }
  AssistRatio: 2
  CollectionCost: 210ms
peer:
  Background: 0.003
  CheckProposal: 114us
  Simulate: 148us
  StateRoundTrip: 93us
  EndorseResult: 71us
  ProposalByte: 11ns
  GatewayEvaluate: 576us
  GatewayEndorse: 583us
  GatewayRemoteCall: 306us
  ServeProposal: 245us
  GatewaySubmit: 583us
  GatewayCommitStatus: 330us
  GatewayNotify: 132us
  ValidateTransaction: 419us
  ValidateByte: 40ns
  StateValidateTransaction: 15us
  AppendTransaction: 14us
  CommitByte: 12ns
  WriteStateTransaction: 14us
  WriteHistoryTransaction: 37us
  PrivateWriteSet: 50us # fitted to Fabric 3.1.4: a peer's CPU time for private and public writes (doc/private-data.rst)
  BlockByte: 6ns
  ReceiveBlock: 877us
  GossipMessage: 194us
  ValidateBlock: 1400us
  AppendBlock: 400us
  IndexBlock: 300us
  WriteState: 100us
  WriteHistory: 1200us
orderer:
  BroadcastCost: 677us
  BroadcastKilobyteCost: 23us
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
chaincode:
  Invoke: 40us
  StateRoundTrip: 20us
  RangeResult: 54us
  Byte: 31ns
