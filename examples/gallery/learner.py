# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Can a camera learn which size of picture to send, if it also uploads logs over its slow link?"""

from typing import Any

import matplotlib.pyplot as plt
import numpy as np

import iotledger as il

SIZES = [1, 3, 6]  # the actions: KB of a picture. The link carries less than 8 KB a second


class Camera:
    """A step is a second. The agent sees how many KB wait. A picture that arrives within its step
    earns its size.
    """

    run = 0

    async def upload(self, node: il.Node, size: int) -> None:
        self.waiting += size
        await node.publish("camera", size=f"{size}KB", qos=1)
        self.waiting -= size

    async def logs(self, node: il.Node) -> None:
        while True:
            await node.sleep(node.random.integers(1, 4))
            node.spawn(self.upload(node, node.random.integers(2, 7)))

    def reset(
        self, *, seed: int | None = None, options: dict[str, Any] | None = None
    ) -> tuple[int, dict[str, Any]]:
        self.waiting = 0
        self.run = 1 + (self.run if seed is None else seed)
        scenario = {
            "network": {"fidelity": "message", "link": {"rate": "64kbps"}},
            "devices": {"duration": "200s", "startSpread": "0s", "camera": {"program": self.logs}},
        }
        self.simulation = il.Simulation(scenario, run=self.run)
        self.simulation.run_until("100ms")  # the camera connects
        return self.waiting, {}

    def step(self, action: int) -> tuple[int, float, bool, bool, dict[str, Any]]:
        node = self.simulation.devices["camera1"]
        picture = node.spawn(self.upload(node, SIZES[action]))
        running = self.simulation.run_for("1s")
        reward = SIZES[action] if running and picture.done else 0
        return min(self.waiting, 8), reward, False, not running, {}


def episode(values: Any, seed: int, explore: float = 0) -> float:
    """The mean reward of acting by `values[state, action]`. While it explores, it learns them by
    Q-learning.
    """
    camera = Camera()
    random = np.random.default_rng(seed)
    rewards = []
    truncated = False
    state, _ = camera.reset(seed=seed)
    while not truncated:
        if random.random() < explore:
            action = int(random.integers(len(SIZES)))
        else:
            action = int(values[state].argmax())
        after, reward, _, truncated, _ = camera.step(action)
        if explore:
            target = reward + 0.5 * values[after].max()
            values[state, action] += 0.1 * (target - values[state, action])
        state = after
        rewards.append(reward)
    return sum(rewards) / len(rewards)


values = np.zeros((9, len(SIZES)))
scores = []
unseen = 100  # the seed of the run that judges the agent, which it does not learn from
for seed in range(12):
    scores.append(episode(values, unseen))
    episode(values, seed, explore=0.3)
scores.append(episode(values, unseen))
print(
    f"learner: {scores[-1]:.2f} KB/s in time; "
    f"it sends {SIZES[values[0].argmax()]} KB on a free link, "
    f"{SIZES[values[3].argmax()]} KB behind 3 KB, and {SIZES[values[6].argmax()]} KB behind 6 KB"
)

figure, axes = plt.subplots(figsize=(5, 2.8), layout="constrained")
axes.plot(scores, "ko-", label="learner")
for action, size in enumerate(SIZES):
    fixed = episode(np.eye(len(SIZES))[[action] * 9], unseen)
    print(f"always {size} KB: {fixed:.2f} KB/s in time")
    axes.axhline(fixed, color=f"C{action}", linestyle="--", label=f"always {size} KB")
axes.set(xlabel="episodes of learning", ylabel="pictures in time [KB/s]")
axes.legend(loc="upper left", bbox_to_anchor=(1, 1))
figure.savefig("learner.png")
