# The one function of meters.yaml that works, under a steady load. doc/chaincode.rst finds its limit and crashes a peer.
name: meters-limit
question: How many readings per second can my contract record?

network: { fidelity: message }

fabric:
  chaincode: ./meters
  chaincodeProcess: per-organization # each trial then starts two processes, not four
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }]
  BatchSize: { MaxMessageCount: 10 }

workload:
  clients: 20
  operations:
    record: { function: Record, arguments: ["${client}", "230"] }
  rounds:
    - { label: record, operation: record, txDuration: 10, rateControl: { type: fixed-rate, opts: { tps: 20 } } }
