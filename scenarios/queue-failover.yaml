# Sensors send their data through three brokers. Three readers share the partitions. A leader dies just when its
# successor lags behind: with acks 1 the records that it has acknowledged meanwhile are lost. events.csv tells the
# whole story.
name: queue-failover
question: What does a message queue lose when its nodes fail, and how long does it stall?
answer: [records-lost events, max latency, loss]
seed: 1

network: { link: { rate: 100Mbps, delay: 2ms } }

fabric: { version: 2.5, BatchTimeout: 500ms }

storage:
  queue: { brokers: 3, partitions: 3, replicas: 3, readers: 3, sessionTimeout: 10s }

platform:
  duration: 100s
  providers: { services: map }
  applications: { count: 4, service: map, interval: 2s, payload: 20KB, data: queue }

faults:                                                     # times count from when the chaincode can be called
  - { type: crash, node: reader2, at: 10s, until: 30s }     # the others take its partition, and give one back
  - { type: link-down, node: queue2, at: 40s, until: 45s }  # too short to be fenced: it stays in sync, but lags
  - { type: crash, node: queue1, at: 45s, until: 65s }      # queue2 is elected, and the others drop what it lacks
  - { type: link-down, node: queue3, at: 75s, until: 95s }  # it runs on, but the controller fences it

sweep:
  storage.queue.acks: [1, all]
