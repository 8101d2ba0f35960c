# The link of a LoRaWAN gateway to its server, over a 4G modem. The node is the gateway: LoRa itself, between
# sensors and gateway, carries no TCP and is not simulated. There are no figures of the modem's energy.
#
# Figures marked "estimated: true" are derived by the rule in their source, not published.
# [rates] Nordic Semiconductor, nRF93M1 Product Specification, feature matrix: peak rates of LTE Cat 1 bis.
# [ping]  J. Geerling, "Using 4G LTE wireless modems on a Raspberry Pi", 2022: ten pings through a Quectel EC25-A,
#         mean 48.1 ms, deviation 12.0 ms.
name: lorawan-backhaul
description: "A LoRaWAN gateway's backhaul over 4G"
link:
  rate: { value: 5Mbps, source: "[rates]: uplink" }
  downRate: { value: 10Mbps, source: "[rates]: downlink" }
  delay: { value: 24ms, source: "[ping]: half of the mean", estimated: true }
  jitter: { value: 8.5ms, source: "[ping]: the deviation / sqrt(2), for one of two ways", estimated: true }
  loss: { value: 0, source: "[ping]: none of ten" }
  duty: { value: 1, source: "as NB-IoT: licensed spectrum has no limit (RFC 8376, section 2.2.2)" }
measured:
  setup: ten pings and the peak rates of a 4G modem
  estimated: true
  note: LoRa itself is not simulated, and the profile has no energy figures.
