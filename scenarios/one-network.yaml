# A broker with its devices and a ledger run on a server each, and then share one.
name: one-network
question: How do a broker and a loaded ledger slow each other down on one edge server?
answer: [mean pubcheck latency, mean readings latency, p95 pubcheck latency, p95 readings latency]
network:
  link: { rate: 100Mbps, delay: 2ms }
hosts:
  edge: { nodes: [broker, "orderer*", "peer*"], cores: 2 } # a server each, or one for all: see sweep
keyVerification:                       # 20 devices that verify each other's keys before they send
  devices: 20
  rounds: 1000
  payload: 10KB
fabric:                                # beside them a ledger of two organisations
  BatchTimeout: 500ms
workload:
  rounds:
    - label: readings
      operation: CreateAsset
      txNumber: 600
      rateControl: { type: fixed-rate, opts: { tps: 100 } }
sweep:
  hosts.edge.shared: [false, true]
