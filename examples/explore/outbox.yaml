# A tracker that survives a crash, and an outage, but not both at once.
check: "outbox:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 4min
  tracker: { program: "outbox:tracker", parameters: { fixed: false } }
explore: { longest: 30s }
