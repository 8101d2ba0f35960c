# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""A Sphinx extension: the search and the index lead to the row that defines a key or a quantity."""

from docutils import nodes
from sphinx import addnodes
from sphinx.application import Sphinx

PAGES = ("doc/parameters", "doc/quantities")


def index_rows(app: Sphinx, tree: nodes.document) -> None:
    """Give each table row that begins with a name an anchor and an index entry."""
    if app.env.docname not in PAGES:
        return
    anchors = {anchor for element in tree.findall(nodes.Element) for anchor in element["ids"]}
    for row in list(tree.findall(nodes.row)):
        name = row[0].next_node(nodes.literal)
        if name is None or name.astext() != row[0].astext():
            continue
        anchor = "row-" + nodes.make_id(name.astext())
        if anchor not in anchors:
            anchors.add(anchor)
            name["ids"].append(anchor)
            row[0].append(addnodes.index(entries=[("single", name.astext(), anchor, "", None)]))


def setup(app: Sphinx) -> dict[str, bool]:
    """Entry point of the extension."""
    app.connect("doctree-read", index_rows, priority=400)  # before Sphinx collects the entries
    return {"parallel_read_safe": True}
