# Thakkar, Nathan and Viswanathan, MASCOTS 2018, section VI-D: Fabric 1.0 with the changes that became 1.1, on virtual
# machines, with the largest of their block sizes. Raft stands for Kafka. The delay, the clients and the load are our
# choice.
name: thakkar
network: { fidelity: message, transport: tls, link: { rate: 3Gbps, delay: 100us } }
hosts:  # 32 vCPUs at 2.0 GHz, by the rules in doc/network.rst
  machines: { nodes: "*", cores: 19, speed: 0.82, profile: epyc-go-1.19 }
fabric:
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }, { name: Org3, peers: 2 }, { name: Org4, peers: 2 }]
  orderers: 1
  policy: OR('Org1MSP.peer', 'Org2MSP.peer', 'Org3MSP.peer', 'Org4MSP.peer')
  policies:  # Fabric 1.1 verified a writer's signature only once, as a signature policy does
    Application: { Writers: "OR('Org1MSP.member', 'Org2MSP.member', 'Org3MSP.member', 'Org4MSP.member')" }
  chaincode: key-value
  BatchTimeout: 1s
  BatchSize: { MaxMessageCount: 500, PreferredMaxBytes: 8MB }
  limits: { gatewayService: 0 }  # Fabric 1.1 has no gateway
workload:
  workers: 8
  clients: 8
  operations:
    write: { function: Put, arguments: ["k${index}", "${bytes:20}"] }
  rounds:
    - { label: peak, operation: write, txNumber: 12000, rateControl: { type: closed-loop, opts: { slots: 2000 } } }
