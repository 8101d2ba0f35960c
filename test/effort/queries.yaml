# A ledger that only answers queries.
fabric: { organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }] }
workload:
  clients: 10
  rounds: [{ label: r, operation: ReadAsset, txNumber: 3000, rateControl: { type: fixed-rate, opts: { tps: 500 } } }]
sweep: { network.fidelity: [packet, message] }
