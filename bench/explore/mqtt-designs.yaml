# The MQTT designs: each one's failure, its correction, its bug report, and faults that show it.
energy_total:
  label: total falls
  correction: devices.server.parameters.fixed
  source: https://github.com/domoticz/domoticz/issues/6160
  faults:
    - { type: crash, node: server1, at: 32s, duration: 5s }
    - { type: crash, node: meter1, at: 33s, duration: 2s }
first_connect:
  label: never connects
  correction: devices.station.parameters.fixed
  source: https://github.com/tphakala/birdnet-go/pull/4065
  faults:
    - { type: crash, node: broker, at: 14s, duration: 15s }
    - { type: crash, node: station1, at: 15s, duration: 2s }
metric_aliases:
  label: unknown alias
  correction: devices.historian.parameters.fixed
  source: https://github.com/united-manufacturing-hub/benthos-umh/pull/345
  faults:
    - { type: crash, node: historian1, at: 20s, duration: 5s }
next_job:
  label: update hangs
  correction: devices.agent.parameters.fixed
  source: https://github.com/aws/amazon-freertos/issues/875
  faults:
    - { type: crash, node: cloud1, at: 10.18s, duration: 5s }
power_cycles:
  label: stays off
  correction: devices.plug.parameters.fixed
  source: https://github.com/arendst/Tasmota/issues/7735
  faults:
    - { type: crash, node: plug1, at: 20s, duration: 1s }
    - { type: crash, node: plug1, at: 24s, duration: 1s }
    - { type: crash, node: plug1, at: 28s, duration: 1s }
retained_discovery:
  label: unavailable
  correction: devices.sensor.parameters.fixed
  source: https://github.com/ESPresense/ESPresense/issues/457
  faults:
    - { type: crash, node: broker, at: 15s, duration: 5s }
    - { type: crash, node: hub1, at: 35s, duration: 5s }
retry_limit:
  label: stale state
  correction: devices.homebridge.parameters.fixed
  source: https://github.com/PatchworkBoy/homebridge-edomoticz/issues/80
  faults:
    - { type: crash, node: broker, at: 15s, duration: 30s }
