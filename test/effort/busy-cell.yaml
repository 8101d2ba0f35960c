# Stations of one Wi-Fi cell that stay awake: the receptions dominate the CPU time.
wifi: { hall: { nodes: "publisher*", standard: 802.11n, radius: 30 } }
traffic: { duration: 30s, publishers: { count: 50, interval: 5s, payload: 200B } }
