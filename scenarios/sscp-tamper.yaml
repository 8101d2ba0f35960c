# This is the paper's figure 21. Device 1 wants to send to topic B, but its copy of topic B's public key has been
# replaced. All other devices answer Error, and nothing is sent.
name: sscp-tamper
question: Is a forged topic key found before anything is sent with it?
answer: [pubcheck.caught, mean pubcheck latency]
seed: 1

network:
  link: { rate: 1Gbps, delay: 5ms }

crypto:
  execution: real                      # OpenSSL does it: the keys really differ
  topicRsaBits: 512                    # as in the paper's figure 8
  aes: aes-128-gcm                     # such a key has no room for a longer AES key

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

keyVerification:
  protocol: sscp
  devices: 4
  topics:
    - { name: A, subscribers: [1, 2] }
    - { name: B, subscribers: [3, 4] }
  payload: 1MB
  rounds: 1
  pairs: [[1, B]]                      # sender, topic
  registration: provisioned            # all have each other's key

faults:
  - { type: tamper-key, at: 0s, device: 1, topic: B } # as soon as the device has a copy
