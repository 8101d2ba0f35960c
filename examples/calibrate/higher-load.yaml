# The same network under the workload of peer-80tps.log.gz and report-80tps.csv.
include: network.yaml
name: higher-load
sweep: { repetitions: 10 }
workload:
  rounds:
    - { label: create, operation: CreateAsset, txNumber: 831, rateControl: { type: poisson, opts: { tps: 83.1 } } }
