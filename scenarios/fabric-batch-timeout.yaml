# These are figures 15 to 18 of the paper. With blocks of up to 2 MB, the timeout ends every block, and each
# transaction waits for it.
name: fabric-batch-timeout
question: How do throughput and latency depend on the batch timeout?
answer: [request throughput, mean request latency, register device throughput, mean register device latency]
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
  fabric.BatchTimeout: [500ms, 1s, 2s, 4s, 8s]
  repetitions: 5
