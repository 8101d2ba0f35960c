# Sensors verify a topic's key, and send encrypted readings through MQTT to a gateway, which writes to the ledger.
name: sensor-to-ledger
question: How long does a reading take from its sensor to its commit on the ledger?
answer: [mean anchor latency, p95 anchor latency, anchor throughput, anchor loss]
network: { fidelity: message, links: [{ nodes: device*, rate: 1Mbps, delay: 20ms }] }
hosts: { device: { profile: esp32 } }
crypto: { execution: modelled }
keyVerification:
  protocol: sscp                       # with mtp, every sensor would try to decrypt every reading
  registration: provisioned
  verification: { type: quorum }       # a broadcast would ask all sensors before each reading
  topics: [{ name: readings }]
  payload: 200B
  interval: 1min
  duration: 2min
platform: { gateways: { topics: { topic: sscp/data/readings } } }
sweep:
  keyVerification.devices: [3, 20, 200, 2000]
  fabric.BatchTimeout: [250ms, 500ms, 2s]
