# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# Experiment 4 of Androulaki et al., "Hyperledger Fabric", EuroSys 2018 (arXiv:1801.10228v2, section 5.2). Each
# organization has one peer, which gets its blocks from an orderer. The links were sold as 1 Gbps, and measured at 5 to
# 6.5 Gbps. Their Fabric 1.1, Kafka and chaincode are not simulated: costs, Raft and CreateAsset are the defaults.
name: androulaki
question: Does the peak throughput fall from 20 to 100 peers?
answer: [throughput]

network: { fidelity: message, transport: tls, link: { delay: 100us } }   # the delay is our choice
hosts:                                 # 16 vCPUs at 2.0 GHz, by the rules in doc/network.rst
  servers: { nodes: "*", cores: 10, speed: 0.82, profile: epyc-go-1.19 }

fabric:
  organizations: 20
  orderers: 3
  policy: >-
    OR('Org1MSP.peer', 'Org2MSP.peer', 'Org3MSP.peer', 'Org4MSP.peer', 'Org5MSP.peer',
    'Org6MSP.peer', 'Org7MSP.peer', 'Org8MSP.peer', 'Org9MSP.peer', 'Org10MSP.peer')
  policies:                            # Fabric 1.1 verified a writer's signature only once, as a signature policy does
    Application:
      Writers: >-
        OR('Org1MSP.member', 'Org2MSP.member', 'Org3MSP.member', 'Org4MSP.member', 'Org5MSP.member',
        'Org6MSP.member', 'Org7MSP.member', 'Org8MSP.member', 'Org9MSP.member', 'Org10MSP.member')
  BatchSize: { MaxMessageCount: 100000, PreferredMaxBytes: 2MB }
  BatchTimeout: 500ms                  # so that the last block does not lengthen this short run
  limits: { gatewayService: 0 }        # Fabric 1.1 has no gateway
  gossip: { enabled: false }           # ANY Readers would repeat its verifications, which Fabric 1.1 did not

workload:
  clients: 10                          # one at each of ten endorsers
  rounds:
    - { label: write, operation: CreateAsset, txNumber: 12000, rateControl: { type: closed-loop, opts: { slots: 3000 } } }

sweep:
  fabric.organizations: [20, 60, 100]
  network.link.rate: [5Gbps, 1Gbps]
