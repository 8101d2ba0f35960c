# Two organizations with two peers each write values of 1,000 B: first to the public state, then to a private data
# collection. Then the only peer that holds some private values crashes. doc/private-data.rst explains the results.
name: fabric-private-data
question: What does private data cost, and what happens when the only peer that holds a value is down?
answer: [public throughput, private throughput, unpushed max latency]

fabric:
  version: "3.1"
  chaincode: key-value
  BatchTimeout: 500ms
  BatchSize: { MaxMessageCount: 20 }
  collections: # or the path of your collections_config.json
    # Each endorser pushes its values to one other peer, which must acknowledge them.
    - { name: pushed, policy: &both "OR('Org1MSP.member', 'Org2MSP.member')", requiredPeerCount: 1, maxPeerCount: 1 }
    # One peer of Org1 endorses, and keeps the values to itself until the others pull them at commit.
    - { name: unpushed, policy: *both, maxPeerCount: 0, endorsementPolicy: { signaturePolicy: "OR('Org1MSP.peer')" } }

hosts:
  peer: { cores: 1 }

workload:
  clients: 2
  gateways: [peer1.org2, peer2.org2]
  roundPause: 1s
  timeouts: { commitStatus: 3min }
  operations:
    public:
      function: PutT
      arguments: ["a${index}"]
      transient: &value { v: "${bytes:1000}" }
      endorsers: &two [Org1MSP, Org2MSP]
    private: { function: PutPrivate, arguments: [pushed, "b${index}"], transient: *value, endorsers: *two }
    unpushed: { function: PutPrivate, arguments: [unpushed, "c${number}"], transient: *value, endorsers: [Org1MSP] }
  rounds:
    - { label: public, operation: public, txNumber: 300, rateControl: &full { type: closed-loop, opts: { slots: 60 } } }
    - { label: private, operation: private, txNumber: 300, rateControl: *full }
    - { label: unpushed, operation: unpushed, txDuration: 10, rateControl: { type: fixed-rate, opts: { tps: 10 } } }
    - { label: afterwards, operation: unpushed, txDuration: 45, rateControl: { type: fixed-rate, opts: { tps: 1 } } }

faults:
  - { type: crash, node: peer1.org1, at: 10s, until: 90s }
