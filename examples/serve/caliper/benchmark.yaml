test:
  name: assets
  workers: { number: 1 }
  rounds:
    - label: warm-up                   # the gateway connects to other peers as it happens to choose them
      txNumber: 150
      rateControl: &rate { type: fixed-rate, opts: { tps: 20 } }
      workload: { module: caliper/create.js }
    - label: create
      txNumber: 300
      rateControl: *rate
      workload: { module: caliper/create.js }
    - label: read
      txNumber: 450
      rateControl: *rate
      workload: { module: caliper/read.js }
