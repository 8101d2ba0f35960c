# The Subject-Specific Communication Protocol (SSCP) can protect a topic's private key on its way to a subscriber.
# There are four devices and two topics, as in the paper's figure 7: devices 1 and 2 subscribe to A, devices 3 and
# 4 to B.
name: sscp-topics
question: How long does a message to a topic take, and what does protecting the topic's key cost?
answer: [mean topic-send latency, mean topic-subscribe latency]
seed: 1

network:
  link: { rate: 1Gbps, delay: 5ms }

crypto:
  execution: real                      # OpenSSL does it
  topicRsaBits: 2048                   # the paper's figure 8 shows 512
  aes: aes-128-gcm

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt: { noDelay: true }                # as in paper-mqtt-testbed.yaml

keyVerification:
  protocol: sscp
  devices: 4
  topics:
    - { name: A, subscribers: [1, 2] }
    - { name: B, subscribers: [3, 4] }
  payload: 1MB                         # the paper's (section 5); MB = 1024 * 1024 bytes
  rounds: 4
  pairs: [[1, B], [1, A]]              # sender, topic, in turn

sweep:
  keyVerification.protectTopicKey: [false, true] # false is the paper
  repetitions: 5
