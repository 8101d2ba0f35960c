# The IoT service platform's paper (section 5.5) relies on Fabric against forged, replayed and unauthorised
# transactions, and on revocation against devices that somebody has taken over. It also relies on Fabric's Raft,
# which survives crashes, but not orderers that lie. transactions.csv shows what each client saw, events.csv what
# each peer refused, and --all sums both up. doc/faults.rst and doc/ordering.rst say how each attack has to end, and
# why.
name: fabric-attacks
question: Do forged transactions or lying orderers get past the peers?
answer: [forked events, rejected events, refused events]
seed: 1

network:
  transport: tls
  topology: { type: star }
  link: { rate: 1Gbps, delay: 1ms }

crypto: { execution: real }            # OpenSSL signs and verifies, also for the attackers

fabric:
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }]
  orderers: 3
  policy: MAJORITY                     # both organisations endorse
  chaincode: iot-service-platform
  BatchTimeout: 500ms

workload:
  clients: 8                           # client1 and client8 are honest throughout
  roundPause: 1s
  timeouts: { commitStatus: 10s }
  operations:
    impersonate:                       # registers a device that the caller is not
      function: device_registry:Register
      arguments:
        - '{"id":"another","organizationId":"${msp}","name":"device","description":"","lastUpdateTime":"${time}"}'
  rounds:
    - label: register device
      operation: registerDevice
      txNumber: 8                      # one for each client
      rateControl: &each { type: fixed-rate, opts: { tps: 8 } }
    - { label: register service, operation: registerService, txNumber: 8, rateControl: *each }
    - { label: impersonate, operation: impersonate, txNumber: 8, rateControl: *each }
    - { label: request, operation: request, txDuration: 60, rateControl: *each }

faults:
  - { type: forge-endorsement, node: client2, forgery: results, at: 10s }
  - { type: forge-endorsement, node: client3, forgery: signature, at: 10s }
  - { type: forge-endorsement, node: client4, forgery: authority, at: 10s }
  - { type: forge-endorsement, node: client5, forgery: omission, at: 10s }
  - { type: replay, node: client6, at: 10s }
  - { type: revoke, node: client7, at: 15s }
  # Peers see through the first two lies, and then have their blocks from other orderers; gossip makes
  # up for the third. Nobody sees through the last two.
  - { type: compromise, node: orderer1, lie: alter, at: 20s, until: 25s }
  - { type: compromise, node: orderer2, lie: rehash, at: 25s, until: 30s }
  - { type: compromise, node: orderer3, lie: withhold, at: 30s, until: 35s }
  - { type: compromise, node: leader, lie: omit, at: 40s, until: 45s }
  - { type: compromise, node: orderer3, lie: sign, at: 55s }
