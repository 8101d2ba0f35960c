# An update agent that waits for ever for the answer to an acknowledged request.
check: "next_job:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 4min
  agent: { program: "next_job:agent", parameters: { fixed: false } }
  cloud: { program: "next_job:cloud", lastingSession: true }
