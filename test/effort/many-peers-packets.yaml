# The same at packet level.
include: many-peers.yaml
network: { fidelity: packet }
sweep:
  fabric.organizations[0].peers: [8, 28]
  fabric.gossip.membership: [messages, load]
  r.txNumber: [10, 200]
