# Ledgers with many peers, in both modes of membership gossip.
network: { fidelity: message }
fabric: { organizations: [{ name: Org1, peers: 10 }, { name: Org2, peers: 2 }] }
workload:
  rounds: [{ label: r, operation: CreateAsset, txNumber: 600, rateControl: { type: fixed-rate, opts: { tps: 30 } } }]
sweep:
  fabric.organizations[0].peers: [8, 28, 98]
  fabric.gossip.membership: [messages, load]
  r.txNumber: [10, 600]
