# One run on several cores: 20,000 sensors at three sites, and their broker at a fourth.
name: cores
network:
  fidelity: message
  transport: tls
  topology:
    type: sites
    sites:
      - { name: cloud, nodes: [broker, subscriber*] }
      - { name: north, nodes: ["publisher*0", "publisher*1", "publisher*2"] }
      - { name: south, nodes: ["publisher*3", "publisher*4", "publisher*5"] }
      - { name: west, nodes: [publisher*] }
    delays: [[0s, 40ms, 40ms, 40ms], [40ms, 0s, 60ms, 60ms], [40ms, 60ms, 0s, 60ms], [40ms, 60ms, 60ms, 0s]]
mqtt: { noDelay: true, listenBacklog: 0 }  # a tuned broker, which takes 2,000 handshakes per second
traffic:
  duration: 30s
  startSpread: 10s
  publishers: { count: 20000, topic: "plant/{node}", payload: 100B, interval: 2s }
