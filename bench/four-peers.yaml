# 20,000 writes at 150 per second on four peers. fabric_simpy.py models the same ledger.
name: four-peers
network: { fidelity: message, link: { delay: 1ms } }
crypto: { execution: modelled }
hosts: { peer: { cores: 2 } }
fabric:
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }]
  orderers: 3
  BatchTimeout: 500ms
  BatchSize: { MaxMessageCount: 10 }
workload:
  rounds:
    - { label: write, operation: CreateAsset, txNumber: 20000, rateControl: { type: fixed-rate, opts: { tps: 150 } } }
