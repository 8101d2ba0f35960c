# The designs of `bench explore`. Each has the label of its failure, the scenario key that corrects it
# if set to true, and a shortest schedule that shows its bug. Its scenario is NAME.yaml unless it says
# otherwise. A source is the public report that the design was written from.
billing:
  scenario: ../../examples/explore/billing.yaml
  label: billed twice
  correction: devices.service.parameters.fixed
  faults:
    - { type: link-down, node: meter1, at: 5.124s, duration: 15s }
logger:
  label: never stored
  correction: devices.logger.parameters.fixed
  faults:
    - { type: crash, node: logger1, at: 15.94s, duration: 1s }
outbox:
  label: lost
  correction: devices.tracker.parameters.fixed
  faults:
    - { type: link-down, node: tracker1, at: 8s, duration: 30s }
    - { type: crash, node: tracker1, at: 22s, duration: 1s }
payments:
  scenario: ../../examples/explore/payments.yaml
  label: credited twice
  correction: fabric.chaincodeParameters.fixed
  faults:
    - { type: crash, node: shop1, at: 5.5s, duration: 1s }
orders:
  label: never shipped
  correction: devices.warehouse.parameters.fixed
  faults:
    - { type: crash, node: warehouse1, at: 8s, duration: 10s }
kiosks:
  scenario: ../../examples/explore/kiosks.yaml
  label: taken twice
  correction: fabric.chaincodeParameters.FIXED
  faults:
    - { type: crash, node: kiosk1, at: 6.5s, duration: 1s }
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
reconnect_race:
  label: stale
  correction: devices.camera.parameters.fixed
  source: https://github.com/blakeblackshear/frigate/pull/24010
  faults:   # a state is left pending, and the next one comes between CONNACK and SUBACK
    - { type: stop, node: broker, at: 9.363s, duration: 5s }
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
half_block:
  label: skipped
  correction: devices.sorter.parameters.fixed
  source: https://github.com/eventeum/eventeum/pull/18
  faults:   # between two events of one block, which leaves 10 ms
    - { type: crash, node: sorter1, at: 5.48s, duration: 1s }
scan_ahead:
  label: dropped
  correction: devices.connector.parameters.fixed
  source: https://github.com/hyperledger-firefly/transaction-manager/pull/182
  faults:   # the first leaves a backlog, and the second interrupts its delivery
    - { type: crash, node: connector1, at: 13s, duration: 20s }
    - { type: crash, node: connector1, at: 33.22s, duration: 1s }
seek_newest:
  label: gap in the log
  correction: devices.auditor.parameters.fixed
  source: https://github.com/hyperledger/fabric-sdk-go/pull/253
  faults:   # the auditor restarts while its gateway is down
    - { type: crash, node: auditor1, at: 13s, duration: 10s }
    - { type: crash, node: peer1.org1, at: 22s, duration: 3s }
spent_key:
  label: never submitted
  correction: devices.factory.parameters.fixed
  source: https://github.com/hyperledger-firefly/firefly/issues/1219
  faults:   # during an endorsement, which leaves 50 ms
    - { type: crash, node: factory1, at: 10.47s, duration: 1s }
