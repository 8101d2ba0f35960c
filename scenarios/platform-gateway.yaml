# Sensors report readings to an archive on the ledger. They do so themselves, or they speak MQTT to one to four
# gateways.
name: platform-gateway
question: How long until a reading is committed, and what does it cost a sensor, with and without gateways?
answer: [mean latency, energy.application.request, p95 latency]
seed: 1

network:
  transport: tls
  topology: star
  link: { rate: 1Mbps, delay: 20ms }       # of the sensors: radio
  trunk: { rate: 1Gbps, delay: 1ms }       # of the broker and the gateways
  links:
    - { nodes: [peer*, orderer*, client*, provider*], rate: 1Gbps, delay: 1ms }

hosts:
  application: { profile: esp32, cores: 1 } # the sensors
  gateway: { profile: raspberry-pi-4, cores: 4 }

fabric: { BatchTimeout: 500ms }

platform:
  duration: 10min
  providers: { services: archive, useGateway: false }
  applications:
    count: 40
    service: archive
    interval: 30s
    payload: 100B
    refreshInterval: 1h                     # the archive stays

sweep:
  platform.gateways.count: [0, 1, 2, 4]
