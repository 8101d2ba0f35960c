# What the processes of a Hyperledger Fabric 3.1.4 network cost: core-time on an AMD EPYC core.
#
# Written by tools/fit_fabric_3.py, which scales groups of the costs in epyc-2-core.yaml to measured runs
# (doc/fabric-3-validation.rst). The runs determine the sum of a group, not its single steps.
# Signatures are in profiles/epyc-go-1.19.yaml.
name: epyc-2-core-3.1
description: "AMD EPYC, 2 cores shared by all processes, Linux x86_64"
library: "Hyperledger Fabric 3.1.4, Go 1.26.3"
# cold caches: × 0.98
# garbage collection, length and interval: × 1.03
# scheduler's credit for sleeping: × 0.51
# peer, calls: × 0.79
# peer, transactions of a block: × 1.04
# peer, blocks: × 0.65
# orderer, envelopes: × 0.82
# orderer, blocks: × 0.85
# client: × 1.03
host: { Slice: 1500us, SleeperCredit: 3033us }
disk: { SyncLatency: 320us, SyncCost: 85us, WriteBandwidth: 8Gbps }
process:
  WakeUpCost: 96us
  BusyWakeUpShare: 0.2
  ReturnEvery: { peer: 40 }
  PreemptAfter: 10ms
  SleepCost: 99us
  ColdCost: { peer: 1073us, chaincode: 878us, client: 683us, orderer: 293us }
  ColdAfter: 4ms
  Variation: 1.0
  CollectionInterval: { peer: [666873us, 2000619us] }
  AssistRatio: 2
  CollectionCost: 215451us
peer:
  Background: 0.003
  CheckProposal: 90us
  Simulate: 117us
  StateRoundTrip: 73us
  EndorseResult: 56us
  ProposalByte: 9ns
  GatewayEvaluate: 455us
  GatewayEndorse: 460us
  GatewayRemoteCall: 242us
  ServeProposal: 193us
  GatewaySubmit: 460us
  GatewayCommitStatus: 261us
  GatewayNotify: 104us
  ValidateTransaction: 437us
  ValidateByte: 42ns
  StateValidateTransaction: 15629ns
  AppendTransaction: 14587ns
  CommitByte: 13ns
  WriteStateTransaction: 14587ns
  WriteHistoryTransaction: 39us
  PrivateWriteSet: 50us
  BlockByte: 6ns
  ReceiveBlock: 574us
  GossipMessage: 194us
  ValidateBlock: 917us
  AppendBlock: 262us
  IndexBlock: 196us
  WriteState: 65us
  WriteHistory: 786us
orderer:
  BroadcastCost: 552us
  BroadcastKilobyteCost: 18770ns
  ForwardCost: 197us
  ForwardKilobyteCost: 0ns
  ForwardedCost: 197us
  ForwardedKilobyteCost: 0ns
  OrderCost: 36us
  ProposeCost: 500us
  ProposeKilobyteCost: 8532ns
  StoreCost: 333us
  StoreKilobyteCost: 0ns
  SendCost: 84us
  SendKilobyteCost: 0ns
  ReceiveCost: 166us
  ReceiveKilobyteCost: 8532ns
  WriteCost: 751us
  WriteKilobyteCost: 12241ns
  DeliverCost: 375us
  DeliverKilobyteCost: 4225ns
client:
  Propose: 96us
  Evaluate: 173us
  Endorse: 269us
  Submit: 181us
  CommitStatus: 202us
  Byte: 3ns
chaincode:
  Invoke: 40us
  StateRoundTrip: 20us
  RangeResult: 54us
  Byte: 31ns
