# The quotas that AWS IoT Core documents for each connection. Its quotas for a whole account are not included.
#
# Figures marked "estimated: true" are not published.
# [limits] AWS IoT Developer Guide, "AWS IoT Limits", table "Message Broker Limits". The current table is at
#          docs.aws.amazon.com/general/latest/gr/iot-core.html. It does not say whether the two directions of a
#          connection share one allowance. Here each has its own.
# [protocol] The same page, table "Protocol Limits".
# [sessions] AWS IoT Developer Guide, "MQTT", "Message traffic after reconnection to a persistent session".
# A published measurement shows larger bursts than the quotas promise; see doc/rate-limits.rst.
name: aws-iot-core
description: "AWS IoT Core: the documented quotas of a connection"
rateLimit:
  publishes: { value: 100, source: "[limits]: Publish requests per second per connection, inbound" }
  deliveries: { value: 100, source: "[limits]: Publish requests per second per connection, outbound" }
  storedMessages: { value: 10, source: "[sessions]: stored messages are sent along with the current traffic" }
  action: { value: drop, source: "[limits]: publish requests above the limit are discarded" }
  bytesIn: { value: 512KB, source: "[limits]: Throughput per second per connection, 512 KiB; more is delayed" }
  bytesOut: { value: 512KB, source: "[limits]: the same limit, which applies to data received or sent" }
  connects: { value: 1, source: "[limits]: Connect requests per second per client ID" }
  burst: { value: 1s, source: "[limits] gives each quota per second", estimated: true }
  inFlight: { value: 100, source: "[limits]: Maximum inbound and outbound unacknowledged QoS 1 publish requests" }
  sessionExpiry: { value: 1h, source: "[limits]: Persistent Session expiry period; AWS can raise it" }
  minKeepAlive: { value: 30s, source: "[protocol]: Connection inactivity (keep-alive interval)" }
  maxKeepAlive: { value: 1200s, source: "[protocol]: the same limit; it also replaces no keep-alive" }
  maxPayload: { value: 128KB, source: "[protocol]: Message size" }
  maxQos: { value: 1, source: "AWS IoT Developer Guide, MQTT: no publishing or subscribing with QoS 2" }
measured:
  setup: the quotas that AWS documents
  estimated: true
  note: In one published test, the real service tolerated larger bursts.
  source: doc/rate-limits.rst
  error: { of: deliveries in a burst, values: 5, ratios: [0.28, 1] }
