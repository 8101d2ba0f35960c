# The leading orderer stops in the middle of the run. events.csv has each crash, election and loss, and
# transactions.csv has what the clients saw.
name: fabric-raft-failover
question: How long until blocks are committed again after the leading orderer crashes?
answer: [failover.resume, failover.lost, failover.election, request loss]
include: fabric-testbed.yaml

fabric:
  EtcdRaft: { TickInterval: 500ms, ElectionTick: 10 } # Fabric's own: an election after 5.0 to 9.5 s

workload:
  rounds:
    - label: register device
      operation: registerDevice
      txNumber: 10
      rateControl: &each { type: fixed-rate, opts: { tps: 50 } }
    - { label: register service, operation: registerFirstService, txNumber: 10, rateControl: *each }
    - { label: request, operation: request, txDuration: 60, rateControl: *each }

faults:
  - { type: crash, node: leader, at: 25s, until: 50s } # it comes back as a follower and catches up

sweep:
  repetitions: 10
