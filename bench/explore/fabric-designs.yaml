# Buggy designs with a ledger. Each entry has the label of the failure, the scenario key that
# corrects the design if set to true, the report of the bug, and a shortest schedule that shows it.
half_block:
  label: skipped
  correction: devices.sorter.parameters.fixed
  source: https://github.com/eventeum/eventeum/pull/18
  faults:   # between two events of one block, which leaves 10 ms
    - { type: crash, node: sorter1, at: 5.475s, duration: 1s }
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
