# Stations of one Wi-Fi cell that sleep: the beacons dominate the CPU time.
wifi: { hall: { nodes: "publisher*" } }
traffic: { duration: 2h, publishers: { count: 10, interval: 1h, sleep: true } }
