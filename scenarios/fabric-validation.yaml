# This is the network of Hyperledger Fabric 2.4.3 that was measured for `./iot-ledger reproduce validation`.
# The command sets the operation, the batch and the load of each run (doc/fabric-validation.rst). All programs
# run on one virtual machine with two cores, and speak over its loopback interface.
name: fabric-validation
question: Which latency and throughput does the model predict for the Fabric network that was measured?
answer: [mean latency, throughput, p95 latency]
network:
  transport: tls
  topology: { type: star }
  link: { rate: 20Gbps, delay: 15us }
  mtu: 65535
  tcp: { sendBuffer: 4MB, receiveBuffer: 4MB }
hosts:
  testbed: { nodes: "*", shared: true, cores: 2, profile: epyc-go-1.19 }
crypto: { execution: modelled }
fabric:
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }]
  orderers: 3
  channel: iot
  chaincode: iot-service-platform
  chaincodeName: iotcc
  policy: MAJORITY
  BatchTimeout: 2s
  BatchSize: { MaxMessageCount: 100000, AbsoluteMaxBytes: 10MB, PreferredMaxBytes: 2MB }
  costs: epyc-2-core
workload:
  clients: 10
  identities: 10
  # Connections 0 to 9, then the other peer of each, and so on in turn.
  gateways: [peer1.org1, peer2.org1, peer1.org1, peer2.org1, peer1.org1,
             peer2.org2, peer1.org2, peer2.org2, peer1.org2, peer2.org2,
             peer2.org1, peer1.org1, peer2.org1, peer1.org1, peer2.org1,
             peer1.org2, peer2.org2, peer1.org2, peer2.org2, peer1.org2]
  operations:
    getRequest: { function: "service_broker:Get", arguments: ["${uuid:request:100}"], readOnly: true }
  rounds:
    - { label: devices, operation: registerDevice, txNumber: 10, report: false, rateControl: { type: closed-loop, opts: { slots: 10 } } }
    - { label: services, operation: registerService, txNumber: 10, report: false, rateControl: { type: closed-loop, opts: { slots: 10 } } }
    - { label: measured, operation: request, txNumber: 2000, rateControl: { type: closed-loop, opts: { slots: 100 } } }
results: { interval: 250ms }
