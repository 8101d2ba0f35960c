# What is known of the costs that are built into the simulator. This file is not a profile that a scenario can select:
# each entry has only a title and the key `measured` (doc/trust.rst), which results quote.
Fabric: # with fabric.costs: none. The range is that of analysis/iotledger/reproduce/fabric-runs/summary.csv.
  title: the built-in Fabric cost model
  measured:
    setup: runs of Fabric 2.4.3 on one two-core VM
    estimated: true
    note: >-
      The CPU time of whole processes was measured, and the shares of single steps are estimates. They are too optimistic under
      load: omit fabric.costs to get measured costs.
    source: doc/fabric-validation.rst
    range:
      organizations: 2
      peers: 4
      orderers: 3
      channels: 1
      ordering: etcdraft
      version: "2.4"
      stateDatabase: LevelDB
      privateData: false
      sdk: fabric-gateway
      peerCores: 2
      sharedHost: true
      hostProfile: [epyc-go-1.19, x86-server]
      tps: [0.447, 121]
      envelopeBytes: [4857, 6782]
CouchDB: # unless the Fabric profile has a section couchdb
  title: the CouchDB cost model
  measured:
    setup: CouchDB 3.3.1 and Fabric 3.1.4 on two shared cores
    note: The measurements covered values of about 80 B, and up to 10,000 keys. The cost per byte is an estimate.
    source: doc/couchdb.rst
    error: { of: CouchDB times, values: 14, ratios: [0.71, 1.39], fitted: true }
chaincode: # a real program or a plug-in
  title: the CPU time of your chaincode
  measured:
    setup: another chaincode, written in Go
    estimated: true
    note: >-
      A call's CPU time depends on its state accesses and bytes, not on what your code computes. Real Node.js chaincode
      takes several times as long.
    source: doc/chaincode.rst
broker: # in the results of earlier releases, without mqtt.profile
  title: the default broker cost model
  measured:
    setup: EMQX's published benchmark of mosquitto 2.0.15
    estimated: true
    note: >-
      The benchmark ran on an AWS c5.4xlarge. The costs do not depend on the QoS. Run the scenario again to get
      measured costs.
    source: doc/broker-profile.rst
    range:
      hostProfile: [epyc-go-1.19, x86-server]
      payloadBytes: [16B, 16402B]
      qos: 1
      threads: 1
      packetCost: 14681ns
      deliveryCost: 12346ns
Wi-Fi:
  title: the Wi-Fi cell model
  measured:
    setup: ns-3's model of IEEE 802.11
    estimated: true
    note: Its saturation throughput is within 5 % of Bianchi's model. It has not been compared with a real radio.
    source: doc/radio-and-energy.rst
objects:
  title: the object store's cost model
  measured:
    setup: hashing and disk times alone
    estimated: true
    note: It has not been compared with a real IPFS node.
    source: doc/ipfs.rst
queue:
  title: the message queue's cost model
  measured:
    setup: socket and TLS times alone
    estimated: true
    note: A request costs a broker no further CPU time. The model has not been compared with a running Kafka cluster.
    source: doc/kafka.rst
streaming:
  title: the streaming server's cost model
  measured:
    setup: socket times alone
    estimated: true
    note: Encoding video takes no time. The model has not been compared with a real RTMP server.
    source: doc/video.rst
platform:
  title: the service platform's cost model
  measured:
    setup: ledger calls and the scenario's own times
    estimated: true
    note: Serving a request takes the scenario's computeTime and actTime.
    source: doc/platform.rst
