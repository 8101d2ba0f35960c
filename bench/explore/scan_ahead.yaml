# A connector whose checkpoint for one listener overtakes the events that wait for delivery.
check: "scan_ahead:check"
network: { fidelity: message }
fabric:
  chaincode: "scan_ahead:Cargo"
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  orderers: 1
  BatchTimeout: 200ms
workload: { timeouts: { endorse: 10s, submit: 10s, commitStatus: 10s } }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 3min
  crane: { program: "scan_ahead:crane" }
  connector: { program: "scan_ahead:connector", parameters: { fixed: false } }
  office: { program: "scan_ahead:office", ledger: false }
