# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Sphinx's settings for `./iot-ledger docs`.

The source folder is the repository's root, so each page has the same path in the site.
"""

import sys
from pathlib import Path

SITE = Path(__file__).resolve().parent
sys.path[:0] = [str(SITE), str(SITE.parents[1] / "analysis")]

project = "iot-ledger"
project_copyright = "2026 The iot-ledger authors"
extensions = [
    "myst_parser",
    "sphinx.ext.autodoc",
    "sphinx.ext.napoleon",
    "reference_rows",
    "repository_pages",
]

root_doc = "README"
include_patterns = [
    "README.md",
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "scenarios",
    "scenarios/README.md",
    "doc",
    "doc/**",
]
myst_all_links_external = True  # repository_pages resolves them, with GitHub's anchors
highlight_language = "text"
default_role = "literal"  # docstrings quote code with single backticks
smartquotes = False  # they would turn the two hyphens of a flag into a dash

autodoc_member_order = "bysource"
add_module_names = False

html_theme = "sphinx_rtd_theme"
html_title = "iot-ledger"
html_static_path = ["static"]
html_css_files = ["manual.css"]
html_copy_source = False
