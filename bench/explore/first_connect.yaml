# A station that retries a lost connection, but not a failed first one.
check: "first_connect:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 3min
  station: { program: "first_connect:station", parameters: { fixed: false } }
  dashboard: { program: "first_connect:dashboard" }
