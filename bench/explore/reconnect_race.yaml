# A camera that publishes an old state after a newer one when it reconnects.
check: "reconnect_race:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 3min
  camera: { program: "reconnect_race:camera", parameters: { fixed: false } }
  hub: { program: "reconnect_race:hub" }
