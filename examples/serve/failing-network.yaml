# Does your MQTT client get its messages through a network that fails? ./iot-ledger serve THIS --mqtt 1883,1884
name: failing-network

serve:
  mqtt:
    - { node: guest1 }                 # the first port: a device in the field
    - { node: guest2 }                 # the second: an office, to watch from

network:
  links:
    - { nodes: guest1, rate: 250kbps, delay: 100ms, loss: 5% }

faults:
  - { type: link-down, node: guest1, at: 20s, until: 35s }
  - { type: crash, node: broker, at: 60s, until: 65s }

traffic:                               # simulated sensors use the same broker
  duration: 5min
  publishers: { count: 20, topic: "plant/{node}", payload: 100B, interval: 5s }
