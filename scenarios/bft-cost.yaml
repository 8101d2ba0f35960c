# The orderers are spread over four sites, and the peers and clients are at a fifth. The delay is one way, between any
# two sites. Both ordering services cut a block after 200 ms or 100 transactions. doc/ordering.rst explains the results.
name: bft-cost
question: What does BFT cost compared with Raft, with 4 to 13 orderers and 0 to 100 ms between sites?
answer: [median light latency, full throughput, block.consensus, orderer.cpu_time]

network:
  fidelity: message
  topology:
    type: sites
    sites:
      - { name: A, nodes: [orderer1, "orderer5*", "orderer9*", "orderer13*"] }
      - { name: B, nodes: [orderer2, "orderer6*", "orderer10*"] }
      - { name: C, nodes: [orderer3, "orderer7*", "orderer11*"] }
      - { name: D, nodes: [orderer4, "orderer8*", "orderer12*"] }
      - { name: E, nodes: ["peer*", "client*"] }
    delays: 0ms                        # in addition to the trunk's delay
  trunk: { rate: 1Gbps, delay: 0ms }
  link: { rate: 1Gbps, delay: 50us }

hosts:
  peer: { cores: 8 }                   # so that the ordering service limits the throughput

fabric:
  version: "3.1"
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  orderers: 4
  BatchTimeout: 200ms                  # for Raft
  SmartBFT: { RequestBatchMaxInterval: 200ms }
  BatchSize: { MaxMessageCount: 100 }  # for both

workload:
  rounds:
    - { label: light, operation: CreateAsset, txNumber: 100, rateControl: { type: fixed-rate, opts: { tps: 20 } } }
    - label: full
      operation: CreateAsset
      txNumber: 600
      rateControl: { type: closed-loop, opts: { slots: 300 } }

sweep:
  fabric.OrdererType: [etcdraft, BFT]
  fabric.orderers: [4, 7, 10, 13]
  network.trunk.delay: [0ms, 25ms, 100ms]
