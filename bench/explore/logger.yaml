# examples/explore/logger.yaml without its section explore.
check: "logger_check:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, persistence: true }
devices:
  duration: 3min
  sensor: { program: "../../examples/explore/logger.py:sensor" }
  logger: { program: "../../examples/explore/logger.py:logger", lastingSession: true, parameters: { fixed: false } }
