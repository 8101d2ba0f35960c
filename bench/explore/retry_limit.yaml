# A bridge to a home app that stops reconnecting after five retries.
check: "retry_limit:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 3min
  door: { program: "retry_limit:door" }
  homebridge: { program: "retry_limit:homebridge", parameters: { fixed: false } }
