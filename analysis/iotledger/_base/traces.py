# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""What a run writes beside its rows, which stay the same: recordings, animations, messages,
blocks."""

from __future__ import annotations

from dataclasses import asdict, dataclass, replace
from typing import Any, Iterable, Mapping



@dataclass(frozen=True)
class Traces:
    """The traces of a run, by the names of `_core.run`'s arguments."""

    pcap: tuple[str, ...] = ()  # globs of the nodes whose links are recorded
    netanim: bool = False
    messages: bool = False
    export_blocks: bool = False

    @classmethod
    def chosen(cls, scenario: Any, pcap: bool | str | Iterable[str], netanim: bool, messages: bool,
               export_blocks: bool = False) -> Traces:
        """As users say it: pcap of all nodes, of none, or of those given. @throws ScenarioError"""
        from .. import _core

        if isinstance(pcap, bool):
            return cls(("*",) if pcap else (), netanim, messages, export_blocks)
        globs = (pcap,) if isinstance(pcap, str) else tuple(pcap)
        _core.check_nodes(list(globs), "pcap", scenario)
        return cls(globs, netanim, messages, export_blocks)

    def check(self, scenario: Any) -> None:
        """Whether a scenario has what is to be written. @throws ValueError"""
        if self.messages and not scenario.has("keyVerification"):
            raise ValueError("--messages: expected a scenario with 'keyVerification'")
        if self.export_blocks and not scenario.has("fabric"):
            raise ValueError("--export-blocks: expected a scenario with 'fabric'")
        if self.pcap or self.netanim:
            transport = scenario.outline.transport
            if transport.has_message_level and (self.netanim or not transport.has_packet_level):
                raise ValueError("--pcap, --netanim: expected network.fidelity packet: there are no packets to record "
                                 "at message level")

    def of_run(self, run: int) -> Traces:
        """Those of one repetition: blocks are exported of the first alone."""
        return self if run == 1 else replace(self, export_blocks=False)

    def include(self, name: str) -> bool:
        """Whether a file of a run is asked for; its tables are at any rate."""
        chosen = {"pcap": bool(self.pcap), "netanim.xml": self.netanim,
                  "blocks": self.export_blocks}
        return chosen.get(name.partition("/")[0], True)

    def arguments(self) -> dict[str, Any]:
        """As `_core.run` and JSON have it."""
        return {**asdict(self), "pcap": list(self.pcap)}

    def are_among(self, made: Mapping[str, Any]) -> bool:
        """Whether a run that made traces, as `arguments` has them, has these; more do no harm."""
        return ((not self.pcap or list(self.pcap) == made.get("pcap"))
                and (not self.netanim or bool(made.get("netanim")))
                and (not self.messages or bool(made.get("messages")))
                and (not self.export_blocks or bool(made.get("export_blocks"))))
