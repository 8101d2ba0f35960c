# What does BFT cost to simulate, compared with Raft? `./iot-ledger bench bft` runs this with each orderer type.
name: bft
network: { fidelity: message }
fabric: { version: "3.1", organizations: 2, orderers: 4, BatchSize: { MaxMessageCount: 10 } }
workload:
  rounds:
    - { label: create, operation: CreateAsset, txNumber: 3000, rateControl: { type: fixed-rate, opts: { tps: 100 } } }
