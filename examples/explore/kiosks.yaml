# A real contract in JavaScript that recognizes a repeated sale only if no other came between.
check: "kiosks:check"
network: { fidelity: message }
fabric:
  chaincode: ./stock
  chaincodeParameters: { FIXED: false }
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  BatchTimeout: 200ms
workload: { timeouts: { endorse: 10s, submit: 10s, commitStatus: 10s } }
devices:
  duration: 3min
  kiosk: { program: "kiosks:kiosk", count: 2 }
