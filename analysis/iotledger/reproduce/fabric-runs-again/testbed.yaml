# What the second testbed adds to scenarios/fabric-validation.yaml (doc/fabric-validation.rst).
#
# A frame passed two links of 8 ms, each with VDE's switch and wirefilter on the same two cores. These took 31 us for a
# frame on a link (cpu_delay over twice the frames in summary.csv), which is 26 us on a core of speed 1.
wan: { network.link.delay: 8ms, network.link.delayCost: 26us, network.mtu: 1500 }
