# A majority of the orderers has to write a block before they agree on it.
name: fabric-orderers
question: What do more orderers cost?
answer: [mean request latency, request throughput, block.consensus]
include: fabric-testbed.yaml

workload:
  rounds:                              # of the platform's benchmark; see fabric-testbed.yaml
    - label: register device
      operation: registerDevice
      txNumber: 10
      rateControl: &load { type: fixed-load, opts: { transactionLoad: 100 } }
    - { label: register service, operation: registerFirstService, txNumber: 10, rateControl: *load }
    - { label: request, operation: request, txNumber: 2000, rateControl: *load }
    - { label: respond, operation: respond, txNumber: 2000, rateControl: *load }
    - { label: query request, operation: getRequest, txNumber: 2000, rateControl: *load }

sweep:
  fabric.orderers: [3, 5, 7]
  repetitions: 5
