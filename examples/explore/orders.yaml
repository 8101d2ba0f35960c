# A listener that misses the chaincode events of the time in which it was away.
check: "orders:check"
network: { fidelity: message }
fabric:
  chaincode: "orders:Orders"
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  BatchTimeout: 200ms
workload: { timeouts: { endorse: 10s, submit: 10s, commitStatus: 10s } }
devices:
  duration: 5min
  customer: { program: "orders:customer" }
  warehouse: { program: "orders:warehouse", parameters: { fixed: false } }
explore: { longest: 20s }
