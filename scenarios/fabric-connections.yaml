# This is the testbed of the IoT service platform's paper (figures 19 and 20). The sweep compares its clients,
# which hear of all blocks (fabric-network), with the newer ones, which ask only for their own transaction
# (fabric-gateway). Without TLS, no connection has a handshake.
include: fabric-testbed.yaml
name: fabric-connections
question: What do thousands of connections cost a ledger?
answer: [mean register device latency, register device throughput, peer memory, peer cpu]

workload:
  rounds:
    - label: register device
      operation: registerDevice
      txNumber: 2000
      rateControl: &load { type: fixed-load, opts: { transactionLoad: 100 } }
    - { label: query device, operation: getDevice, txNumber: 2000, rateControl: *load }

sweep:
  workload.clients: [10, 2000]
  workload.sdk: [fabric-network, fabric-gateway]
  network.transport: [tls, tcp]
