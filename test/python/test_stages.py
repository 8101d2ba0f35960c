# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""The stages of a transaction mean the same in the summary and everywhere in the report."""

import shutil

import pytest

import iotledger as il
from fake_results import backdate
from iotledger._evaluation import summary
from iotledger._subjects.tables import Tables
from iotledger._wording import report

STAGES = [
    "endorse",
    "reach the orderer",
    "wait for the block cut",
    "reach consensus",
    "deliver and commit",
]
FORMER = ["endorse", "submit", "wait for the block", "agree on the block", "validate and commit"]


@pytest.fixture(scope="module", params=[1, 2], ids=["one-channel", "two-channels"])
def result(request):
    """Each transaction is alone in its block, and so waits for the whole BatchTimeout."""
    return il.run(
        {
            "network": {"fidelity": "message"},
            "fabric": {"BatchTimeout": "700ms", "channels": request.param},
            "workload": {
                "clients": 2,
                "rounds": [
                    {
                        "label": "create",
                        "operation": "CreateAsset",
                        "txNumber": 8,
                        "rateControl": {"type": "fixed-rate", "opts": {"tps": 0.5}},
                    }
                ],
            },
        }
    )


def test_the_wait_for_the_block_is_the_batch_timeout(result):
    mean = result.summary.set_index("quantity")["mean"]

    assert mean["create.cut"] == pytest.approx(0.7, abs=0.03)
    assert mean[["create.cut", "create.agree", "create.validate"]].sum() == pytest.approx(
        mean["create.commit"]
    )
    assert mean[["create.endorse", "create.submit", "create.commit"]].sum() == pytest.approx(
        mean["create.latency"]
    )


@pytest.mark.parametrize("recorded", ["all", "some", "none"])
def test_the_report_has_one_set_of_stages(result, recorded, tmp_path):
    """Runs of earlier releases lack queued_s, and a resumed sweep mixes them with new ones."""
    folder = shutil.copytree(result.folder, tmp_path / "copy")
    rows = result.transactions
    if recorded == "some":
        rows = rows.assign(queued_s=rows["queued_s"].where(rows["id"] > 3))
    elif recorded == "none":
        rows = rows.drop(columns="queued_s")
    rows.to_csv(folder / "transactions.csv", index=False)
    stages = STAGES if recorded == "all" else FORMER
    tables = Tables(folder)

    chapters = report.page(tables, summary.summarise(tables), 1, "")["chapters"]

    found = {section.heading: section for _, sections in chapters for section in sections}
    means = found["Tail latency of transactions"].tables[0]
    few = found["Slowest transactions"].tables[0]
    slowest = [
        dict(zip(table.head, next(row for row in table.rows if "create" in row)))
        for table in (means, few)
    ]
    assert [slowest[0][stage] for stage in stages] == [slowest[1][stage] for stage in stages]
    assert [label for label, _ in found["Latency by stage"].legend] == stages


def test_an_earlier_result_with_two_channels_has_only_the_sum_of_the_last_stages(result, tmp_path):
    folder = shutil.copytree(result.folder, tmp_path / "old")
    backdate(folder, transactions=["channel"])

    mean = summary.summarise(Tables(folder)).set_index("quantity")["mean"]

    assert (
        ("create.cut" in mean)
        == ("create.validate" in mean)
        == (result.blocks["channel"].nunique() == 1)
    )
    assert mean["create.commit"] == pytest.approx(
        result.summary.set_index("quantity")["mean"]["create.commit"]
    )
