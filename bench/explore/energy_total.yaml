# A server that misses a meter's reset if it has restarted since the last reading.
check: "energy_total:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 3min
  meter: { program: "energy_total:meter" }
  server: { program: "energy_total:server", parameters: { fixed: false } }
