# What does a call of a real chaincode cost the simulator? `./iot-ledger bench chaincode` runs this.
name: chaincode
network: { fidelity: message }
fabric: { organizations: 2, chaincode: ../examples/chaincode/key-value, chaincodeName: key-value }
workload:
  operations:
    update: { function: GetPut, arguments: ["key${number}", "key${number}", "21.5"] }
  rounds:
    - { label: update, operation: update, txNumber: 3000, rateControl: { type: fixed-rate, opts: { tps: 200 } } }
