# A ledger of 20 peers for your Fabric application, or for Caliper: ./iot-ledger serve THIS --fabric 7051
name: ledger

network:
  fidelity: message
  transport: tls
  link: { rate: 1Gbps, delay: 30ms }

fabric:
  organizations: [{ name: Org1, peers: 5 }, { name: Org2, peers: 5 }, { name: Org3, peers: 5 }, { name: Org4, peers: 5 }]
  chaincode: asset-transfer-basic
  chaincodeName: basic
  BatchSize: { MaxMessageCount: 25 }
