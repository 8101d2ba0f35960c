# The scripts of mosquitto 2.0.11 that the simulated broker does not pass, as it follows the standard. Sections are those of
# MQTT 5.0. `output` is a regular expression for what a script prints at that very difference.
- reason: >
    After a malformed packet or a protocol error, the server should send DISCONNECT with a reason code before it closes
    (4.13.1). The scripts expect nothing.
  output: "Received \\(not decoded, len=1\\): b'\\\\xe0'|malformed: .*\\n(.*\\n)*proto_ver=5"
  tests: [01-connect-connack-2163, 01-connect-duplicate, 02-subpub-qos1-bad-pubcomp, 02-subpub-qos1-bad-pubrec,
          02-subpub-qos2-bad-puback-1, 02-subpub-qos2-bad-puback-2, 02-subpub-qos2-bad-pubcomp]
- reason: A topic may have any number of levels (4.7.3). mosquitto takes 200.
  output: "Received incorrect (suback|puback)"
  tests: [02-subpub-qos0-long-topic, 02-subscribe-long-topic, 03-publish-long-topic]
- reason: Until PUBREL, each PUBLISH with the same identifier must get PUBREC [MQTT-4.3.3-10]. mosquitto closes at the third.
  output: "Received incorrect disconnect1"
  tests: [03-publish-qos2-dup]
- reason: >
    A will is published when its session ends, even before its delay (3.1.3.2.2). Without a Session Expiry Interval, the
    session ends with the connection (3.1.2.11.2).
  output: "Received incorrect pingresp|mqtt.users\\n\\s*$"
  tests: [07-will-delay, 07-will-delay-reconnect]
- reason: A connection that is taken over ends without DISCONNECT, so its will must be published [MQTT-3.1.2-8].
  output: "Received incorrect publish 2"
  tests: [07-will-takeover]
- reason: The Maximum Packet Size counts the whole packet (3.1.2.11.4). mosquitto leaves out its fixed header.
  output: "receive_unordered"
  tests: [12-prop-maximum-packet-size-publish-qos1, 12-prop-maximum-packet-size-publish-qos2]
- reason: A Maximum QoS of 3 is a Protocol Error, 0x82 (3.8.3.1). The script expects 0x81.
  output: "Received incorrect qos > 2"
  tests: [13-malformed-subscribe-v5]
