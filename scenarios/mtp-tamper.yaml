# This is the paper's figure 15. Device 1 wants to send to device 3, but its copy of device 3's public key has
# been replaced. All other devices answer Error, device 1 itself answers Check, and nothing is sent.
name: mtp-tamper
question: Is a forged key found before anything is sent with it?
answer: [pubcheck.caught, mean pubcheck latency]
seed: 1

network:
  link: { rate: 1Gbps, delay: 5ms }

crypto:
  execution: real                      # OpenSSL does it: the keys really differ

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

keyVerification:
  protocol: mtp
  devices: 4
  payload: 1MB
  rounds: 1
  pairs: [[1, 3]]                      # sender, recipient
  registration: provisioned            # all have each other's key before the first is replaced

faults:
  - { type: tamper-key, at: 0s, device: 1, target: 3 }
