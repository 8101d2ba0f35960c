# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Writes a user's text for LaTeX, so that pdflatex sets it without further packages."""

from __future__ import annotations

import re
import unicodedata

WORDS = {"\\": r"\textbackslash{}", "~": r"\textasciitilde{}", "^": r"\textasciicircum{}"}
WORDS |= {"<": r"\textless{}", ">": r"\textgreater{}", "|": r"\textbar{}"}
WORDS |= {sign: f"\\{sign}" for sign in "&%$#_{}"}

# The letters and signs of papers' notation, with their commands in LaTeX's math mode.
GREEK = (
    "alpha beta gamma delta varepsilon zeta eta theta iota kappa lambda mu nu xi pi rho varsigma "
    "sigma tau upsilon varphi chi psi omega epsilon vartheta phi varpi varrho "
    "Gamma Delta Theta Lambda Xi Pi Sigma Upsilon Phi Psi Omega"
)
SIGNS = (
    "times cdot cdot oplus otimes odot circ ast parallel Vert approx leq geq neq in "
    "rightarrow leftarrow leftrightarrow ell"
)
MATH = {
    letter: f"\\{name}"
    for letter, name in zip(
        "αβγδεζηθικλμνξπρςστυφχψωϵϑϕϖϱΓΔΘΛΞΠΣΥΦΨΩ×·⋅⊕⊗⊙∘∗∥‖≈≤≥≠∈→←↔ℓ",
        f"{GREEK} {SIGNS}".split(),
        strict=True,
    )
}
# LaTeX has no command for a Greek letter that looks like a Latin one.
MATH |= dict(zip("οΑΒΕΖΗΙΚΜΝΟΡΤΧ−′", "oABEZHIKMNOPTX-'", strict=True))
SCRIPTS = {"<sub>": "_", "<super>": "^"}  # by the tag of a character's decomposition in Unicode

# What pdflatex sets as it is: ASCII, and the letters of Latin-1 that its default fonts have.
UNKNOWN = re.compile("[^\n -~À-ÏÑ-ÖØ-Ýß-ïñ-öø-ýÿµ]")


def escape(text: str) -> str:
    """Return a text in which LaTeX finds no command of the user's."""
    escaped = "".join(map(_escape_character, text))
    return re.sub(r"^\[", "{[}", escaped)  # a row of a table cannot begin with a bracket


def _escape_character(character: str) -> str:
    if character in MATH:
        return f"${MATH[character]}$"
    script = SCRIPTS.get(unicodedata.decomposition(character).partition(" ")[0])
    plain = unicodedata.normalize("NFKC", character)
    if script and (plain in MATH or re.fullmatch(r"[A-Za-z0-9+=()]+", plain)):
        return f"${{}}{script}{{{MATH.get(plain, plain)}}}$"
    return WORDS.get(character, character)


def note_engine(source: str) -> str:
    """Return LaTeX source, after a comment if pdflatex may stop at one of its characters."""
    unknown = sorted(set(UNKNOWN.findall(source)))
    if not unknown:
        return source
    codes = ", ".join(f"U+{ord(character):04X}" for character in unknown)
    return f"% If pdflatex stops at {codes}, use lualatex or xelatex with a font for it.\n{source}"
