# Four orderers, of which Raft and BFT each tolerate one that fails. Every fault lasts from 5 s to 45 s, while clients
# send 10 transactions per second. --all shows what each lie achieved. doc/ordering.rst explains the results.
name: bft-faults
question: What does each ordering service lose when a site is cut off, or when its leader lies?
answer: [ordering.lost, ordering.pause, ordering.forked, ordering.misreported, loss]

network:
  fidelity: message
  topology:
    type: sites
    sites:
      - { name: main, nodes: [orderer1, orderer2, "peer*", "client*"] }
      - { name: remote, nodes: [orderer3, orderer4] }
    delays: 10ms

fabric:
  version: "3.1"
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }]
  orderers: 4
  BatchTimeout: 200ms                  # for Raft
  SmartBFT: { RequestBatchMaxInterval: 200ms }

workload:
  rounds:
    - { label: create, operation: CreateAsset, txDuration: 90, rateControl: { type: fixed-rate, opts: { tps: 10 } } }

sweep:
  fabric.OrdererType: [etcdraft, BFT]
  faults:
    - [{ type: partition, node: leader, at: 5s, until: 45s }]  # the other three orderers are a quorum
    - [{ type: partition, node: remote, at: 5s, until: 45s }]  # neither site has a quorum
    - [{ type: compromise, node: leader, lie: omit, at: 5s, until: 45s }]
    - [{ type: compromise, node: leader, lie: equivocate, at: 5s, until: 45s }]
