# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes doc/quantities.rst from the declarations in analysis/iotledger/_base/definitions.py.

PYTHONPATH=analysis /usr/bin/python3 doc/scripts/quantities.py
"""

import re
from pathlib import Path
from typing import Iterable, Sequence

from iotledger._base import definitions
from iotledger._base.definition import Definition
from iotledger._writing.quantities import WORDS, sentence

PAGE = Path(__file__).parents[1] / "quantities.rst"
OPENING = """\
Quantities
==========

This page defines each quantity that ``answer``, a `condition <limits.rst#conditions>`__ or
``summary.csv`` can name. The same words give the same number in ``run``, ``find``, ``compare``,
``sensitivity`` and the plots. You can check a figure with pandas:

.. code-block:: python

   rows = result.telemetry.query("outcome == 'ok'")
   print(rows["latency_s"].quantile(0.95))  # p95 latency

``iot-ledger explain NAME`` prints one definition.

.. This page is written by doc/scripts/quantities.py.
"""
OF_WORDS = """\
Latency, loss, success and throughput apply to each kind of traffic (*flow*) separately: MQTT
telemetry, each `workload round <workload.rst#rounds>`_, each group of `programmed devices
<own-parts.rst#device-programs>`_, service requests, video streams, and each type of key
verification operation except registration and subscription. To select one flow, role or host,
name it: ``p95 create latency``, ``broker cpu``. For programmed devices, latency ends at the
subscriber. Without subscribers, or in ``GROUP.publish latency``, it ends at the broker's
acknowledgement.
"""
OF_WARM_UP = """\
The *warm-up* begins with a flow's first operation. It lasts a fifth of the time until the last one
starts, but at most a fifth of the section's duration; or ``results.warmUp`` if you set that key.
Key verification in rounds has none, and a recording of arrivals has none by default.

Utilization is averaged from the end of the warm-up until the last start, or until the last success
for key verification in rounds and for operations that all start at once. With several flows, the
highest mean applies. A sample of ``load.csv`` that lies partly in that time counts in proportion.

Battery life excludes the warm-up too. Latency, loss and throughput include it, unless you write
``steady``. These words select another definition, as in ``steady p95 latency``:
"""
OF_STATISTICS = """\
``summary.csv`` has a row for each sweep point and quantity. A full name such as ``broker.cpu``
always means its row. The end of a name, such as ``heard``, means all rows that end with it. A
statistic can precede either.

* ``mean``, ``stddev`` (of the sample), ``min``, ``max`` and the percentiles pool the values of
  all repetitions. Percentiles are interpolated linearly, as in pandas.
* ``ci95`` is half the width of the mean's 95 % confidence interval, by Student's t and the
  jackknife over the repetitions. It needs two repetitions.
* The interval that an answer gives for a percentile is the wider of two: that of the runs'
  percentiles by Student's t, and the distribution-free one from the ranks of all values. With too
  few values for the second (about 100 for ``p95``), there is none.
* A count is 0 if nothing of its kind happened, even if the summary then omits its row.
* A wait that had not ended when the run did is infinite (``inf``). Answers print ``never ended``.
"""


def _table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    lines = [".. list-table::", "   :header-rows: 1", ""]
    for first, *others in (head, *rows):
        lines.append(f"   * - {first}")
        lines += [f"     - {cell}".rstrip() for cell in others]
    return "\n".join(lines) + "\n"


def _escape(text: str) -> str:
    return re.sub(r"([*|`]|_\b)", r"\\\1", text)


def _cells(definition: Definition) -> list[str]:
    meaning = sentence(definition.meaning)
    if definition.label:
        meaning += f' Answers call it "{definition.label}".'
    unit = "" if definition.declared_unit == "1" else definition.declared_unit
    return [f"``{definition.name}``", unit.replace("%", "share"), _escape(meaning)]


def _heading(title: str, rule: str = "-") -> str:
    return f"{title}\n{rule * len(title)}\n"


def page() -> str:
    """Return the text of the page."""
    head = ["name", "unit", "definition"]
    variants = [
        [f"``{word}``", f"{_escape(meaning)}."] for word, meaning in definitions.VARIANTS.items()
    ]
    parts = [
        OPENING,
        _heading("General quantities"),
        _table(head, map(_cells, WORDS.values())),
        "The last three name something, so a condition cannot use them.\n",
        OF_WORDS,
        _heading("Warm-up and failures"),
        OF_WARM_UP,
        _table(["word", "definition"], variants),
        _heading("Rows of the summary"),
        OF_STATISTICS,
    ]
    for family in definitions.FAMILIES:
        parts += [
            _heading(family.title, "~"),
            f"{_escape(family.context)}\n",
            _table(head, map(_cells, family.definitions)),
        ]
    return "\n".join(parts)


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
