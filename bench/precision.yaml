# For `bench commands`: the budget ends the stages of 10, 20 and 40 small runs. The fault keeps them as short as written.
precision: 0.01%
budget: 5s
network: { fidelity: message }
mqtt: { noDelay: true, packetCost: 19.98ms, keepAlive: 0s }
traffic:
  duration: 1min
  publishers: { count: 1, arrivals: poisson, interval: 28571us }
faults: [{ type: degrade, node: subscriber1, at: 1s, until: 1.001s, delay: 1us }]
