# examples/explore/outbox.yaml without its section explore.
check: "../../examples/explore/outbox.py:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 4min
  tracker: { program: "../../examples/explore/outbox.py:tracker", parameters: { fixed: false } }
