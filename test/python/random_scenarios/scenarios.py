# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Random scenarios by number."""

import random

from . import answers
from .authentication import AuthenticationDraw
from .consensus import ConsensusDraw
from .devices import DeviceDraw
from .draw import Draw
from .ledger import LedgerDraw
from .platform import PlatformDraw
from .sensors import SensorDraw
from .traffic import TrafficDraw
from .verification import VerificationDraw


def draw(number: int) -> Draw:
    """The scenario of a number: the same for the same number and schema."""
    source = random.Random(number)
    if number % 12 == 11:
        return ConsensusDraw(source)
    kinds = (LedgerDraw, VerificationDraw, PlatformDraw, TrafficDraw, DeviceDraw)
    kind = AuthenticationDraw if number % 8 == 7 else source.choices(kinds, (3, 5, 2, 2, 2))[0]
    made = SensorDraw(source) if number % 12 == 5 else kind(source)
    answers.ask(made)
    return made
