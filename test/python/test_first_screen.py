# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The first screen of the reports of `run`, `find` and `compare`, as text and in a browser."""

import re
import shutil
from urllib.parse import unquote

import pandas
import pytest

import iotledger as il
from fake_results import published, write_sweep
from iotledger import _core
from iotledger._base.points import short_labels
from iotledger._figures import network_picture
from iotledger._results import merge
from iotledger._subjects import network
from iotledger._subjects.tables import Tables
from test_report import Page

QUESTION = "What does an outage of <b>the broker</b> cost?"
OUTAGE = {
    "name": "outage",
    "question": QUESTION,
    "answer": ["loss", "p95 latency"],
    "require": "loss < 0.1%",
    "network": {
        "fidelity": "message",
        "link": {"rate": "2Mbps", "delay": "5ms"},
        "links": [{"nodes": "publisher1", "delay": "40ms"}],
    },
    "traffic": {"duration": "20s", "publishers": {"count": 6, "interval": "1s"}},
    "faults": [{"type": "crash", "node": "broker", "at": "5s", "until": "10s"}],
}
PLANT = {
    "mqtt.packetCost": "30ms",
    "mqtt.deliveryCost": "20ms",
    "traffic": {"duration": "20s", "publishers": {"count": 10, "interval": "1s"}},
}


@pytest.fixture(scope="module")
def outage(tmp_path_factory):
    return il.sweep(
        OUTAGE, {"mqtt.qos": [0, 1]}, out=tmp_path_factory.mktemp("first") / "outage", jobs=1
    )


@pytest.fixture(scope="module")
def search(tmp_path_factory):
    out = tmp_path_factory.mktemp("search")
    return out, il.find(
        PLANT, "traffic.publishers.count", "p95 latency < 1s", tries=4, out=out, jobs=1
    )


@pytest.fixture(scope="module")
def comparison(outage):
    slow = il.run({**OUTAGE, "network.link.delay": "50ms"}, out=outage.folder.parent / "slow")
    found = il.compare(outage, slow)
    return found.write_report(outage.folder.parent / "both"), found


def read(path):
    """The page, its text on one line, and its plots by name."""
    page = Page(path.read_text(encoding="utf-8"))
    return (
        page,
        " ".join(" ".join(page.words).split()),
        {plot["id"]: plot for plot in page.all_plots},
    )


def test_a_report_begins_with_the_question_the_verdict_and_the_losses_of_the_raw_table(outage):
    page, text, plots = read(outage.folder / "report.html")
    lost = (outage.telemetry["outcome"] != "ok").groupby(outage.telemetry["point"]).mean()

    words = [word for word in page.words if word.strip()]
    assert words[2] == QUESTION  # after the title and the scenario's name
    assert f"{QUESTION} {outage.answer.sentences[0]}" in text
    (bars,) = plots["answer-1"]["data"]
    assert bars["type"] == "bar" and bars["x"] == pytest.approx(list(100 * lost))


def test_qos_has_bars_everywhere_and_designs_are_not_added_up(outage):
    _, _, plots = read(outage.folder / "report.html")
    over_qos = [
        plot
        for plot in plots.values()
        if plot["layout"]["xaxis"].get("title", {}).get("text") == "qos"
    ]

    assert len(over_qos) >= 3
    assert all(
        trace["type"] == "bar" or trace["mode"] == "text"
        for plot in over_qos
        for trace in plot["data"]
    )
    assert 'class="card' not in (outage.folder / "report.html").read_text(encoding="utf-8")


def test_each_design_has_its_outage_over_time(outage):
    _, _, plots = read(outage.folder / "report.html")
    for point, name in ((1, "course-messages"), (2, "course-messages-2")):
        arrived = plots[name]["data"][0]
        rows = outage.telemetry.query(f"point == {point} and outcome == 'ok'")
        assert sum(arrived["y"][:-1]) * (arrived["x"][1] - arrived["x"][0]) == pytest.approx(
            len(rows)
        )
        assert [line["x0"] for line in plots[name]["layout"]["shapes"]] == [5, 10]


def test_the_contents_lead_to_every_section(outage):
    html = (outage.folder / "report.html").read_text(encoding="utf-8")
    links = re.findall('<a href="#([^"]+)">([^<]+)</a>', html)

    assert [name for _, name in links] == re.findall("<h2[^>]*>([^<]+)</h2>", html)
    for anchor, name in links:
        assert re.search(f'id="?{anchor}"?>(</span>\\s*(<section>)?\\s*<h2>)?{name}<', html)


def test_the_picture_has_the_roles_links_and_faults_also_of_a_moved_result(outage, tmp_path):
    moved = shutil.copytree(outage.folder, tmp_path / "moved")
    merge.rebuild(moved)
    html = (moved / "report.html").read_text(encoding="utf-8")

    assert set(re.findall("<g class='node ([^']+)'[^>]*><title>([^<]+)", html)) == {
        ("device", "5 publishers: 2 Mbps, 5 ms"),
        ("device", "1 publisher: 2 Mbps, 40 ms"),
        ("server faulty", "1 broker: 10 Gbps, 0 s"),
        ("server", "1 subscriber: 10 Gbps, 0 s"),
    }
    assert "crash: broker from 5s to 10s" in html
    assert html == (outage.folder / "report.html").read_text(encoding="utf-8")


def picture_of(folder, scenario):
    """The picture of a scenario, which is not run."""
    for name, table in _core.describe(il.Scenario.of(scenario).core).items():
        (folder / f"{name}.csv").write_text(table, encoding="utf-8")
    return network.describe(Tables(folder))


def test_the_picture_has_sites_and_stays_small_with_many_groups(tmp_path):
    groups = {f"g{chr(97 + number)}": {"program": "plant:sensor"} for number in range(14)}
    sites = [{"name": "<north>", "nodes": ["ga*"]}, {"name": "south", "nodes": "*"}]
    sites = {"topology": {"type": "sites", "sites": sites, "delays": "8ms"}}

    many = picture_of(tmp_path, {"network": sites, "devices": groups})
    few = picture_of(tmp_path, {"network": sites, "devices": {"ga": groups["ga"]}})

    assert many.picture.count("<g class='node device") == network_picture.MOST_ROWS
    assert "1 more role" in many.caption
    assert re.findall("class=site[^>]*>([^<]+)", few.picture) == ["&lt;north&gt;", "south"]
    assert few.caption == "2 sites, 8 ms between sites, TCP, packet level"


def test_the_picture_keeps_three_sites_with_their_organizations_and_devices_on_the_left(tmp_path):
    countries = {"de": "Germany", "fr": "France", "pl": "Poland"}
    devices = {"backend": {"program": "plant:sensor"}}
    sites = []
    for number, (group, country) in enumerate(countries.items(), 1):
        devices[group] = {"program": "plant:sensor", "organization": f"Org{number}"}
        sites.append({"name": country, "nodes": [group, f"orderer{number}", f"peer1.org{number}"]})
    sites[0]["nodes"] += ["broker", "backend", "client1"]
    scenario = {
        "devices": devices,
        "fabric": {"organizations": [{"name": f"Org{number}", "peers": 1} for number in (1, 2, 3)]},
        "network": {"topology": {"type": "sites", "sites": sites, "delays": "8ms"}},
    }

    picture = str(picture_of(tmp_path, scenario).picture)

    assert re.findall("class=site[^>]*>([^<]+)", picture) == list(countries.values())
    assert picture.count("class=hub") == 3
    assert all(f"{name} of Org3" in picture.partition("Poland")[2] for name in ("1 × pl", "1 peer"))
    assert set(re.findall(r"class='node (\w+)' transform='translate\((\d+)", picture)) == {
        ("device", str(network_picture.LEFT)),
        ("server", str(network_picture.RIGHT)),
    }


@pytest.mark.parametrize(
    "values, labels",
    [
        (["5ms", "[a, b]"], ["5ms", "[a, b]"]),
        (
            ["[{name: Org1}, {name: Org2}]", "[{name: Org1}, {name: Org2}, {name: Org3}]"],
            ["2 entries", "3 entries"],
        ),
        (["[]", "[{type: crash, node: broker, at: 5s}]"], ["[]", "crash"]),
        (
            ["{type: fixed-rate, opts: {tps: 5}}", "{type: fixed-rate, opts: {tps: 50}}"],
            ["tps 5", "tps 50"],
        ),
        ([f"[{'a' * 50}, b]", f"[{'c' * 50}, b]"], ["#1: 2 entries", "#2: 2 entries"]),
        ([f"{'folder/' * 6}{name}.csv" for name in ("day", "dawn")], ["…day.csv", "…dawn.csv"]),
    ],
)
def test_swept_lists_and_maps_have_short_distinct_labels(values, labels):
    assert list(short_labels(values).values()) == labels


@pytest.mark.parametrize(
    "labels",
    [
        {
            "type: compromise, node: [orderer1, orderer2], lie: omit, at: 5s": "omit by orderer1+2",
            "type: compromise, node: [orderer3, orderer4], lie: omit, at: 5s": "omit by orderer3+4",
            "type: compromise, node: orderer, lie: withhold, at: 5s": "withhold by orderer",
        },
        {
            "type: freeze, node: leader, at: 5s": "freeze",
            "type: degrade, node: leader, delay: 500ms, at: 5s": "degrade, delay 500ms",
            "type: degrade, node: leader, loss: 1, at: 5s": "degrade, loss 1",
        },
        {
            "type: partition, node: B, at: 5s": "partition",
            "type: partition, node: B, from: A, oneWay: true, at: 5s, until: 9s": (
                "partition from A, one way, until 9s"
            ),
        },
        {
            "type: crash, node: orderer1, at: 5s": "crash orderer1",
            "type: link-down, node: peer, at: 5s": "link-down peer",
        },
        {
            "type: compromise, node: leader, lie: sign, at: 5s": "sign",
            "type: crash, node: leader, at: 5s": "crash",
        },
        {
            "type: crash, node: a, at: 1s}, {type: crash, node: b, at: 2s": "crash",
            "type: crash, node: a, at: 1s}, {type: freeze, node: b, at: 2s": "freeze",
        },
        {
            "type: crash, node: a, at: 1s": "no other fault",
            "type: crash, node: a, at: 1s}, {type: freeze, node: b, at: 2s": "freeze",
        },
        {
            "type: crash, node: a, at: 1s}, {type: stop, node: b, at: 2s, until: 1min": (
                "crash at 1s + stop at 2s"
            ),
            "type: crash, node: a, at: 2s}, {type: stop, node: b, at: 3s, until: 61s": (
                "crash at 2s + stop at 3s"
            ),
        },
        {
            "type: crash, node: a, at: 1s, duration: 5s": "crash for 5s",
            "type: crash, node: a, at: 1s, duration: 9s": "crash for 9s",
        },
    ],
)
def test_the_labels_of_swept_faults_show_what_differs(labels):
    assert list(short_labels(f"[{{{text}}}]" for text in labels).values()) == list(labels.values())


def test_long_labels_of_faults_differ_at_their_start():
    texts = [f"[{{type: crash, node: [{'a' * 50}, {last}], at: 1s}}]" for last in "bc"]

    assert [label[:12] for label in short_labels(texts).values()] == [
        "#1: crash aa",
        "#2: crash aa",
    ]


def test_a_swept_list_is_short_in_report_and_plot_and_whole_in_the_tables(tmp_path):
    lists = [str([f"Org{number}" for number in range(count)]) for count in (4, 12)]
    result, _ = write_sweep(
        tmp_path, {"names": lists}, 1, lambda *_: {"publishes": published([1, 2])}
    )
    _, text, plots = read(tmp_path / "report.html")

    assert "12 entries" in text
    assert "Org11" not in text.partition("The resolved scenario")[0] + str(plots)
    assert [tick.get_text() for tick in result.plot("latency").axes[0].get_xticklabels()] == [
        "4 entries",
        "12 entries",
    ]
    assert list(pandas.read_csv(tmp_path / "summary.csv")["names"].unique()) == lists


def test_the_report_of_a_search_has_its_limit_its_cause_and_its_trials(search):
    out, limit = search
    page, text, plots = read(out / "report.html")

    assert (
        "What is the maximum traffic.publishers.count that meets p95 latency < 1s? confirmed"
        in text
    )
    assert (
        f"met up to {limit.value:g}, and fails with {limit.beyond:g}. The cause is {limit.cause}."
        in text
    )
    passing, failing, overloaded = plots["answer-1"]["data"]
    rows = limit.tries[limit.tries["holds"] == 1]
    assert passing["x"] == list(rows["traffic.publishers.count"])
    assert passing["y"] == pytest.approx(list(rows["p95_latency_s"]), rel=1e-4)
    assert overloaded["x"] == list(limit.tries.query("holds == 0")["traffic.publishers.count"])
    assert overloaded["yaxis"] == "y2" and not failing["y"]
    assert [out / unquote(link) for link in page.loads] == [limit.result.folder / "report.html"]


def test_the_report_of_a_comparison_has_the_differences_both_networks_and_the_ratios(
    comparison, outage
):
    path, found = comparison
    page, text, plots = read(path)
    rows = found.select().dropna(subset=["ratio"])

    assert "How does slow (B) differ from outage (A)? The loss with qos " in text
    assert "Latencies cover only what succeeded. In B, " in text
    assert "network.link.delay is 5ms in A and 50ms in B" in text
    assert (
        text.index("A: outage")
        < text.index("2 Mbps, 5 ms")
        < text.index("B: slow")
        < text.index("2 Mbps, 50 ms")
    )
    drawn = {
        trace["x"][0]
        for trace in plots["answer-1"]["data"]
        if trace["mode"] == "markers" and trace["marker"]["symbol"] == "circle"
    }
    assert rows["ratio"].min() in drawn and drawn <= set(rows["ratio"])
    assert [(path.parent / unquote(link)).resolve() for link in page.loads] == [
        outage.folder / "report.html"
    ]


@pytest.mark.long
def test_a_browser_shows_the_answer_without_scrolling_and_without_errors(
    outage, search, comparison
):
    pytest.importorskip("selenium")
    import browser as browsers

    with browsers.started() as browser:
        for path in (outage.folder / "report.html", search[0] / "report.html", comparison[0]):
            for size in (browsers.DESKTOP, browsers.PHONE):
                browser.show(path, size)
                assert size == browsers.DESKTOP or browser.draw_all() == 0
                assert browser.problems(size) == [], (path, size)
