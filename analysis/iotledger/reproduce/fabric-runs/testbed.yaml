# What the first testbed adds to scenarios/fabric-validation.yaml (doc/fabric-validation.rst).
#
# A frame passed two links of 8 ms. The program that delayed it ran on the same two cores, and took at most 3.6 ms of a
# core for a write and 0.11 ms for a read. Only these bounds are known, so delayCost is about the middle of the range:
# the simulated program takes about half of each bound.
wan: { network.link.delay: 8ms, network.link.delayCost: 7500ns, network.mtu: 1500 }
# In these runs, the client had a lower priority than the nodes; how much lower is not known. Of the nice values 0, 3,
# 5, 7 and 10, the value 5 gives the stages that were measured in b-timeout-2s.
runs:
  b-*: { workload.niceness: 5 }
  d-count-100: { workload.niceness: 5 }
