# A few devices verify each other's keys. The results are there within seconds, and show whether the installation
# works.
name: quickstart
question: How long does it take to verify a key before sending?
answer: [mean pubcheck latency, success of pubcheck, mean datasend latency]
seed: 1

network:
  topology: { type: tree }             # every device one link away from a switch
  link: { rate: 1Gbps, delay: 5ms }    # each device's own link; the delay is one way

hosts:                                 # what the nodes of each role run on; one machine each
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

keyVerification:
  protocol: mtp
  payload: 100KB                       # KB = 1024 bytes
  rounds: 5                            # each: a verification, then a send, between two devices

sweep:                                 # every combination, each repeated with other random draws
  keyVerification.devices: [3, 10]
  repetitions: 2
