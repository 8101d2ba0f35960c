# Applications ask devices of other organisations to do something, through a ledger.
name: platform
question: How long does a request for a service take, and which of its stages takes longest?
answer: [mean latency, slowest stage]
seed: 1

network: { transport: tls, link: { rate: 100Mbps, delay: 5ms } }

fabric:
  BatchTimeout: 500ms

platform:
  duration: 5min
  providers:
    - { count: 3, services: lock, actTime: 300ms, variation: 0.2 }   # the bolt moves
    - { count: 2, services: speech, computeTime: 800ms, variation: 0.3 } # recognises what was said
  applications:
    - { count: 6, service: lock, interval: 20s }
    - { count: 4, service: speech, arrivals: poisson, interval: 15s, payload: 20KB }
