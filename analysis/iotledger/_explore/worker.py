# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A process that answers the requests of a search: `python3 -m iotledger._explore.worker`.

Its arguments are the descriptor of its connection, and a folder for the tables. It ends when its
standard input does, or when nothing has been asked for a while: a worker of a cluster is not told
that a search is over.
"""

from __future__ import annotations

import os
import shutil
import signal
import sys
import threading
from multiprocessing.connection import Connection
from pathlib import Path

from .simulator import Simulator

IDLE_SECONDS = 30.0


def _end(folder: Path) -> None:
    shutil.rmtree(folder, ignore_errors=True)
    os._exit(0)


def _end_with_input(lifeline: int, folder: Path) -> None:
    os.read(lifeline, 1)
    _end(folder)


def main() -> None:
    """Entry point."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    connection, folder = Connection(int(sys.argv[1])), Path(sys.argv[2])
    os.set_inheritable(connection.fileno(), False)
    lifeline = os.dup(0)
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    threading.Thread(target=_end_with_input, args=(lifeline, folder), daemon=True).start()
    simulator = Simulator(folder / "run")
    try:
        while connection.poll(IDLE_SECONDS):
            request = connection.recv()
            sys.path[:] = dict.fromkeys([*request.job.path, *sys.path])
            connection.send_bytes(simulator.answer(request))
    except (EOFError, ConnectionError):
        pass
    _end(folder)


if __name__ == "__main__":
    main()
