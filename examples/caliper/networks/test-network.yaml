# A Caliper network file. The simulation reads only its names; real Caliper also needs credentials and peers.
name: test-network
version: "2.0.0"
caliper: { blockchain: fabric }
channels:
  - channelName: mychannel
    contracts: [{ id: basic }]
organizations:
  - mspid: Org1MSP
    identities: { certificates: [{ name: User1 }] }
