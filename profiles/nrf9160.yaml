# The application core of an nRF9160, for battery-powered sensors on NB-IoT or LTE-M. The link profiles nb-iot and
# lte-m have the energy of its modem. The core sleeps whenever it is idle and keeps its memory, so it does not boot.
#
# No times of cryptography were found for this chip, so they are those of an ESP32. Figures marked "estimated: true"
# are derived by the rule in their source, not published.
# [idle] devzone.nordicsemi.com, question 86991: a development kit draws about 4.5 uA in Zephyr's idle thread. Nordic
#        measures that kit at 3.7 V (Online Power Profiler, Guidelines). The asker's own board draws 25 uA.
# [busy] devzone.nordicsemi.com, question 103447: 2.7 mA at 3.3 V for a chip that stays out of its low-power state.
name: nrf9160
description: "nRF9160 without its modem; times of cryptography as esp32"
library: "as esp32"
date: 2026-12-28
operations: esp32
energy: # of the chip; a board's regulator and sensors come on top
  idle: { value: 17uW, source: "[idle]" }
  sleep: { value: 17uW, source: "[idle]" }
  busy: { value: 8.9mW, source: "[busy], taken as the power of a working core", estimated: true }
  cores: 1
measured:
  setup: an ESP32's times and forum reports of power
  estimated: true
  note: No times of cryptography were found for this chip. The link profiles nb-iot and lte-m cover its modem.
