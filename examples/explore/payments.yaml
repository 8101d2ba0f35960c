# A contract that credits a repeated payment again.
check: "payments:check"
network: { fidelity: message }
fabric:
  chaincode: "payments:Account"
  chaincodeParameters: { fixed: false }
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  BatchTimeout: 200ms
workload: { timeouts: { endorse: 10s, submit: 10s, commitStatus: 10s } }
devices:
  duration: 3min
  shop: { program: "payments:shop" }
