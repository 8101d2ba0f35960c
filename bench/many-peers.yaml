# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only

# 600 transactions on a ledger with many peers. `bench ledger` changes their number and fabric.gossip.membership.
name: many-peers
network: { fidelity: message }
fabric:
  organizations: [{ name: Org1, peers: 50 }, { name: Org2, peers: 50 }]
workload:
  rounds:
    - { label: write, operation: CreateAsset, txNumber: 600, rateControl: { type: fixed-rate, opts: { tps: 30 } } }
