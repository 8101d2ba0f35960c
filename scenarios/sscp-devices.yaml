# To verify a topic's key, the sender asks every device and gets an answer from each. The data goes only to the
# subscribers.
name: sscp-devices
question: How does SSCP scale with the number of devices, if a topic's subscribers stay the same?
answer: [mean pubcheck latency, mean topic-send latency]
seed: 1

network:
  topology: { type: tree }             # access switches of 48 devices around one core
  link: { rate: 1Gbps, delay: 5ms }    # each device's own link; the delay is one way
  mtu: 9000                            # jumbo frames: a send moves 50 MB

crypto:
  execution: modelled                  # the same times as real, without doing the arithmetic

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt: { noDelay: true }                # as in paper-mqtt-testbed.yaml

keyVerification:
  protocol: sscp
  topics: { count: 10, subscribersPerTopic: 50 } # drawn from the seed
  payload: 1MB
  rounds: 10                           # each: a verification, then a send, by a device to a topic
  registration: provisioned            # devices have each other's keys: that is MTP's part

sweep:
  keyVerification.devices: [50, 100, 500, 1000, 2000]
  repetitions: 3
