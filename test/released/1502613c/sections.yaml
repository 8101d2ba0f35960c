# Small scenarios, by name, in which meanings.py tries all abbreviations. Fewer sections leave more of them unambiguous.
telemetry:
  traffic: { publishers: { count: 2 } }
radio:
  network: { transport: tls, links: [{ nodes: "subscriber*", delay: 1ms }] }
  wifi: { hall: { nodes: "publisher*" } }
  hosts: { publisher: { profile: esp32, battery: 2400mAh } }
  mqtt: { bridgedBrokers: 1 }
  traffic: { publishers: [{ count: 2 }, { count: 1, sleep: true }] }
  faults: [{ type: crash, node: broker, at: 1s, duration: 1s }]
keys:
  keyVerification: { devices: 3 }
schemes:
  authentication:
    parties: { sensor: 2, server: 1 }
    schemes: { ours: [{ from: sensor, compute: { sha-256: 2 }, to: server, size: 80B }] }
programs:
  devices: { meter: { program: "plant:meter", parameters: { capacity: 5, rate: 2 } } }
ledger:
  fabric: { orderers: 1 }
  workload:
    rounds: [{ label: create, operation: CreateAsset, txNumber: 10, rateControl: { type: fixed-rate, opts: { tps: 5 } } }]
services:
  fabric: { orderers: 1 }
  platform:
    providers: { count: 1, services: light, storage: streaming }
    applications: { count: 1, service: light }
  storage: { objects: {}, queue: {}, streaming: { cameras: { count: 1 } } }
serve:
  serve: { mqtt: [{ node: guest1 }] }
