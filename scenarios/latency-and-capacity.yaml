question: How does key verification scale from 3 to 2,000 devices?
answer: [mean pubcheck latency, capacity]  # pubcheck: the verification of a public key
network: { fidelity: message }   # faster than simulating each packet
mqtt: { noDelay: true }          # TCP_NODELAY in the broker and its clients
hosts: { device: { profile: raspberry-pi-4 } }
keyVerification: { registration: provisioned, rate: 1, duration: 30s, payload: 1KB }  # keys are preinstalled
sweep:
  network.link.delay: [1ms, 10ms, 50ms]
  keyVerification.devices: [3, 30, 100, 300, 1000, 2000]
