# Ten sensors on NB-IoT wake up at each interval, connect, send 100 bytes, disconnect and go back to sleep.
name: battery-life
question: How long does a sensor's battery last at each reporting interval?
answer: [mean battery life, battery.publisher.power]
seed: 1

network:
  fidelity: message
  link: { profile: nb-iot, psm: true, releaseAssistance: true }

hosts:
  publisher:
    profile: nrf9160
    battery: { capacity: 2400mAh, voltage: 3.6V, selfDischarge: 1% }

traffic:
  duration: 20h                        # five cycles of the longest interval
  publishers: { count: 10, payload: 100B, interval: 10min, qos: 1, sleep: true }
  subscribers: { qos: 0 }              # always connected, so it needs no persistent session

sweep:
  traffic.publishers.interval: [5min, 15min, 1h, 4h]
