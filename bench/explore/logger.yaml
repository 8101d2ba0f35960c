# examples/explore/logger.yaml without its section explore. So its broker has to survive a crash, too.
check: "../../examples/explore/logger.py:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, persistence: true, autosaveChanges: 1 }
devices:
  duration: 3min
  sensor: { program: "../../examples/explore/logger.py:sensor" }
  logger: { program: "../../examples/explore/logger.py:logger", lastingSession: true, parameters: { fixed: false } }
