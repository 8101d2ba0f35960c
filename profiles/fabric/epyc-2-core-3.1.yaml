# What the processes of a Hyperledger Fabric 3.1.4 network cost: core-time on an AMD EPYC core.
#
# Written by tools/fit_fabric_3.py, which scales groups of costs to measured runs (doc/fabric-3-validation.rst).
# The runs determine the sum of a group, not its single steps. Signatures are in profiles/epyc-go-1.19.yaml.
name: epyc-2-core-3.1
description: "AMD EPYC, 2 cores shared by all processes, Linux x86_64"
library: "Hyperledger Fabric 3.1.4, Go 1.26.3"
host:
  Slice: 1500us
  SleeperCredit: 0ms
disk:
  SyncLatency: 320us
  SyncCost: 85us
  WriteBandwidth: 8Gbps
process:
  WakeUpCost: { peer: 320us, chaincode: 90us, client: 130us, orderer: 130us }
  BusyWakeUpShare: 1
  ReturnEvery: { peer: 40 }
  PreemptAfter: 10ms
  SleepCost: { peer: 150us, chaincode: 100us, client: 180us, orderer: 150us }
  ColdCost: { peer: 200us, chaincode: 380us, client: 500us, orderer: 100us }
  ColdAfter: 1ms
  Variation: 1.0
  CollectionInterval: { peer: [150ms, 450ms] }
  AssistRatio: 2
  CollectionCost: 40ms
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
  GatewaySubmit: 204us
  GatewayCommitStatus: 115us
  GatewayNotify: 46200ns
  ValidateTransaction: 419us
  ValidateByte: 40ns
  StateValidateTransaction: 15us
  AppendTransaction: 14us
  CommitByte: 12ns
  WriteStateTransaction: 14us
  WriteHistoryTransaction: 37us
  PrivateWriteSet: 50us
  BlockByte: 6ns
  ReceiveBlock: 263us
  GossipMessage: 194us
  ValidateBlock: 700us
  AppendBlock: 200us
  IndexBlock: 150us
  WriteState: 50us
  WriteHistory: 600us
  GatewayBroadcast: 280us
orderer:
  BroadcastCost: 677us
  BroadcastKilobyteCost: 23us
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
chaincode:
  Invoke: 40us
  StateRoundTrip: 20us
  RangeResult: 54us
  Byte: 31ns
