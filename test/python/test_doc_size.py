# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The manual stays short enough to read."""

from pathlib import Path

PAGES = sorted((Path(__file__).resolve().parents[2] / "doc").rglob("*.rst"))
GENERATED = {"attributes.rst", "parameters.rst", "quantities.rst", "tables.rst"}


def test_the_manual_has_at_most_50_pages() -> None:
    assert len(GENERATED) < len(PAGES) <= 50


def test_the_manual_has_at_most_65000_handwritten_words() -> None:
    """Words are counted as by `wc -w`, so examples and tables count too."""
    texts = [page.read_text(encoding="utf-8") for page in PAGES if page.name not in GENERATED]
    words = sum(len(text.split()) for text in texts)

    assert words <= 65_000
