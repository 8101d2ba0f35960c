# 2,000 sensors in three countries report a temperature every minute, and anchor every tenth reading on the ledger.
name: cold-chain
question: How long does an NB-IoT sensor take to commit a reading to the ledger, and what is lost?
answer: [p95 devices latency, loss]
network:
  fidelity: message                    # optimistic on NB-IoT: see doc/network.rst, and compare with packet
  links: [{ nodes: [de, fr, pl], profile: nb-iot }]
  topology:
    type: sites
    delays: 15ms                       # one way, between any two sites
    sites:
      - { name: Germany, nodes: [de, peer1.farm, orderer1, broker, monitor] }
      - { name: France, nodes: [fr, peer1.carrier, orderer2] }
      - { name: Poland, nodes: [pl, peer1.retailer, orderer3] }
crypto: { execution: modelled }
mqtt: { qos: 1 }
fabric: { organizations: [Farm, Carrier, Retailer], chaincode: "cold_chain:Anchors" }
devices:
  duration: 10min
  de: { program: "cold_chain:sensor", count: 800, organization: Farm }
  fr: { program: "cold_chain:sensor", count: 700, organization: Carrier }
  pl: { program: "cold_chain:sensor", count: 500, organization: Retailer }
  monitor: { program: "cold_chain:monitor", ledger: false }
