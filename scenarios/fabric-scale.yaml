# Every gateway of one operator runs a peer. The confirmation latency is the time until 90 % of the peers have committed a
# transaction: equation 3 of the paper in doc/paper-fabric.rst. doc/many-peers.rst discusses the result.
name: fabric-scale
question: How do the latency and throughput of a ledger depend on the number of peers and the network delay?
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
