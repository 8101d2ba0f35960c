# Crystal Ball is a case study of the IoT platform's paper (section 4.3). Cameras publish to a streaming server,
# and viewers ask for a token through the ledger. An attacker reads the tokens of others, and a camera is revoked.
name: crystal-ball
question: How long does a viewer wait for the first picture, and can tokens be stolen?
answer: [mean stream latency, token-stolen events, p95 stream latency, stream loss]
seed: 1

network: { transport: tls, link: { rate: 100Mbps, delay: 5ms } }

fabric: { BatchTimeout: 500ms }

platform:
  duration: 2min
  providers: { services: crystal ball, storage: streaming } # the server, which gives out the tokens
  applications: { count: 8, service: crystal ball, arrivals: poisson, interval: 40s }

storage:
  streaming:
    cameras: { count: 3, bitRate: 1Mbps }
    watchTime: 20s

faults:                                # times count from when the chaincode can be called
  - { type: replay-token, node: application1, at: 0s } # uses each token that is on the ledger again
  - { type: revoke, node: camera3, at: 1min }
