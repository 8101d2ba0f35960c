# The default ledger, which gets one transaction every ten seconds for two hours.
name: idle-ledger
network: { fidelity: message }
fabric: {}
workload:
  rounds:
    - { label: create, operation: CreateAsset, txDuration: 2h, rateControl: { type: fixed-rate, opts: { tps: 0.1 } } }
