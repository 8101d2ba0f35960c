# The clients are at one site, the peers at another, and the orderers at a third. The delays are one way; the
# testbed has 15 ms. A read crosses between sites twice, a write at least eight times.
name: fabric-latency
question: What does the distance between the sites cost?
answer: [mean request latency, mean query request latency, request throughput]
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
  network.trunk.delay: [0ms, 5ms, 15ms, 50ms, 100ms, 200ms]
  repetitions: 5
