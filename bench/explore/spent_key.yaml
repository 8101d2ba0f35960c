# Middleware that takes a stored idempotency key as proof that the transaction was submitted.
check: "spent_key:check"
network: { fidelity: message }
fabric:
  chaincode: "spent_key:Certificates"
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  orderers: 1
  BatchTimeout: 200ms
workload: { timeouts: { endorse: 10s, submit: 10s, commitStatus: 10s } }
devices:
  duration: 3min
  factory: { program: "spent_key:factory", parameters: { fixed: false } }
