# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A Sphinx extension for pages that are written to be read in the repository.

Such pages link to files and to GitHub's anchors, and have no toctree. The extension turns their
links into those of the site, warns of broken ones, and takes the navigation from doc/README.rst.
"""

import posixpath
import re
import shutil
from pathlib import Path
from typing import Any, Optional
from urllib.parse import urlsplit

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx
from sphinx.util import logging

from iotledger._base.described import TABLES

CONTENTS = "doc/README"
HEADING_OR_ROW = re.compile(
    r"^(?P<heading>.+)\n[-~]{4,}$|^`[^<`]+<(?P<page>[^>]+)\.(?:rst|md)>`_", re.M
)

logger = logging.getLogger(__name__)


def read_chapters(contents: str) -> dict[str, list[str]]:
    """Return the pages that the tables of the contents list under each heading."""
    chapters: dict[str, list[str]] = {}
    heading = ""
    for found in HEADING_OR_ROW.finditer(contents):
        if found["heading"]:
            heading = found["heading"]
        else:
            chapters.setdefault(heading, []).append(posixpath.normpath(f"doc/{found['page']}"))
    return chapters


def add_navigation(app: Sphinx, page: str, source: list[str]) -> None:
    """Append a hidden toctree for each chapter to the first page."""
    if page != app.config.root_doc:
        return
    contents = Path(app.srcdir, f"{CONTENTS}.rst")
    app.env.note_dependency(str(contents))
    chapters = {"Overview": [CONTENTS, "scenarios/README"]}
    chapters.update(read_chapters(contents.read_text(encoding="utf-8")))
    for heading, pages in chapters.items():
        entries = "\n".join(pages)
        source[0] += f"\n```{{toctree}}\n:hidden:\n:caption: {heading}\n\n{entries}\n```\n"


def split_link(page: str, link: nodes.Element) -> Optional[tuple[str, str]]:
    """Return the file, relative to the repository, and the anchor of a link in a page.

    Return None for a link to the web, or one that docutils resolves.
    """
    address = urlsplit(link.get("refuri", ""))
    if address.scheme or not (address.path or address.fragment):
        return None
    name = address.path or f"{posixpath.basename(page)}.rst"
    return posixpath.normpath(posixpath.join(posixpath.dirname(page), name)), address.fragment


def mark_links(app: Sphinx, tree: nodes.document) -> None:
    """Turn links to other files than pages into downloads, and mark those to pages."""
    for link in list(tree.findall(nodes.reference)):
        target = split_link(app.env.docname, link)
        if target is None:
            continue
        path, anchor = target
        page = app.env.path2doc(path)
        if page in app.env.found_docs:
            link["page"] = page
            link["anchor"] = anchor
        else:
            download = addnodes.download_reference("", "", *link.children, reftarget=f"/{path}")
            link.replace_self(download)


def make_github_anchor(heading: str) -> str:
    """Return the anchor that GitHub gives a heading."""
    return re.sub(r"[^\w -]", "", heading).replace(" ", "-").lower()


def note_anchors(app: Sphinx, tree: nodes.document) -> None:
    """Store the identifier of each section of a page under its anchor on GitHub."""
    anchors: dict[str, str] = {}
    for section in tree.findall(nodes.section):
        anchors.setdefault(make_github_anchor(section[0].astext()), section["ids"][0])
    app.env.metadata[app.env.docname]["anchors"] = anchors


def resolve_links(app: Sphinx, tree: nodes.document, page: str) -> None:
    """Give each link to a page its address in the site."""
    for link in tree.findall(nodes.reference):
        if "page" not in link:
            continue
        link["refuri"] = app.builder.get_relative_uri(page, link["page"])
        link["internal"] = True
        anchors = app.env.metadata[link["page"]]["anchors"]
        if link["anchor"] in anchors:
            link["refuri"] += f"#{anchors[link['anchor']]}"
        elif link["anchor"]:
            logger.warning("%s has no heading #%s", link["page"], link["anchor"], location=link)


def mark_examples(
    app: Sphinx, kind: str, name: str, member: Any, options: Any, lines: list[str]
) -> None:
    """Make a literal block of each indented example that follows a paragraph of a docstring."""
    marked: list[str] = []
    is_in_example = False
    for line in lines:
        if line.startswith("    ") and marked[-1:] == [""] and not is_in_example:
            marked += [".. code-block:: python", ""]
        if line:
            is_in_example = line.startswith("    ")
        marked.append(line)
    lines[:] = marked


def link_columns(
    app: Sphinx, kind: str, name: str, member: Any, options: Any, lines: list[str]
) -> None:
    """Replace the columns in the docstring of a result table with a link to their page."""
    table = name.removeprefix("iotledger.Result.")
    if kind == "property" and table in TABLES:
        link = f"`{table}.csv <../tables.rst#{table}csv>`__"
        lines[lines.index("") :] = ["", f"See the columns of {link}.", ""]


def write_index(app: Sphinx, error: Optional[Exception]) -> None:
    """Copy the first page to index.html, where browsers and web servers look for it."""
    if error is None:
        shutil.copy(Path(app.outdir, f"{app.config.root_doc}.html"), Path(app.outdir, "index.html"))


def setup(app: Sphinx) -> dict[str, bool]:
    """Register the extension with Sphinx."""
    app.connect("source-read", add_navigation)
    app.connect("doctree-read", mark_links, priority=400)  # before Sphinx collects the downloads
    app.connect("doctree-read", note_anchors)
    app.connect("doctree-resolved", resolve_links)
    app.connect("autodoc-process-docstring", mark_examples, priority=400)  # before Napoleon
    app.connect("autodoc-process-docstring", link_columns, priority=400)
    app.connect("build-finished", write_index)
    return {"parallel_read_safe": True}
