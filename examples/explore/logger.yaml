# A logger whose client acknowledges a message 20 ms before it is stored.
check: "logger:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s }
devices:
  duration: 3min
  sensor: { program: "logger:sensor" }
  logger: { program: "logger:logger", lastingSession: true, parameters: { fixed: false } }
explore: { nodes: [sensor, logger] }   # a broker's crash loses messages in any case
