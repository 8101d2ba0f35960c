# Androulaki et al., EuroSys 2018 (arXiv:1801.10228), section 5.2: Fabric 1.1 and Kafka on virtual machines. A coin
# transfer has 3.06 KB, and 670 of them fill a block. Raft stands for Kafka, and a small write for the transfer.
# The delay, the number of organizations, the clients and the load are our choice.
name: androulaki
network: { fidelity: message, transport: tls, link: { rate: 5Gbps, delay: 100us } }
hosts:  # 32 vCPUs at 2.0 GHz, by the rules in doc/network.rst
  machines: { nodes: "*", cores: 19, speed: 0.82, profile: epyc-go-1.19 }
fabric:
  organizations: [{ name: Org1, peers: 1 }, { name: Org2, peers: 1 }, { name: Org3, peers: 1 }, { name: Org4, peers: 1 }]
  orderers: 3
  policy: OR('Org1MSP.peer', 'Org2MSP.peer', 'Org3MSP.peer', 'Org4MSP.peer')
  policies:  # Fabric 1.1 verified a writer's signature only once, as a signature policy does
    Application: { Writers: "OR('Org1MSP.member', 'Org2MSP.member', 'Org3MSP.member', 'Org4MSP.member')" }
  chaincode: key-value
  BatchTimeout: 1s
  BatchSize: { MaxMessageCount: 670, PreferredMaxBytes: 8MB }
  limits: { gatewayService: 0 }  # Fabric 1.1 has no gateway
workload:
  workers: 4
  clients: 4
  operations:
    write: { function: Put, arguments: ["k${index}", "${bytes:20}"] }
  rounds:
    - { label: peak, operation: write, txNumber: 13400, rateControl: { type: closed-loop, opts: { slots: 2680 } } }
