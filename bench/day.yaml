# A day of 1,000 sensors that each publish once per minute, at QoS 1.
name: day
network: { fidelity: message }
traffic:
  duration: 24h
  publishers: { count: 1000, topic: "plant/{node}", payload: 200B, interval: 60s, qos: 1 }
  subscribers: { count: 1, qos: 0 }
