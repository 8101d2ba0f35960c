# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The sentences of the entry `trust:`, about the assumptions on which some figures rest."""

from __future__ import annotations

import math
from dataclasses import dataclass, field
from typing import Any, Mapping, NamedTuple, Sequence

from .._base.definitions import BATTERY, LATENCY, THROUGHPUT
from .._base.text import human, listed, noun, shortened, wrapped
from . import ranges
from .ranges import OPERATIONS, Departure
from .shares import ENERGY, Focus, Shares
from .windows import Window

NOTABLE = ranges.ABOVE  # a caveat of less weight is only in the table
MOST_NAMED = 3  # departures or estimates in a sentence
MOST_SETUP, MOST_COMPARED = 70, 60  # letters of a profile's own texts in a sentence
LINES = 2  # of the terminal
# What comes first, before any share: an unknown cost, a broker's full window, a saturated resource,
# a cost outside its measured range, and a verdict that may change.
UNKNOWN, WINDOW, SATURATED, EXTRAPOLATED, MAY_CHANGE, PLAIN, MINOR = 5, 4, 3, 2, 1, 0, -1


@dataclass(frozen=True)
class Cost:
    """A profile or a built-in cost model that a result uses, and what is known of its accuracy."""

    title: str
    """Such as `the host profile esp32`."""
    profile: str | None
    """The profile as the stored scenario names it. None for a built-in model."""
    roles: Sequence[str]
    """The roles of the nodes that use a host or link profile."""
    points: Sequence[int]
    """The sweep points that use it."""
    basis: str
    """What it was `measured on` or `estimated from`. Empty if that is not known."""
    error: Mapping[str, Any] | None
    """The profile's entry `measured.error`, in which 0.07 means 7 %. None if no error is known."""
    outside: Sequence[str]
    """Where the scenario leaves the measured range, the most important first."""
    estimated: Sequence[str]
    """The operations and power figures in use that a host profile has only estimates for."""
    partly_estimated: Sequence[str]
    """The operations in use whose fixed part is an estimate."""
    note: str
    """Further sentences of the profile, or why nothing is known."""
    source: str
    """The page or command that gives the error."""
    unknown: Mapping[str, str] = field(default_factory=dict)
    """The operations in use whose cost is unknown, each with where its time comes from, such as
    `taken from raspberry-pi-4`. They are also in `estimated`."""
    missing: Sequence[str] = ()
    """The parts of the remainder of a TLS handshake, such as `tls-client-full`, that the run needed
    and a host profile lacks. No time was charged for them."""
    from_user: Sequence[str] = ()
    """The operations in use whose rows you wrote into a host profile. `basis` excludes them."""

    @property
    def unknown_origins(self) -> str:
        """Where the times of all unknown costs come from, as one phrase."""
        return listed(sorted(set(self.unknown.values())))


class Remark(NamedTuple):
    """What there is to say of one assumption."""

    rank: int
    share: float  # of the figure
    versions: Sequence[str]  # ever shorter


def write(remarks: Sequence[Remark]) -> str:
    """Return the most important remarks, each in its longest version that leaves room for all."""
    ordered = sorted(remarks, key=lambda remark: (remark.rank, remark.share), reverse=True)
    ordered = [remark for remark in ordered if remark.rank > MINOR] or ordered[:1]

    def fits(sentences: Sequence[str]) -> bool:
        return len(wrapped(" ".join(sentences))) <= LINES

    for count in range(len(ordered), 0, -1):
        said = [remark.versions[-1] for remark in ordered[:count]]
        if fits(said):
            for place, remark in enumerate(ordered[:count]):
                said[place] = next(
                    version
                    for version in remark.versions
                    if fits([*said[:place], version, *said[place + 1 :]])
                )
            return " ".join(said)
    if not ordered:
        return ""
    first = ordered[0].versions[-1]  # with a user's long names
    return next(text for most in (400, 140, 60) if fits([text := shortened(first, most)]))


def of_delay(key: str, seconds: float) -> Remark:
    """Return the remark about a built-in link delay."""
    delay = human(seconds, "s").replace(".00 ", " ")
    return Remark(
        PLAIN,
        0.0,
        [f"The link delay of {delay} is assumed; see {key}.", f"{key} is assumed ({delay})."],
    )


def of_lost_subscriptions(keys: Sequence[str]) -> Remark:
    """Return the remark about a broker that restarted without its subscribers' sessions."""
    lead, remedy = "The restarted broker lost the subscriptions", f"see {listed(keys)}"
    versions = [f"{lead}, so what arrives depends on who reconnects first; {remedy}."]
    return Remark(UNKNOWN, 0.0, [*versions, f"{lead}; {remedy}."])


def of_boards(hosts: Sequence[str], profile: str) -> Remark:
    """Return the remark about the entries of `hosts` whose board the user has not chosen."""
    names = [shortened(host, ranges.MOST_LETTERS) for host in hosts]
    key = f"hosts.{names[0] if len(names) == 1 else 'NAME'}.profile"
    versions = [
        f"The board of {_some(names, MOST_NAMED)} is assumed to be a {profile}; see {key}.",
        f"{key} is assumed ({profile}).",
    ]
    return Remark(MAY_CHANGE, 1.0, versions)


def of_windows(windows: Sequence[Window]) -> list[Remark]:
    """Return a remark about each in-flight limit that was reached."""
    return [_of_window(window, is_alone=len(windows) == 1) for window in windows]


def _of_window(window: Window, is_alone: bool) -> Remark:
    releases, key = listed(window.releases), listed(window.keys)
    if window.is_exceeded:
        versions = [f"mosquitto {releases} exceeded {key}; see mqtt.mosquitto."]
        if is_alone:
            versions = [
                f"This rests on mosquitto {releases}, which exceeded {key}; see mqtt.mosquitto."
            ]
        brief = f"{key} {'was' if len(window.keys) == 1 else 'were'} exceeded"
    else:
        keys = listed([*window.keys, "mqtt.mosquitto"])
        versions = [f"The in-flight limit of mosquitto {releases} held messages back; see {keys}."]
        brief = f"{key} held messages back"
    for most in (len(window.releases), 1):
        versions.append(f"{brief} (mqtt.mosquitto: {_some(window.releases, most)}).")
    return Remark(WINDOW, float(window.is_exceeded), versions)


def of_unknown(cost: Cost) -> Remark:
    """Return the remark about the unknown costs of a host profile, whose share is unknown too."""
    lead = f"{capital(cost.title)} has unknown costs"
    origins = cost.unknown_origins
    versions = [
        f"{lead} for {_some(list(cost.unknown), most)}, {origins}."
        for most in range(MOST_NAMED, 0, -1)
    ]
    return Remark(UNKNOWN, 1.0, [*versions, f"{lead}, {origins}."])


def describe_missing_remainder(profile: str) -> Remark:
    """Return the remark about a host profile that lacks the remainder of a TLS handshake."""
    name = shortened(profile, ranges.MOST_LETTERS)
    versions = [
        f"A TLS handshake on {name} is charged only its operations; the remainder is not measured.",
        f"TLS on {name} lacks the handshake's remainder.",
    ]
    return Remark(PLAIN, 1.0, versions)


def describe_borrowed_remainder(party: str, profile: str) -> Remark:
    """Return the remark about a party whose TLS has given times, and a profile's remainder."""
    party, profile = (shortened(name, ranges.MOST_LETTERS) for name in (party, profile))
    versions = [
        f"Beyond its given times, a TLS handshake of {party} takes the remainder of {profile}.",
        f"TLS of {party} has the handshake remainder of {profile}.",
    ]
    return Remark(PLAIN, 1.0, versions)


def of_cost(
    cost: Cost,
    departures: Sequence[Departure],
    measured: Mapping[str, Any] | None,
    shares: Shares,
    share: float,
    is_minor: bool,
) -> Remark:
    """Return the remark about a cost that makes up a share of a figure.

    @param measured the key of its profile; None if that has changed or is gone
    @param is_minor whether it has no notable caveat
    """
    focus, title = shares.focus, capital(cost.title)
    compared = (measured or {}).get("range", {}).get(OPERATIONS, ())
    if compared and (others := [name for name in shares.operations if name not in compared]):
        never = f"was never compared with a real system for {ranges.spoken(OPERATIONS, others)}"
        return Remark(
            EXTRAPOLATED,
            share,
            [f"{title} {never}, only for {listed(compared)}.", f"{title} {never}."],
        )
    outside = [
        departure.text
        for departure in departures
        if departure.weight >= NOTABLE and departure.key != OPERATIONS
    ]
    is_of_energy = focus.kind in (BATTERY, ENERGY)
    estimated = [name for name in cost.estimated if shares.rests_on(name)]
    error = cost.error or {}
    quantities = error.get("quantities", [error["of"]] if "of" in error else [])
    is_covered = (ENERGY if is_of_energy else focus.kind) in quantities
    if not is_covered and (is_of_energy or quantities == [ENERGY]):
        error = {}
    if is_covered and not outside and (ends := _real_range(focus, error, share)):
        return _of_range(title, error, focus, ends, share)

    speeds = (measured or {}).get("otherServers")
    if speeds:
        return _of_other_servers(title, speeds, outside, shares, share)

    known = _tell_basis(cost, measured, error)
    if not outside and not estimated:
        briefly = _tell_error(error, is_brief=True) if error else "is not validated"
        if cost.error and not error:
            briefly += " for this figure"
        elif "quantities" in error and focus.kind in (LATENCY, THROUGHPUT) and not is_covered:
            omission = f", but was not compared for {focus.kind}"
            known, briefly = known + omission, briefly + omission
        rank = MINOR if is_minor else PLAIN
        return Remark(rank, share, [f"{title} {known}.", f"{title} {briefly}."])
    lead = f"{title} is extrapolated to" if outside else f"{title} has only estimates for"
    leads = [f"{lead} {_some(outside or estimated, most)}." for most in range(MOST_NAMED, 0, -1)]
    versions = [f"{opening} It {known}." for opening in leads]
    if error:
        where = "In the measured range, it" if outside else "It"
        versions.append(f"{leads[-1]} {where} {_tell_error(error)}.")
    return Remark(EXTRAPOLATED if outside else PLAIN, share, [*versions, leads[-1]])


def _of_other_servers(
    title: str, speeds: Sequence[float], outside: Sequence[str], shares: Shares, share: float
) -> Remark:
    """Return the remark about a broker's costs, which depend most on its server.

    @param speeds the lowest and highest capacity elsewhere, relative to the profile's
    """
    focus = shares.focus
    fast = f"{speeds[0]:.2g} to {speeds[1]:.2g} times as fast"
    brief = f"Brokers elsewhere were {fast}; see calibrate."
    if outside:
        lead = f"{title} is extrapolated to {_some(outside, 1)}."
        versions = [f"{lead} {brief}", f"{lead} See calibrate --broker."]
        return Remark(EXTRAPOLATED, share, versions)
    advice = "measure yours with calibrate --broker mosquitto."
    versions = [f"On other servers, the broker was {fast}; {advice}", brief]
    if capacity := shares.broker_capacity:
        ends = _write_range(focus, [capacity * speed for speed in speeds])
        limit = f"On other servers, the broker's limit{focus.place} is {ends}"
        versions = [f"{limit}; {advice}", f"{limit}; see calibrate.", brief]
    return Remark(PLAIN, share, versions)


def _write_range(focus: Focus, ends: Sequence[float]) -> str:
    low, high = map(focus.write, ends)
    if low.partition(" ")[2] == high.partition(" ")[2]:
        low = low.partition(" ")[0]
    return f"{low} to {high}"


def _real_range(focus: Focus, error: Mapping[str, Any], share: float) -> list[float]:
    """Return the lowest and highest real value that an error allows; none if it has no bounds."""
    if (
        error.get("fitted")
        or focus.is_measured
        or focus.may_grow
        or not 0 < focus.number < math.inf
    ):
        return []
    largest = error.get("largest", math.inf)
    ratios = error.get("ratios", [1 - largest, 1 + largest])
    if min(ratios) <= 0:
        return []
    if focus.kind not in (BATTERY, ENERGY):
        share = 1.0  # the error of a latency or throughput is that of the whole
    factors = [1 - share + share / ratio for ratio in ratios]
    if focus.kind == BATTERY:
        return sorted(focus.number / factor for factor in factors)
    return sorted(focus.number * factor for factor in factors)


def _of_range(
    title: str, error: Mapping[str, Any], focus: Focus, ends: Sequence[float], share: float
) -> Remark:
    may_change, verdict = False, ""
    if focus.judge:
        may_change = len(set(map(focus.judge, [*ends, focus.number]))) > 1
        verdict = "; the verdict holds across that range"
    if may_change:
        verdict = ", so the verdict could change"
        if focus.judge and focus.judge(ends[0]) == focus.judge(ends[1]):
            verdict = "; the verdict is the opposite across that range"
    real = f"The real {focus.label}{focus.place} may be {_write_range(focus, ends)}{verdict}."
    return Remark(
        MAY_CHANGE if may_change else PLAIN,
        share,
        [f"{real} {title} {_tell_error(error, is_brief=True)}.", real],
    )


def _tell_basis(cost: Cost, measured: Mapping[str, Any] | None, error: Mapping[str, Any]) -> str:
    """@param error that of the cost, if it bears on the figure"""
    if measured is None:
        return "has changed or is gone since this run, so its accuracy is not known"
    if not cost.basis:
        return "does not say what it was measured on, so its accuracy is not known"
    if error:
        accuracy = f"it {_tell_error(error)}"
    elif cost.error:
        accuracy = "its error in this figure is not known"
    else:
        accuracy = "it is not validated" if measured else "its accuracy is not known"
    basis = shortened(cost.basis, len("estimated from ") + MOST_SETUP)
    if cost.from_user:
        basis += f", except for your costs of {_some(list(cost.from_user), MOST_NAMED)}"
    return f"was {basis}; {accuracy}"


def _tell_error(error: Mapping[str, Any], is_brief: bool = False) -> str:
    """Return an error, what it is of, and how many values it rests on."""
    compared = shortened(error.get("of", "values"), MOST_COMPARED)
    scope = f" ({scope_of(error)})" if scope_of(error) else ""
    for key, phrase in (
        ("median", "a median error of {}"),
        ("mean", "a mean error of {}"),
        ("ratios", ""),
        ("largest", "errors of up to {}"),
        ("within15", "{} of the values within 15 %"),
    ):
        if key not in error:
            continue
        if key == "ratios":
            return f"gave {ratios_of(error)} times the measured {compared}{scope}"
        size = phrase.format(percent(error[key]))
        tells_spread = key in ("median", "mean") and not is_brief
        if tells_spread and "ratios" in error:
            size += f" (ratios: {ratios_of(error)})"
        elif tells_spread and "largest" in error:
            size += f" (largest: {percent(error['largest'])})"
        return f"had {size} in {compared}{scope}" if "of" in error else f"had {size}{scope}"
    raise AssertionError("`accuracy.read` asks for one of them")


def _some(names: Sequence[str], most: int) -> str:
    """Return the first few names, and whether there are more."""
    more = ", among others" if len(names) > most else ""
    return listed(names[:most]) + more


def scope_of(error: Mapping[str, Any]) -> str:
    """Return what an error rests on, such as `48 values, used in the fit`."""
    parts = []
    if "values" in error:
        parts.append(f"{error['values']:,} {noun(error['values'], 'values')}")
    if error.get("fitted"):
        parts.append("used in the fit")
    return ", ".join(parts)


def ratios_of(error: Mapping[str, Any]) -> str:
    """Return the entry `ratios` of an error, such as `0.66 to 0.94`."""
    return " to ".join(dict.fromkeys(f"{ratio:.3g}" for ratio in error["ratios"]))


def percent(share: float) -> str:
    """Return an error in whole percent, unless it is below 1 %."""
    return f"{100 * share:.2g} %" if share < 0.01 else f"{100 * share:,.0f} %"


def capital(text: str) -> str:
    """Return a text with a capital first letter."""
    return f"{text[:1].upper()}{text[1:]}"
