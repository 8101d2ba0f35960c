# The same ledger under the same benchmark, with a simulated Caliper: ./iot-ledger run THIS
name: simulated-caliper
include: ledger.yaml

workload:
  caliper: caliper/benchmark.yaml
  modules:
    caliper/create.js: CreateAsset
    caliper/read.js: ReadAsset
