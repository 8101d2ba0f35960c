# Every IoT gateway of one operator runs a peer. Three of them endorse and gossip. All others only commit: they know no
# other peer, and pull their blocks from an orderer. The confirmation latency is the time until 90 % of the peers have
# committed a transaction: equation 3 of the paper in doc/paper-fabric.rst. doc/many-peers.rst discusses the result.
name: fabric-peers
question: How long does a confirmation take with 3 to 2,000 peers, and how fast must the orderers' links be?
answer: [mean confirmation latency, throughput, mean latency]
seed: 1

network:
  fidelity: message
  topology: { type: star }             # no backbone link between the orderers and the peers
  link: { delay: 1ms }                 # of each node's link, one way
  links: [{ nodes: orderer, rate: 10Gbps }]

hosts: { orderer: { cores: 8 } }

fabric:
  organizations: [{ name: Org1, peers: 3, endorsingPeers: 3 }]
  gossip: { blockGossipEnabled: false }      # as the release notes of Fabric 2.5.0 advise

workload:
  rounds:
    - { label: write, operation: CreateAsset, txNumber: 600, rateControl: { type: fixed-rate, opts: { tps: 30 } } }

results: { networkThreshold: 90% }

sweep:
  fabric.organizations[0].peers: [3, 10, 30, 100, 300, 1000, 2000]
  network.links[0].rate: [1Gbps, 10Gbps]     # of each of the three orderers
