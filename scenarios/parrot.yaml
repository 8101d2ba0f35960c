# Parrot is the voice assistant of the IoT service platform's paper (section 4.2). The sweep shows how much of the
# time the ledger waits for a block to fill, and how much the distance between the nodes adds. The speaker puts
# the recording into the object store and asks the speech engine. The speech engine fetches the recording,
# recognises the command and asks the light. These are four transactions, one after the other.
name: parrot
question: How long does it take from a spoken command to the light?
answer: [mean latency, slowest stage, p95 latency]
seed: 1

network: { transport: tls, link: { rate: 100Mbps, delay: 1ms } }

hosts:                                   # the devices are Raspberry Pi 4 boards, as in the authors' sample
  application: { profile: raspberry-pi-4, cores: 4 }
  provider: { profile: raspberry-pi-4, cores: 4 }

storage:
  objects: { nodes: 1 }

platform:
  duration: 5min
  providers:
    - { services: speech, asks: light, computeTime: 300ms } # an assumption: the paper has no time for it
    - { services: light, actTime: 10ms }
  applications:
    # Two seconds of speech, 16 bit at 16 kHz, as the sample records them.
    - { service: speech, interval: 30s, payload: 64000B, data: objects }

sweep:
  fabric.BatchTimeout: [250ms, 500ms, 1s, 2s]
  network.link.delay: [1ms, 10ms, 50ms]
