# These are figures 9, 10, 13 and 14 of the paper. Blocks with a smaller PreferredMaxBytes are full before the
# batch timeout ends, larger ones never.
name: fabric-batch-size
question: How do throughput and latency depend on the size of a block?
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
  fabric.BatchSize.PreferredMaxBytes: [128KB, 256KB, 512KB, 1MB, 2MB, 4MB, 8MB]
  repetitions: 5                       # how blocks and workers fall into step differs from run to run
