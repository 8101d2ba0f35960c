# A service that bills QoS 1 reports, and forgets that they can arrive twice.
check: "billing:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s }
devices:
  duration: 3min
  meter: { program: "billing:meter", count: 2, lastingSession: true }
  service: { program: "billing:service", lastingSession: true, parameters: { fixed: false } }
