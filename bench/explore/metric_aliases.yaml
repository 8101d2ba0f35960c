# A Sparkplug host that does not request a rebirth when it meets an unknown alias.
check: "metric_aliases:check"
network: { fidelity: message }
mqtt: { keepAlive: 10s, maxReconnectDelay: 8s }
devices:
  duration: 3min
  machine: { program: "metric_aliases:machine" }
  historian: { program: "metric_aliases:historian", parameters: { fixed: false } }
