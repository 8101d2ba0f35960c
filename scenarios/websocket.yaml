# Five sensors send 100 bytes every minute over a slow link, through TLS. WebSocket adds a frame header to each packet,
# and an HTTP upgrade to each connection. A sensor that sleeps connects for each reading.
name: websocket
question: What does WebSocket add to the latency of a sensor that stays connected or sleeps?
answer: [mean latency, loss]
seed: 1

network:
  fidelity: message
  transport: tls
  links: [{ nodes: publisher, rate: 250kbps, delay: 50ms }]

traffic:
  duration: 10min
  publishers: { count: 5, payload: 100B, interval: 1min, qos: 1 }
  subscribers: { qos: 0 }              # always connected, so it needs no persistent session

sweep:
  traffic.publishers.sleep: [false, true]
  mqtt.webSocket: [false, true]
