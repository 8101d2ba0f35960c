# Hyperledger's blog of 2023-02-16, and its author's notes (github.com/davidkel/davidkel.github.io, commits cf7bba2 and
# 49c074a): Caliper and one gateway peer, on machines with two Xeon Silver 4210. The delay, the number of workers and
# the load are our choice.
name: blog
network: { fidelity: message, transport: tls, link: { rate: 10Gbps, delay: 25us } }
hosts:  # 40 threads at 2.2 GHz, by the rules in doc/network.rst
  machines: { nodes: "*", cores: 24, speed: 0.9, profile: epyc-go-1.19 }
fabric:
  version: "2.5"
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }]
  orderers: 1
  policy: OR('Org1MSP.peer', 'Org2MSP.peer')
  chaincode: key-value
  BatchTimeout: 2s
  BatchSize: { MaxMessageCount: 500, PreferredMaxBytes: 2MB }
  limits: { gatewayService: 20000 }
workload:
  workers: 50
  clients: 50
  identities: 1
  language: node
  gateways: [peer1.org1]
  operations:
    write: { function: Put, arguments: ["k${index}", "${bytes:100}"] }
    writeLarge: { function: Put, arguments: ["k${index}", "${bytes:1000}"] }
    readWrite: { function: GetPut, arguments: ["k${index}", "k${index}", "${bytes:100}"] }
  rounds:
    - { label: peak, operation: write, txNumber: 12000, rateControl: { type: closed-loop, opts: { slots: 2000 } } }
