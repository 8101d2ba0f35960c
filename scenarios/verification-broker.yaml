# This is verification-strategies.yaml with a compromised broker instead of compromised devices. From the
# start, the broker tells device 1 that the attacker's key is device 2's. If somebody asks for a proof, the broker
# proves the lie.
# With --set 'faults=[{ type: compromise, broker: true }]' it tells everyone the attacker's key for every device.
# With forgeAnswers: true in this fault, it also answers Check in the devices' names.
name: verification-broker
question: Which wrong keys does each verification strategy catch if the broker is compromised?
answer: [pubcheck.caught, mean pubcheck latency]
include: verification-strategies.yaml

faults:
  - { type: compromise, broker: true, target: 2, victims: [1] }

sweep:
  keyVerification.verification.type: [none, broadcast, quorum, cached, digest, ledger]
  keyVerification.devices: [10, 200]
  repetitions: 3
