# This is the testbed of tables 3 and 4 of the MQTT paper (T.-C. Hsu and H.-S. Lu, WACV workshops 2024,
# section 5). Every device and the broker are programs of one machine, and talk over its loopback interface.
# `./iot-ledger reproduce mqtt` compares the results with the tables. The paper does not say everything about
# its machine. The missing values are parameters here and in the profile. They are fitted to the columns of 3
# and 100 devices, never to that of 10:
#   PYTHONPATH=analysis /usr/bin/python3 tools/fit_mqtt.py
name: paper-mqtt-testbed
question: How long do MTP and SSCP take on the testbed of the MQTT paper?
answer: [mean pubcheck latency, mean register latency, mean datasend latency, mean topic-send latency]
seed: 1

network:                               # the loopback interface of one machine
  topology: { type: star }
  link: { rate: 100Gbps, delay: 1us }
  trunk: { rate: 100Gbps }
  mtu: 65535
  tcp: { quickAck: false }             # the machine runs Windows

crypto:
  execution: modelled
  rsaBits: 2048                        # not in the paper; what making a key pair costs is fitted
  topicRsaBits: 512                    # figure 8: MEgCQQ… is a public key of 512 bits
  aes: aes-128-gcm                     # such a key has no room for a longer AES key

hosts:
  testbed: { nodes: ["*"], shared: true, cores: 16, profile: paper-mqtt-testbed }

mqtt:
  noDelay: true                        # the tables show no wait for a delayed ACK
  listenBacklog: 0                     # the paper's broker is not mosquitto
  packetCost: 0us                      # the profile's socket costs are those of whole messages
  deliveryCost: 0us

keyVerification:
  payload: 1MB                         # section 5.1 B
  rounds: 60
  registration: sequential             # L_Reg is that of one device, with all others there
  dataSendEnds: everyone               # it grows with the devices as what waits for all of them does
  topics: { count: 60, subscribersPerTopic: all }
  scheduling:                          # how the operating system lets the devices' programs run
    delayProbability: 0.18
    handlingDelay: 226ms
    answerDelay: 962ms

sweep:
  keyVerification.protocol: [mtp, sscp]
  keyVerification.devices: [3, 10, 100]
  repetitions: 5
