# The benchmark's file is used unchanged. `modules` describes its workload modules, so Node.js is not needed.
# --all prints Caliper's own table. For shorter rounds: --set workload.maxTxDuration=2s
name: caliper
question: What would a Caliper benchmark report of this network?
answer: [throughput, mean latency, max latency, loss]
seed: 1

network:
  transport: tls
  link: { rate: 1Gbps, delay: 1ms }

fabric:
  chaincode: asset-transfer-basic
  BatchTimeout: 500ms
  BatchSize: { MaxMessageCount: 10 }

workload:
  caliper: caliper/get-asset.yaml
  modules:
    workloads/get-asset.js:
      - when: { consensus: true, noSetup: true } # the arguments of a round for which this holds
        operation: getAsset
        readOnly: false                          # ordered, whatever the operation says
      - operation: getAsset
        prepare: { operation: CreateAsset, txNumber: "${argument:assets}" }
  operations:
    getAsset: { function: ReadAsset, arguments: ["asset${random:200}"], readOnly: true }
