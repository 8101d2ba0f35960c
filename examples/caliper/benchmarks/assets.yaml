# A Caliper benchmark for the contract asset-transfer-basic: ./iot-ledger run THIS
test:
  name: assets
  workers: { number: 2 }
  rounds:
    - label: create
      txNumber: 200
      rateControl: { type: fixed-rate, opts: { tps: 20 } }
      workload: { module: workloads/create.js, arguments: { colors: [blue, red, green] } }
    - label: transfer
      txDuration: 10
      rateControl: { type: fixed-rate, opts: { tps: 10 } }
      workload: { module: workloads/transfer.js, arguments: { assets: 50 } }
