# 10,000 devices with TLS lose their broker for 30 s, and all come back at once. The sweep tries ECDSA instead of
# RSA, and a random part in the devices' delays. doc/faults.rst has further remedies.
name: broker-restart
question: How long until all TLS devices have reconnected after a broker restart?
answer: [reconnect.last, p95 reconnect.wait, loss]
seed: 1

network:
  fidelity: message
  transport: tls

traffic:
  duration: 10min
  startSpread: 1min # the first connections are no storm
  patience: 30s
  publishers: { count: 10000, topic: "meters/{node}", payload: 100B, interval: 2min }

faults:
  - { type: crash, node: broker, at: 100s, until: 130s }

sweep:
  network.tls.certificate: [rsa-2048, ecdsa-p256]
  mqtt.reconnectJitter: [0s, 30s]
