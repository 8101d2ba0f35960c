# Twenty meters call a real contract in JavaScript, one of its functions in each round. doc/chaincode.rst explains the
# results.
name: meters
question: Which functions of my contract fail on a network?
answer: [own-key loss, hot-key loss, clock loss]

network: { fidelity: message }

fabric:
  chaincode: ./meters
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }]
  BatchSize: { MaxMessageCount: 10 }

workload:
  clients: 20
  operations:
    record: { function: Record, arguments: ["${client}", "230"] }
    add: { function: RecordAndAdd, arguments: ["${client}", "230"] }
    now: { function: RecordNow, arguments: ["${client}", "230"] }
  rounds:
    - { label: own-key, operation: record, txNumber: 100, rateControl: &rate { type: fixed-rate, opts: { tps: 20 } } }
    - { label: hot-key, operation: add, txNumber: 100, rateControl: *rate }
    - { label: clock, operation: now, txNumber: 100, rateControl: *rate }
