# examples/explore/orders.yaml without its section explore.
check: "../../examples/explore/orders.py:check"
network: { fidelity: message }
fabric:
  chaincode: "../../examples/explore/orders.py:Orders"
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  BatchTimeout: 200ms
workload: { timeouts: { endorse: 10s, submit: 10s, commitStatus: 10s } }
devices:
  duration: 5min
  customer: { program: "../../examples/explore/orders.py:customer" }
  warehouse: { program: "../../examples/explore/orders.py:warehouse", parameters: { fixed: false } }
