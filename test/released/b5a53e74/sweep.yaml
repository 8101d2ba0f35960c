# One of each part, and each kind of file that a scenario can name. These are in stored.tar.xz; the results were made in
# another folder than the one that the tests unpack them in.
name: stored-sweep
seed: 5
network:
  fidelity: message
  link: { rate: 100Mbps, delay: 5ms }
  links: [{ nodes: "publisher*", profile: profiles/links/wifi.yaml }]
crypto: { profile: profiles/x86-server.yaml }
mqtt: { profile: profiles/brokers/mosquitto.yaml }
keyVerification: { devices: 3, rounds: 1, payload: 1KB, registration: provisioned }
traffic: { duration: 5s, publishers: { count: 2, times: times.txt } }
devices: { duration: 5s, meter: { program: "plant:meter" } }
fabric: { orderers: 1, BatchTimeout: 200ms, organizations: [{ name: Org1 }, { name: Org2 }] }
platform: { duration: 5s, providers: { count: 1, services: light }, applications: { count: 1, service: light } }
workload:
  clients: 1
  workers: 1
  rounds:
    - { label: replay, operation: getAllServices, txNumber: 3, rateControl: { type: replay-rate, opts: { pathTemplate: rate-<C> } } }
sweep:
  network.link.delay: [1ms, 50ms]
