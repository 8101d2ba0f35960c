# This is the life of a device on the IoT platform (figure 2 of its paper): it enrols, registers, serves and
# deregisters, and its certificate is revoked. The first lock leaves in order. The certificate of the second lock
# is revoked while it serves, and that of the third lock expires.
name: platform-life
question: What happens to requests to a device that leaves, or whose certificate is revoked or expires?
answer: [loss, cause of loss]
seed: 1

fabric: { BatchTimeout: 500ms }

platform:
  duration: 3min
  providers:
    - { services: front door, leavesAfter: 1min }
    - { services: back door }
    - { services: garage }
  applications:
    - { service: front door, interval: 10s, responseTimeout: 20s }
    - { service: back door, interval: 10s, responseTimeout: 20s }
    - { service: garage, interval: 10s, responseTimeout: 20s }

faults:                                # times count from when the chaincode can be called
  - { type: revoke, node: provider1, at: 90s }
  - { type: revoke, node: provider2, at: 90s }
  - { type: expire, node: provider3, at: 2min }
