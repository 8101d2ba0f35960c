# Fifty ESP32 boards connect by mutual TLS over slow radio links, one after another. Then the broker dies for 6 s,
# and all come back at once.
#   classical:     x25519 with ecdsa-p256
#   hybrid:        x25519-ml-kem-768 with ecdsa-p256, as OpenSSL does since 3.5
#   post-quantum:  ml-kem-768 with ml-dsa-44
name: post-quantum
question: What do ML-KEM and ML-DSA cost my network, over links that lose packets?
answer: [handshake.first, handshake.bytes, reconnect.last]
seed: 1

network:
  transport: tls
  tls: { mutual: true }
  link: { rate: 100kbps, delay: 50ms } # of each board
  trunk: { rate: 2Mbps }               # of the broker: all boards share it

hosts:
  publisher: { profile: esp32 }

traffic:
  startSpread: 1min
  duration: 1min
  publishers: { count: 50, topic: "plant/{node}", payload: 200B, interval: 5s }

faults:
  - { type: crash, node: broker, at: 80s, until: 86s }

results: { handshakes: true }

sweep:
  network.link.loss: [0, 0.01, 0.05] # share of packets, in each direction
  network.tls.certificate: [ecdsa-p256, ml-dsa-44]
  network.tls.group: [x25519, x25519-ml-kem-768, ml-kem-768]
  repetitions: 3
