# Clients create, read and transfer assets on a ledger of two organisations. This shows whether the ledger works.
name: fabric-quickstart
question: How fast does a small ledger create, read and transfer assets?
answer: [mean latency, success, p95 latency, throughput]
seed: 1

network:
  transport: tls
  topology: { type: star }
  link: { rate: 1Gbps, delay: 1ms }

crypto: { execution: real }            # OpenSSL signs and verifies

fabric:
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }]
  orderers: 3
  policy: MAJORITY
  chaincode: asset-transfer-basic
  BatchTimeout: 500ms

workload:
  clients: 4
  rounds:
    - label: create
      operation: CreateAsset
      txNumber: 100
      rateControl: &rate { type: fixed-rate, opts: { tps: 50 } }
    - { label: read, operation: ReadAsset, txNumber: 100, rateControl: *rate }
    - { label: transfer, operation: TransferAsset, txNumber: 100, rateControl: *rate }
