# What the benchmarks in rounds.csv have in common (doc/fabric-validation.rst). fabric_reports.py adds the
# organizations, the batch settings and the rounds of each.
network:
  fidelity: message
  transport: tls
  link: { rate: 20Gbps, delay: 15us, queue: 100000 }  # within one machine, where no switch drops packets
  mtu: 65535
  tcp: { sendBuffer: 4MB, receiveBuffer: 4MB }
hosts:
  # A Ryzen 5 5600X, by the rules in doc/network.rst: its 12 threads on 6 cores do the work of 7 cores,
  # and its base clock of 3.7 GHz is 1.5 times that of the profiles' machine.
  machine: { nodes: "*", shared: true, cores: 7, speed: 1.5, profile: epyc-go-1.19 }
fabric:
  orderers: 2
workload:
  sdk: fabric-network
  discover: false
  operations:  # the real contract also reads and writes one small JSON document; its 500 assets take turns
    create: { function: CreateAsset, arguments: ["${uuid}", blue, "5", Org1MSP, "1"] }
    transfer: { function: TransferAsset, arguments: ["${uuid:createAssets:500}", Org1MSP] }
