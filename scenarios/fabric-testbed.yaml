# Everything is configured as in the paper (section 5.1, figure 8, table 3). What the paper does not say is marked
# "not published". The fabric-*.yaml scenarios for the paper's figures include this file.
name: fabric-testbed
question: How long do the operations of the IoT service platform take on its paper's testbed?
answer: [mean latency, throughput, p95 latency]
seed: 1

network:
  transport: tls
  topology:
    type: sites                        # as table 3 has them: both organisations' peers are in Austin
    sites:
      - { name: Chicago, nodes: orderer* }
      - { name: Austin, nodes: peer* }
      - { name: Chattanooga, nodes: client* }
    delays: [[0ms, 0ms, 0ms], [0ms, 0ms, 0ms], [0ms, 0ms, 0ms]] # beside the trunk's
  # "A network latency of around 30ms": taken as the round trip, 15 ms each way. That is what ping shows
  # and what 1,600 km of fibre between Chicago and Austin take, and a read, which goes there and back,
  # takes 50 ms in all (figure 9). Chattanooga: not published, the same. Orderers talk to each other,
  # and peers, of either organisation, within a site.
  trunk: { rate: 10Gbps, delay: 15ms } # between every two sites; the rate is not published
  link: { rate: 1Gbps, delay: 50us }   # table 3: orderers and Caliper; the delay is not published
  links:
    - { nodes: peer*, rate: 10Gbps }   # table 3
  mtu: 9000                            # jumbo frames, as ns-3's cost is per packet: with 1500B most
                                       # rounds take the same, bytes grow by 5 %, runs by 60 %

# Cores: table 3; one machine each. What a core does is not published: that of a measured machine, for
# Go's cryptography here and for Fabric's programs in fabric.costs. A worker of Caliper is a program in
# Node.js, whose one event loop uses one of its machine's two cores.
hosts:
  # By the cloud's records the orderers' type of machine has a rotating disk, the peers' has SSDs. What a
  # synchronised write takes there is a guess, by the published writes in small blocks (figure 10).
  # Figures 11 to 20 count whole machines. What these use beside Fabric is not published: the memory was chosen by
  # figure 13's highest value, sending and writing by how both climb with the batch timeout in figure 18.
  orderer:
    cores: 24
    profile: epyc-go-1.19
    disk: { syncLatency: 25ms }
    background: &system { memory: 2400MB, sending: 160kbps, writing: 160kbps }
  peer: { cores: 48, profile: epyc-go-1.19, background: *system }
  worker1: { nodes: ["client*1", "client*6"], shared: true, cores: 1, profile: epyc-go-1.19 }
  worker2: { nodes: ["client*2", "client*7"], shared: true, cores: 1, profile: epyc-go-1.19 }
  worker3: { nodes: ["client*3", "client*8"], shared: true, cores: 1, profile: epyc-go-1.19 }
  worker4: { nodes: ["client*4", "client*9"], shared: true, cores: 1, profile: epyc-go-1.19 }
  worker5: { nodes: ["client*5", "client*0"], shared: true, cores: 1, profile: epyc-go-1.19 }

crypto: { execution: modelled }

fabric:
  organizations: [{ name: Org1, peers: 2 }, { name: Org2, peers: 2 }]
  orderers: 3
  policy: MAJORITY
  chaincode: iot-service-platform
  BatchTimeout: 2s                     # this and the rest: the authors' configtx.yaml
  BatchSize: { MaxMessageCount: 4294967295, AbsoluteMaxBytes: 10MB, PreferredMaxBytes: 2MB }
  EtcdRaft: { TickInterval: 2500ms, ElectionTick: 5, HeartbeatTick: 1, MaxInflightBlocks: 5 }

# The authors' Caliper benchmark in their order. Each identity is a device with 200 services; requests are
# for the first of them, named 0. Reads are evaluated by one peer. Their file's startingTps is an option
# that Caliper's fixed-load does not read (it reads startTps, 5 unless given): a worker sends one a second
# until its first has ended.
workload:
  sdk: fabric-network                  # 2.2, which Caliper 0.4.2 binds, with the settings that come with it:
  eventStrategy: msp_any
  queryStrategy: msp_round_robin
  workers: 5
  clients: 10                          # two connections of each worker, each with its identity
  operations:                          # what they send, by their benchmark's files
    registerFirstService:
      function: service_registry:Register
      arguments: ['{"name":"service_${msp}_${identity}_0","deviceId":"${identity}","organizationId":"${msp}","version":1,"description":"","lastUpdateTime":"${time}"}']
    registerService:
      function: service_registry:Register
      arguments: ['{"name":"service_${msp}_${identity}_9${index}","deviceId":"${identity}","organizationId":"${msp}","version":1,"description":"","lastUpdateTime":"${time}"}']
    getService:
      function: service_registry:Get
      arguments: ["${msp}", "${identity}", "service_${msp}_${identity}_9${index}"]
      readOnly: true
    request:
      function: service_broker:Request
      arguments: ['{"id":"${uuid}","time":"${time}","service":{"name":"service_${msp}_${identity}_0","deviceId":"${identity}","organizationId":"${msp}","version":1,"description":"","lastUpdateTime":"${time}"},"method":"GET","arguments":["${msp}","${identity}"]}']
    respond:
      function: service_broker:Respond
      arguments: ['{"requestId":"${uuid:request}","time":"${time}","statusCode":0,"returnValue":"OK"}']
    getAllRequests:
      function: service_broker:GetAll
      arguments: ["${msp}", "${identity}", "service_${msp}_${identity}_0"]
      readOnly: true
    deregisterService:
      function: service_registry:Deregister
      arguments: ['{"name":"service_${msp}_${identity}_9${index}","deviceId":"${identity}","organizationId":"${msp}","version":1,"description":"","lastUpdateTime":"${time}"}']
  rounds:
    - label: register device
      operation: registerDevice
      txNumber: 10                     # one for each client
      rateControl: &load { type: fixed-load, opts: { transactionLoad: 100 } }
    - { label: register first service, operation: registerFirstService, txNumber: 10, rateControl: *load }
    - { label: register service, operation: registerService, txNumber: 2000, rateControl: *load }
    - { label: query device, operation: getDevice, txNumber: 2000, rateControl: *load }
    - { label: query all devices, operation: getAllDevices, txNumber: 2000, rateControl: *load }
    - { label: query service, operation: getService, txNumber: 2000, rateControl: *load }
    - { label: query all services, operation: getAllServices, txNumber: 2000, rateControl: *load }
    - { label: request, operation: request, txNumber: 2000, rateControl: *load }
    - { label: respond, operation: respond, txNumber: 2000, rateControl: *load }
    - { label: query request, operation: getRequest, txNumber: 2000, rateControl: *load }
    - { label: query all requests, operation: getAllRequests, txNumber: 2000, rateControl: *load }
    - { label: remove request, operation: removeRequest, txNumber: 2000, rateControl: *load }
    - { label: deregister service, operation: deregisterService, txNumber: 2000, rateControl: *load }
    - { label: deregister device, operation: deregisterDevice, txNumber: 10, rateControl: *load }
