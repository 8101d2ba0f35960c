# An event client that drops its start block if its stream fails before the first event.
check: "seek_newest:check"
network: { fidelity: message }
fabric:
  chaincode: "seek_newest:Door"
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  orderers: 1
  BatchTimeout: 200ms
workload: { timeouts: { endorse: 10s, submit: 10s, commitStatus: 10s } }
devices:
  duration: 3min
  door: { program: "seek_newest:door" }
  auditor: { program: "seek_newest:auditor", parameters: { fixed: false } }
