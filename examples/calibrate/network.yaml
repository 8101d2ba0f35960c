# The real Hyperledger Fabric 3.1.4 network that wrote the logs in this folder (doc/fabric-3-validation.rst): all its
# processes on one machine with two cores. The workload is that of peer-10tps.log.gz and report-10tps.csv.
name: network
network:
  transport: tls
  link: { rate: 20Gbps, delay: 15us }  # the loopback interface
  topology: { type: star }
  mtu: 65535
  tcp: { sendBuffer: 4MB, receiveBuffer: 4MB }
hosts:
  machine: { nodes: "*", shared: true, cores: 2, profile: epyc-go-1.19 }
fabric:
  version: "3.1"
  organizations: 2
  orderers: 4
  BatchTimeout: 500ms
  costs: epyc-2-core-3.1               # where the fit starts
workload:
  workers: 1
  clients: 2
  rounds:
    - { label: create, operation: CreateAsset, txNumber: 142, rateControl: { type: poisson, opts: { tps: 11.9 } } }
