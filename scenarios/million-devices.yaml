# This needs about 10 GB of memory and two minutes. To see how the times grow from 1,000 devices on,
# with one broker and with sixteen, add:
#   --jobs 1 --set 'sweep={ mqtt.bridgedBrokers: [0, 16], keyVerification.devices: [1000, 10000, 100000, 1000000] }'
name: million-devices
question: How long does it take to verify a key, and to send to everyone, among a million devices?
answer: [mean latency]
seed: 1

network:
  fidelity: message                    # by packets a device takes four times the memory
  topology: { type: tree }
  link: { rate: 1Gbps, delay: 5ms }

crypto:
  execution: modelled
  rsaBits: 2048

hosts:
  device: { profile: raspberry-pi-4, cores: 4 }
  broker: { profile: x86-server, cores: 4 }

mqtt:
  bridgedBrokers: 16                   # one broker needs about 17 s to send to everyone
  protocolVersion: 5                   # with 3.1.1, that time grows with the square of the devices

keyVerification:
  protocol: mtp
  devices: 1000000
  payload: 100B
  rounds: 1
  registration: provisioned            # to announce each key to each device would move 300 TB
  verification: quorum                 # a broadcast keeps a broker busy for most of a minute
  verificationTimeout: 2min
  dataSendEnds: everyone
