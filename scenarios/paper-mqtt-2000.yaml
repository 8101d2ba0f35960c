# This is paper-mqtt-testbed.yaml with up to 2,000 programs that share its 16 cores. L_Reg is left out, because
# 2,000 devices that register one after another send 4 million messages with keys.
name: paper-mqtt-2000
question: What would the MQTT paper's tables say for more devices on the same machine?
answer: [mean pubcheck latency, mean datasend latency, mean topic-send latency]
include: paper-mqtt-testbed.yaml

keyVerification:
  registration: provisioned
  rounds: 5
  topics: { count: 2, subscribersPerTopic: all }

sweep:
  keyVerification.protocol: [mtp, sscp]
  keyVerification.devices: [3, 10, 100, 500, 1000, 2000]
  repetitions: 3
