question: What are the latency and the highest throughput of key verification for 3 to 2,000 devices?
answer: [mean pubcheck latency, pubcheck throughput]  # pubcheck: the verification of a public key
network: { fidelity: message }                        # faster than simulating each packet
hosts: { device: { profile: raspberry-pi-4 } }
keyVerification: { registration: provisioned, payload: 1KB, rounds: 30, rate: 150 }  # keys are preinstalled
sweep:
  keyVerification.duration:
    - 0s  # no load: 30 rounds, one at a time, give the latency
    - 1s  # deliberate overload: 150 operations per second give the highest throughput
  network.link.delay: [1ms, 10ms]
  keyVerification.devices: [3, 30, 100, 300, 1000, 2000]
