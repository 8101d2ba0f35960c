# TLS secures the way to the broker. MTP and SSCP secure the whole way: each end verifies the other's key before
# it encrypts with it.
name: platform-secured
question: What does it cost to secure the messages between sensors and their gateway?
answer: [mean request latency, energy.application.request]
seed: 1

network:
  topology: star
  link: { rate: 1Mbps, delay: 20ms }       # of the sensors: radio
  trunk: { rate: 1Gbps, delay: 1ms }       # of the broker and the gateway
  links:
    - { nodes: [peer*, orderer*, client*, provider*], rate: 1Gbps, delay: 1ms }

hosts:
  application: { profile: esp32, cores: 1 } # the sensors
  gateway: { profile: raspberry-pi-4, cores: 4 }

fabric: { BatchTimeout: 500ms }

keyVerification:                            # how keys are verified
  protocol: sscp                            # which includes MTP
  registration: provisioned                 # an ESP32 would need seconds to make a key pair
  devices: 2                                # two more witnesses, which send nothing
  rounds: 0
  topics: { count: 1, subscribersPerTopic: 1 }

platform:
  duration: 10min
  gateways: { count: 1 }
  providers: { services: archive, useGateway: false }
  applications:
    count: 10
    service: archive
    interval: 1min
    payload: 100B
    refreshInterval: 1h                     # the archive stays

sweep:
  network.transport: [tcp, tls]
  platform.gateways.protocol: [mqtt, mtp, sscp]
