# Forty sensors publish readings to one MQTT broker, which delivers them to its subscribers.
name: telemetry
question: How late do the readings of sensors arrive over slow radio links, and how many are lost?
answer: [p95 latency, loss, mean latency, max latency]
network:
  transport: tls                       # 1.3
  link: { rate: 250kbps, delay: 20ms, loss: 0.01 }
traffic:
  duration: 1h
  publishers: { count: 40, topic: "plant/{node}", payload: 1KB, interval: 10s }
