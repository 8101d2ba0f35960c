# The broker of a plant dies and is back after 30 s. The sweep shows what QoS 1 and storage on disk change.
name: broker-crash
question: How many readings does a broker outage cost, and why?
answer: [loss, cause of loss, outage.heard]
seed: 1

network:
  fidelity: message
  links:
    - { nodes: subscriber*, delay: 20ms } # farther from the broker than the sensors, so they are back later

mqtt: { autosaveInterval: 1min } # mosquitto's default of 30 min would save nothing before the crash

traffic:
  duration: 15min
  publishers: { count: 200, topic: "plant/{node}", payload: 200B, interval: 5s }
  subscribers: { count: 2 }

faults:
  - { type: crash, node: broker, at: 10min, until: 630s }

sweep:
  mqtt.qos: [0, 1]
  mqtt.persistence: [false, true]
