# Four of five orderers die, and one of them is repaired. An administrator changes Raft's consenters. Without the
# removals the ledger stands still after the third crash, and without the addition after the fourth. events.csv
# has each change.
name: fabric-consenters
question: Does the ledger go on if four of five orderers die and its consenters are changed in time?
answer: [success, max block.interval, max latency]
seed: 1

network:
  transport: tls
  link: { rate: 1Gbps, delay: 1ms }

fabric:
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  orderers: 5
  version: "2.5"                       # its gateways try the next orderer after a refusal
  BatchTimeout: 500ms

workload:
  clients: 2
  timeouts: { submit: 10s, commitStatus: 10s }
  rounds:
    - { label: create, operation: CreateAsset, txDuration: 60, rateControl: { type: fixed-rate, opts: { tps: 5 } } }

faults:
  - { type: crash, node: orderer5, at: 1s, until: 30s }
  - { type: crash, node: orderer4, at: 1s }
  - { type: remove-consenter, node: "orderer[45]", at: 5s } # one after the other
  - { type: crash, node: orderer3, at: 15s }                # two of three are a majority, two of five are none
  - { type: remove-consenter, node: orderer3, at: 30s }
  - { type: add-consenter, node: orderer5, at: 35s }        # it has caught up as a follower, and votes again
  - { type: crash, node: orderer2, at: 45s }
