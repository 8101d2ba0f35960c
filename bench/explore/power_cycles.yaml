# A plug that forgets its MQTT topic after three restarts in quick succession.
check: "power_cycles:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 3min
  plug: { program: "power_cycles:plug", parameters: { fixed: false } }
  hub: { program: "power_cycles:hub" }
