# Twenty sensors on a narrow-band radio link take turns. Each publishes 1 KB at QoS 1, to a topic that all of them
# subscribe to.
name: lossy-links
question: What do lost packets cost devices that seldom send?
answer: [mean topic-send latency, p95 topic-send latency, topic-send loss]
seed: 1

network:
  link: { rate: 250kbps, delay: 50ms } # IEEE 802.15.4 has this rate at 2.4 GHz

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt: { qos: 1 }

keyVerification:
  protocol: sscp
  devices: 20
  topics: { count: 1, subscribersPerTopic: 20 }
  registration: provisioned
  payload: 1KB
  rounds: 100

sweep:
  network.link.loss: [0, 0.001, 0.01, 0.05, 0.1] # share of packets, in each direction
  repetitions: 5
