# There are four attackers, each with a machine of its own: one sends recorded data again, one makes up devices,
# one floods the devices with data for nobody, and one has a certificate that was revoked. The sweep first runs
# the MQTT paper's protocol, and then adds a countermeasure for each attack: data that carries the time and a
# nonce, and a broker that asks its clients for certificates.
name: attacks
question: Which attacks on key verification succeed, and what stops them?
answer: [successful attacks, mean pubcheck latency]
seed: 1

network:
  link: { rate: 1Gbps, delay: 5ms }
  tls: { mutual: true }                # where the transport is tls

crypto:
  execution: modelled                  # certificates are judged by OpenSSL all the same

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

keyVerification:
  protocol: mtp
  devices: 10
  payload: 1KB
  rounds: 50
  registration: provisioned

faults:
  - { type: replay, message: data, after: 100ms }
  - { type: sybil, devices: 5, at: 1s } # when all devices are there to hear of them
  - { type: flood, message: data, rate: 50 }
  - { type: revoked-certificate }

sweep:
  network.transport: [tcp, tls]
  keyVerification.freshness: [0s, 5min]
