# All peers are in one gossip group, whose work at each peer grows with their number until it fills the core.
# fabric-peers.yaml has the network that an operator would build instead. doc/many-peers.rst discusses both results.
name: fabric-scale
question: How do latency and throughput depend on the peers in one gossip group and on the network delay?
answer: [mean confirmation latency, throughput, mean latency]
seed: 1

network: { fidelity: message }

fabric:
  organizations: [{ name: Org1, peers: 3 }]
  gossip: { membership: load }         # alive and state messages as CPU time and bytes

workload:
  rounds:
    - { label: write, operation: CreateAsset, txNumber: 600, rateControl: { type: fixed-rate, opts: { tps: 30 } } }

results: { networkThreshold: 90% }

sweep:
  fabric.organizations[0].peers: [3, 10, 30, 100, 300, 1000, 2000]
  network.link.delay: [1ms, 25ms]      # of each node's link, one way
