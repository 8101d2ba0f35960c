# One message of 10 MB over a round trip of 100 ms, at both fidelities. The link limits nothing.
name: large-transfer
answer: [mean telemetry.to-broker]
network:
  link: { rate: 10Gbps, queue: 100000 }
  links: [{ nodes: publisher, delay: 50ms }]
traffic:
  duration: 10s
  publishers: { payload: 10MB, interval: 10s }
sweep:
  network.fidelity: [packet, message]
