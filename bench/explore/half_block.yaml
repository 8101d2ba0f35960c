# A listener that resumes with the next block, even if it has handled only a part of the last one.
check: "half_block:check"
network: { fidelity: message }
fabric:
  chaincode: "half_block:Parcels"
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  orderers: 1
  BatchTimeout: 200ms
workload: { timeouts: { endorse: 10s, submit: 10s, commitStatus: 10s } }
devices:
  duration: 3min
  dock: { program: "half_block:dock" }
  sorter: { program: "half_block:sorter", parameters: { fixed: false } }
