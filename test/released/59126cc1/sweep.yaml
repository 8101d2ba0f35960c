# One of each part, with a group, a ledger step, a wait, UDP's keys and bursts.
# The files that it names are in stored.tar.xz.
name: stored-sweep
seed: 5
check: "plant:check"
best: lowest p95 telemetry latency
network:
  fidelity: message
  link: { delay: 5ms }
  links: [{ nodes: "publisher*", profile: profiles/links/lte-m.yaml }]
wifi: { hall: { nodes: "meter*" } }
hosts: { publisher: { profile: esp32, battery: 2400mAh, tcp: { sendBuffer: 8KB } } }
crypto: { profile: profiles/x86-server.yaml, operations: { puf: 120us } }
mqtt:
  profile: profiles/brokers/mosquitto.yaml
  users: [{ name: plant, password: example, nodes: "*" }]
  queueQos0Messages: true
  bridgedBrokers: 1
  bridges: [{ topics: ["# both 1"] }]
keyVerification: { devices: 3, rounds: 1, payload: 1KB, registration: provisioned }
traffic: { duration: 20s, publishers: [{ count: 2, times: times.txt }, { count: 1, interval: 5s, sleep: true }, { count: 1, interval: 1s, arrivals: bursts, burstLength: 3s, pause: 3s }] }
devices: { duration: 5s, meter: { program: "plant:meter", startDelay: 100ms } }
authentication:
  parties: { tag: 2, member: 4, verifier: 1 }
  duration: 5s
  interval: 1s
  udp: { receiveBuffer: 100KB, maxDatagramSize: 1200B, retransmissionJitter: 10ms }
  schemes:
    ours:
      - { from: tag, to: all member, size: 32B }
      - { from: member, compute: { sha-256: 1 }, to: tag, size: 32B }
      - { from: tag, compute: { sha-256: 1 per member + 2, puf: 1 }, to: verifier, size: 64B + 16B per member }
      - { from: verifier, time: 1ms, ledger: read, wait: 2ms, to: tag, size: 80B }
fabric:
  orderers: 1
  BatchTimeout: 200ms
  cutRule: "plant:cut"
  organizations: [{ name: Org1 }, { name: Org2 }]
  gossip: { membership: load }
platform:
  duration: 5s
  providers: { count: 1, services: light }
  applications: { count: 1, service: light }
  gateways: { topics: { topic: "telemetry/#", service: light } }
workload:
  clients: 1
  workers: 1
  rounds:
    - { label: replay, operation: getAllServices, txNumber: 3, rateControl: { type: replay-rate, opts: { pathTemplate: rate-<C> } } }
faults:
  - { type: degrade, node: publisher1, delay: 50ms, at: 1s, until: 2s }
  - { type: freeze, node: subscriber1, at: 3s, until: 4s }
sweep:
  network.link.delay: [1ms, 50ms]
