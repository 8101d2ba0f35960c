# A sensor that relies on the broker to keep its discovery message for ever.
check: "retained_discovery:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 3min
  sensor: { program: "retained_discovery:sensor", parameters: { fixed: false } }
  hub: { program: "retained_discovery:hub" }
