# The paper names this as future work. Each device has a machine of its own, and no program waits for an operating
# system.
name: paper-mqtt-pi4
question: What would the MQTT paper's tables say for Raspberry Pi boards on a network with real delay?
answer: [mean pubcheck latency, mean register latency, mean datasend latency, mean topic-send latency]
seed: 1

network:
  topology: { type: tree }
  link: { rate: 1Gbps }                # a board's Ethernet
  mtu: 9000

crypto:
  execution: modelled
  rsaBits: 2048
  topicRsaBits: 512                    # the paper's figure 8
  aes: aes-128-gcm

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt:
  noDelay: true                        # as in paper-mqtt-testbed.yaml
  profile: mosquitto                   # a real broker in place of the paper's

keyVerification:
  payload: 1MB
  rounds: 3
  registration: together
  announceInterval: 100ms              # else 2,000 keys go to 2,000 devices one by one
  dataSendEnds: everyone
  topics: { count: 2, subscribersPerTopic: all }

sweep:
  keyVerification.protocol: [mtp, sscp]
  keyVerification.devices: [3, 10, 100, 500, 2000]
  network.link.delay: [0ms, 5ms, 50ms]
  repetitions: 2
