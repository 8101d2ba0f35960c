# There are 3 to 2,000 devices on the ledger, and 0 to 200 ms between the sites. The peers tell every device of
# every event. The report shows latency and cost as maps.
name: platform-scale
question: How long does a request take with more devices, and what does it cost the peers?
answer: [mean latency, peer.cpu_time, peer.sent]
seed: 1

network:
  transport: tls
  topology:
    type: sites                            # the ledger's organisations at one site, devices and applications
    sites:                                 # at another
      - { name: Ledger, nodes: [orderer*, peer*, client*] }
      - { name: Field, nodes: "*" }
    delays: [[0ms, 0ms], [0ms, 0ms]]       # beside the trunk's
  trunk: { rate: 10Gbps, delay: 15ms }     # between the sites, one way
  link: { rate: 1Gbps, delay: 50us }
  mtu: 9000                                # jumbo frames: ns-3's cost is per packet

crypto: { execution: modelled }

hosts:
  peer: { cores: 48 }

fabric:
  BatchTimeout: 2s                         # as the platform's authors have it
  limits: { gatewayService: 5000 }         # a device that listens for events is a call: 500 are the default

platform:
  duration: 1min
  startSpread: 10s                         # devices register one after the other, not all at once
  enroll: false
  providers: { count: 3, services: lock, actTime: 300ms }
  applications: { count: 10, service: lock, interval: 30s, refreshInterval: 1h }

sweep:
  platform.providers.count: [3, 100, 500, 2000]
  network.trunk.delay: [0ms, 50ms, 200ms]
