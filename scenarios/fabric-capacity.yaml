# Each block costs CPU time and round trips between the orderers, so small blocks limit the throughput.
name: fabric-capacity
question: How do the block size and the network delay change the capacity of Fabric?
answer: [capacity, mean latency]       # the latency is that of the light load below
seed: 1

network: { fidelity: message }
fabric: { organizations: 2, orderers: 3, BatchTimeout: 500ms }

workload:
  rounds:
    - { label: write, operation: CreateAsset, txDuration: 10s, rateControl: { type: fixed-rate, opts: { tps: 10 } } }

sweep:
  network.link.delay: [1ms, 5ms, 20ms]
  fabric.BatchSize.MaxMessageCount: [1, 10, 100]
