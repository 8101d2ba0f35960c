# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A mosquitto process that can be killed and started again without blocking other cases."""

from __future__ import annotations

import asyncio
import signal
import subprocess
from pathlib import Path

from iotledger._calibrate.mosquitto import MosquittoError


class RealBroker:
    """Runs the mosquitto.conf in a folder, which also gets the log and the database."""

    def __init__(self, program: str, folder: Path):
        self._program = program
        self._log = folder / "mosquitto.log"
        self._process: subprocess.Popen[bytes] | None = None
        self._cpu_wait = 0.0  # [s]

    async def start(self) -> None:
        """Return once the broker listens."""
        await self.end()
        with self._log.open("ab") as log:
            offset = log.tell()
            self._process = await asyncio.to_thread(
                subprocess.Popen,
                ["setpriv", "--pdeathsig", "KILL", self._program, "-c", "mosquitto.conf"],
                cwd=self._log.parent,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        while b" running" not in self._log.read_bytes()[offset:]:
            if self._process.poll() is not None:
                ending = " ".join(self._log.read_text(encoding="utf-8").splitlines()[-3:])
                raise MosquittoError(f"mosquitto does not start: {ending}")
            await asyncio.sleep(0.02)
        self.take_cpu_wait()

    async def end(self, how: signal.Signals = signal.SIGKILL) -> None:
        """Return once the broker has exited."""
        if self._process:
            self._process.send_signal(how)
            while self._process.poll() is None:
                await asyncio.sleep(0.02)
            self._process = None

    def take_cpu_wait(self) -> float:
        """Return the seconds that it has waited for a core since the last call, if Linux tells."""
        if not self._process:
            return 0.0
        try:
            statistics = Path(f"/proc/{self._process.pid}/schedstat").read_bytes()
        except OSError:
            return 0.0
        before = self._cpu_wait
        self._cpu_wait = int(statistics.split()[1]) / 1e9
        return self._cpu_wait - before
