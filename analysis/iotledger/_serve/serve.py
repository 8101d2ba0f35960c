# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""`serve`: one run in real time, with ports for real programs.

Its results are those of a sweep of one run.
"""

from __future__ import annotations

import contextlib
import errno
import itertools
import json
import shutil
import signal
import socket
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable, Iterator, Mapping, Sequence

from .. import _core
from .._base.interrupts import SIGNALS
from .._base.points import file_name
from .._base.text import clipped, human
from .._base.traces import Traces
from .._parts.script_objects import Objects
from .._results import merge
from .._runs import sweeps
from .._runs.session import Session
from .._store import deletions, folders, manifest
from .._store.inputs import RECORDING, add_modules
from . import serve_files
from .serve_address import ALLOW, LOOPBACK, Address
from .serve_sockets import Kind, Sockets
from .serving import Limits, Serving

USUAL_PORTS = {"mqtt": 1883, "mqtts": 8883, "fabric": 7051}  # IANA; Fabric's core.yaml
# fabric-samples/test-network: the port of an organization's first server of each kind, by its
# domain.
TEST_NETWORK = {
    "fabric": {"org1.example.com": 7051, "org2.example.com": 9051, "org3.example.com": 11051},
    "orderer": {"example.com": 7050},
    "ca": {"org1.example.com": 7054, "org2.example.com": 8054, "org3.example.com": 11054},
}
# Events that are shown as they happen.
SHOWN = (
    "crash",
    "restart",
    "link-down",
    "link-down-ended",
    "malformed",
    "refused",
    "lag-exceeded",
    "memory-limit",
    "connection-limit",
    "partition",
    "partition-ended",
    "freeze",
    "freeze-ended",
    "degrade",
    "degrade-ended",
    "guest-invalid",
    "complaint",
    "stop",
    "stopped",
    "denied",
    "rate-limited",
)
MOST_SHOWN = 100


@dataclass(frozen=True)
class Wishes:
    """What the command line says beside the scenario."""

    mqtt: Sequence[Address] = ()
    fabric: Sequence[Address] = ()
    broker: Address | None = None
    speed: float = 1.0
    allows_remote: bool = False
    orderer: Sequence[Address] = ()
    ca: Sequence[Address] = ()
    is_test_network: bool = False

    @property
    def addresses(self) -> dict[str, Sequence[Address]]:
        """Where to listen, by protocol, in the order of a run's ports."""
        return {"mqtt": self.mqtt, "fabric": self.fabric, "orderer": self.orderer, "ca": self.ca}

    @property
    def wants_fabric(self) -> bool:
        """Whether an option asks for ports to a ledger."""
        return bool(self.fabric or self.orderer or self.ca or self.is_test_network)

    def check(self) -> None:
        """Refuses what is not on loopback, before any socket is made. @throws ValueError"""
        options = dict(self.addresses)
        if self.broker:
            options["broker"] = [self.broker]
        for name, addresses in options.items():
            for address in addresses:
                if not address.is_loopback and not self.allows_remote:
                    raise ValueError(
                        f"--{name}: expected an address on loopback such as {LOOPBACK}, "
                        f"or {ALLOW}, got '{address}'"
                    )

    def section(self) -> str:
        """The section `serve` as YAML, where the scenario does not say otherwise."""
        section: dict[str, Any] = {}
        if self.mqtt:
            section["mqtt"] = [{"node": f"guest{number + 1}"} for number in range(len(self.mqtt))]
        if self.wants_fabric:
            section["fabric"] = [{"node": "guest1"}]
        if self.broker:
            section["realBroker"] = True
        return json.dumps({"serve": section})


def choose_point(scenario: _core.Scenario, wishes: Wishes) -> _core.Scenario:
    """The scenario that is served: its sweep's first point, with ports to all that it has if none
    are named.

    @throws ValueError
    """
    first = {axis.key: axis.values[0] for axis in scenario.axes}
    if first:
        values = ", ".join(f"{key} {value}" for key, value in first.items())
        print(
            f"warning: serving the first point of the sweep, {values}; choose another with --set",
            file=sys.stderr,
        )
    point = scenario.at_point(first)
    outline = point.outline
    has_ports = {"mqtt": outline.serve.has_mqtt_ports, "fabric": outline.serve.has_fabric_ports}
    if wishes.broker:
        point.set("serve.realBroker", "true", "--broker")
        point.require_passwords()
    elif outline.serve.has_real_broker:
        raise ValueError("--broker: expected HOST:PORT, as the scenario has serve.realBroker")
    for protocol, is_there in (
        ("mqtt", point.has("mqtt") or not point.has("fabric")),
        ("fabric", point.has("fabric")),
    ):
        is_usual = is_there and not (any(has_ports.values()) or wishes.broker)
        is_wanted = (wishes.mqtt if protocol == "mqtt" else wishes.wants_fabric) or is_usual
        if is_wanted and not has_ports[protocol]:
            point.set(f"serve.{protocol}", "[{node: guest1}]", f"--{protocol}")
    if wishes.is_test_network:
        point.set("network.transport", "tls", "--test-network")
        # Its configtx.yaml has the application capability V2_5. BFT has a later default of its own.
        is_bft = outline.ledger is not None and outline.ledger.consensus == "BFT"
        if "fabric.version" not in point.written and not is_bft:
            point.set("fabric.version", "2.5", "--test-network")
    return point


def choose_folder(name: str) -> Path:
    """Return results/NAME-served, numbered if it exists: a recording cannot be made again."""
    stem = Path("results") / file_name(f"{name}-served")[:240]
    numbered = (Path(f"{stem}-{number}") for number in itertools.count(2))
    return next(folder for folder in itertools.chain([stem], numbered) if not folder.exists())


def serve(
    point: _core.Scenario,
    wishes: Wishes,
    out: Path,
    replace: bool,
    traces: Traces,
    answer: Callable[..., None],
) -> Mapping[str, Any]:
    """Serves a scenario without a sweep until it ends or a signal comes, and writes the results.

    @param answer as `sweeps.execute` has it
    @return the run's manifest
    @throws ValueError if a wish cannot be met; what `sweeps.execute` and a `Session` raise
    """
    traces.check(point)
    with contextlib.ExitStack() as stack:
        listeners: dict[str, list[socket.socket]] = {}
        for protocol, addresses in wishes.addresses.items():
            listeners[protocol] = [
                stack.enter_context(_listen(f"--{protocol}", address)) for address in addresses
            ]
        _check_broker(wishes.broker)
        is_new = not out.exists()
        stack.enter_context(sweeps.locked(out))
        plan = _begin(point, out, replace, traces)
        task = plan.tasks[0]
        began = manifest.clocks()
        _core.load_component("python")
        session = Session(point, task.run, Path(task.folder), traces.arguments(), Objects({}))
        stack.callback(session.close)
        try:
            session.start()
            ports = session.run.serve()
            if not session.advance():  # until the ports may open
                session.finish()  # it may tell why
                raise ValueError("timeLimit: expected a time after serve.warmUp")
            opened = _open_ports(ports.describe(), listeners, wishes, stack)
        except BaseException:
            if is_new:
                shutil.rmtree(out)  # nothing has come in yet
            raise
        open_ports = [port for port, _ in opened]
        listening = [listener for _, listener in opened]
        serve_files.write(
            out / serve_files.FOLDER, open_ports, ports.credentials(), wishes.is_test_network
        )
        sockets = Sockets(ports, listening, wishes.broker, int(point.get("serve.maxConnections")))
        with contextlib.closing(sockets):
            limits = Limits(
                lag=_core.seconds(point.get("serve.maxLag")) or 0.0,
                memory=_core.size(point.get("serve.maxMemory")) or 0,
            )
            serving = Serving(session.run, ports, sockets, wishes.speed, limits, out)
            if any(port["protocol"] == "fabric" for port in open_ports):
                # Discovery names the port numbers, also in a replay.
                numbers = [b"%d" % listener.getsockname()[1] for listener in listening]
                sockets.feed(Kind.PORTS, 0, b" ".join(numbers))
            status = Status(session.run, serving, sockets)
            with _stopped_by_signals(serving), contextlib.closing(status):
                _announce(open_ports, wishes.broker, out)
                _warn_of_open_broker(point)
                session.drive(lambda: serving.go(status.show))
        facts = manifest.of_run(
            plan.points[0].yaml,
            task.run,
            session.finish(),
            began,
            task.digest,
            traces.arguments(),
            task.warnings,
            task.written,
            dict(task.origins),
            Path(task.scenario).parent,
            components=task.components,
        )
        facts |= {"lagSeconds": serving.lag.facts(), "speed": wishes.speed}
        manifest.write(task.folder, facts, manifest.files_in(task.folder))
        add_modules(Path(task.folder), plan.inputs.roots(out))
        merge.publish(out, plan.points, 1, plan.scenario_yaml, answer)
    print(f"lag:     {serving.lag}")
    return facts


def _listen(flag: str, address: Address) -> socket.socket:
    try:
        return address.listen()
    except OSError as error:
        reason = str(error.strerror or error).partition(" (while")[0]
        raise ValueError(
            f"{flag}: expected a port that can be opened, got '{address}' ({reason})"
        ) from None


def _check_broker(broker: Address | None) -> None:
    try:
        if broker:
            socket.create_connection(broker, timeout=5).close()
    except (OSError, UnicodeError) as error:
        raise ValueError(
            f"--broker: expected a broker that accepts connections, got '{broker}' "
            f"({getattr(error, 'strerror', None) or error})"
        ) from None


def _begin(point: _core.Scenario, out: Path, replace: bool, traces: Traces) -> sweeps.Plan:
    """Set up a folder as an unfinished sweep whose scenario names a recording in that folder."""
    recording = out / RECORDING
    if not replace and (
        recording.exists() or (out / manifest.NAME).exists() or any(out.glob(folders.POINTS))
    ):
        raise folders.OtherResults(errno.EEXIST, "already contains results", str(out))
    deletions.announce(out, [deletions.Loss(deletions.Reason.SERVED)] * deletions.count_all(out))
    deletions.announce(out, deletions.find_trials(deletions.list_runs(out)))
    folders.remove_trials(out)
    is_new = not recording.exists()
    recording.touch()
    try:
        if not is_new:
            recording.write_bytes(b"")
        point.set(
            "serve.recording", json.dumps(str(recording.absolute()), ensure_ascii=False), "--out"
        )
        plan = sweeps.make_plan(point, out, traces=traces)
        folders.remove_points(out, {})
        sweeps.begin(plan, replace)
    except BaseException:
        if is_new:
            recording.unlink()
        raise
    Path(plan.tasks[0].folder).mkdir(exist_ok=True)
    return plan


def _open_ports(
    described: Sequence[Mapping[str, str]],
    named: Mapping[str, Sequence[socket.socket]],
    wishes: Wishes,
    stack: contextlib.ExitStack,
) -> list[tuple[serve_files.Port, socket.socket]]:
    """Gives each port of the scenario a listener: the next that the command line names, or else one
    of our choice.

    That is the test network's port if it is asked for, the usual one for the first broker and the
    first peer if the command line names no port for them at all, and otherwise a free one.
    """
    opened: list[tuple[serve_files.Port, socket.socket]] = []
    for protocol, listeners in named.items():
        ports = [port for port in described if port["protocol"] == protocol]
        if len(listeners) > len(ports):
            names = {"orderer": "the orderers", "ca": "the organizations"}
            servers = names.get(protocol, f"serve.{protocol}")
            raise ValueError(
                f"--{protocol}: expected no more ports than the {len(ports)} of {servers}, "
                f"got {len(listeners)}"
            )
        # The others share the host of the first. Other machines reach only the protocols that the
        # user opens to them.
        local = [
            listener
            for listener in named["fabric"]
            if protocol != "mqtt" and _address_of(listener).is_loopback
        ]
        model = listeners or local
        fixed = dict(TEST_NETWORK.get(protocol, {})) if wishes.is_test_network else {}
        for number, (port, listener) in enumerate(itertools.zip_longest(ports, listeners)):
            chosen = fixed.pop(port.get("domain", ""), 0)
            if not listener:
                flag = "--test-network" if chosen else f"--{protocol}"
                if number == 0 and not (chosen or wishes.mqtt or wishes.fabric):
                    chosen = _usual_port(protocol, has_tls=port["tls"] == "true")
                address = Address(model[0].getsockname()[0] if model else LOOPBACK, chosen)
                listener = stack.enter_context(_listen(flag, address))
            opened.append(({**port, "address": str(_address_of(listener))}, listener))
    return opened


def _address_of(listener: socket.socket) -> Address:
    return Address(*listener.getsockname()[:2])


def _usual_port(protocol: str, has_tls: bool) -> int:
    """Return the well-known port of a protocol, or 0 if it has none."""
    plain = USUAL_PORTS.get(protocol, 0)
    return USUAL_PORTS.get(f"{protocol}s", plain) if has_tls else plain


def _announce(ports: Sequence[serve_files.Port], broker: Address | None, out: Path) -> None:
    """Prints the line that scripts wait for."""
    parts = [f"simulated clients to the broker at {broker}"] if broker else []
    for protocol, group in itertools.groupby(ports, lambda port: port["protocol"]):
        first, *others = group
        tls = " with TLS" if first["tls"] == "true" else ""
        more = f", and {len(others)} more" if others else ""
        parts.append(
            f"{protocol} at {first['address']}{tls} ({first['node']} to {first['server']}{more})"
        )
    print(f"serving {', '.join(parts)}", flush=True)
    files = f"ports, certificates and profiles: {out / serve_files.FOLDER}/\n" if ports else ""
    urls = [serve_files.url("ws", port) for port in ports if port["protocol"] == "mqtt"]
    websocket = f"MQTT ports also accept WebSocket: {urls[0]}\n" if urls else ""
    print(
        f"{websocket}{files}Ctrl-C ends the run and writes its results", file=sys.stderr, flush=True
    )


def _warn_of_open_broker(point: _core.Scenario) -> None:
    outline = point.outline
    if outline.serve.has_mqtt_ports and outline.mqtt and not outline.mqtt.has_users:
        print(
            "the broker accepts any user name and password, because the scenario has no mqtt.users",
            file=sys.stderr,
            flush=True,
        )


@contextlib.contextmanager
def _stopped_by_signals(serving: Serving) -> Iterator[None]:
    def stop(*_: object) -> None:
        if serving.is_stopping:  # the run does not get that far
            raise KeyboardInterrupt
        serving.is_stopping = True

    with contextlib.ExitStack() as stack:
        for number in SIGNALS:
            if number == signal.SIGHUP and signal.getsignal(number) == signal.SIG_IGN:
                continue  # the process runs under nohup(1)
            previous = signal.signal(number, stop)
            stack.callback(signal.signal, number, previous)
        yield


class Status:
    """Shows faults as they happen, and in a terminal a line with the time, the connections and the
    lag.
    """

    def __init__(self, run: _core.Run, serving: Serving, sockets: Sockets):
        self._run = run
        self._serving = serving
        self._sockets = sockets
        self._is_terminal = sys.stderr.isatty()
        self._shown = 0
        self._troubles = {""}  # that were shown
        self._next = self._lag = 0.0
        run.listen("EventLog.Added", ["*"], self._tell)

    def show(self, lag: float) -> None:
        """Writes the line anew each second. @param lag [s] the highest since the last call"""
        self._lag = max(self._lag, lag)
        trouble = self._serving.trouble
        if trouble not in self._troubles:
            self._troubles.add(trouble)
            self._write(f"{self._time()}  warning: {trouble}\n")
        if self._is_terminal and time.monotonic() >= self._next:
            self._write(
                f"{self._time()}  connections: {len(self._sockets)}  lag: {human(self._lag, 's')}"
            )
            self._next = time.monotonic() + 1
            self._lag = 0.0

    def close(self) -> None:
        """Removes the line."""
        self._shown = MOST_SHOWN
        self._write("")

    def _tell(self, node: str, values: Sequence[str]) -> None:
        event, detail = values
        if event in SHOWN and (self._shown < MOST_SHOWN or node == "run"):
            self._shown += 1
            text = "".join(letter if letter.isprintable() else " " for letter in clipped(detail))
            line = f"{self._time()}  {node} {event}"
            if text:
                line += f": {text}"
            if self._shown == MOST_SHOWN:
                line += "; further events are in events.csv only"
            self._write(f"{line}\n")

    def _time(self) -> str:
        return f"{self._run.now() - self._serving.opened:7.1f} s"

    def _write(self, text: str) -> None:
        if self._is_terminal:
            text = "\r\x1b[K" + text  # erases the status line
        with contextlib.suppress(OSError):  # a terminal that has gone
            print(text, end="", file=sys.stderr, flush=True)
