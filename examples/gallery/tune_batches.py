# Copyright (c) 2026 The iot-ledger authors
#
# SPDX-License-Identifier: GPL-2.0-only
"""Which batch size and timeout give the fewest blocks within a latency bound? Optuna searches."""

import warnings

import matplotlib.pyplot as plt
import optuna

import iotledger as il

BOUND = 0.7  # [s] for the p95 latency of each round
ledger = il.Scenario.of(
    {
        "network": {"fidelity": "message"},
        "crypto": {"execution": "modelled"},
        "fabric": {"organizations": 2, "orderers": 1},
        "workload": {
            "rounds": [
                {
                    "label": label,
                    "operation": "CreateAsset",
                    "txNumber": 2 * tps,
                    "rateControl": {"type": "fixed-rate", "opts": {"tps": tps}},
                }
                for label, tps in (("quiet", 10), ("busy", 60))
            ]
        },
    }
)


def count_blocks(trial: optuna.Trial) -> float:
    size = trial.suggest_int("size", 2, 200, log=True)
    timeout = trial.suggest_int("timeout", 20, 2000, log=True)
    scenario = (
        ledger.copy()
        .set("fabric.BatchSize.MaxMessageCount", size)
        .set("fabric.BatchTimeout", f"{timeout}ms")
    )
    rows = il.run(scenario).transactions
    if (rows["code"] == "VALID").all():
        p95 = rows.groupby("round")["latency_s"].quantile(0.95).max()
    else:
        p95 = float("inf")
    trial.set_user_attr("p95", p95)
    return float(rows["block"].nunique())


optuna.logging.set_verbosity(optuna.logging.WARNING)
warnings.simplefilter("ignore", optuna.exceptions.ExperimentalWarning)  # of constraints_func
study = optuna.create_study(
    direction="minimize",
    sampler=optuna.samplers.TPESampler(
        seed=1, n_startup_trials=8, constraints_func=lambda trial: [trial.user_attrs["p95"] - BOUND]
    ),
)
study.enqueue_trial({"size": 10, "timeout": 2000})  # where the search starts
study.optimize(count_blocks, n_trials=20)

trials = study.trials_dataframe().rename(columns=lambda name: name.split("_")[-1])
passed = trials[trials["p95"] <= BOUND]
best = passed.sort_values(["value", "p95"]).iloc[0]
for name, row in (("start", trials.iloc[0]), (f"best of {len(trials)} trials", best)):
    print(
        f"{name}: MaxMessageCount {row['size']}, BatchTimeout {row['timeout']}ms: "
        f"{row['value']:.0f} blocks, p95 latency {1000 * row['p95']:.0f} ms"
    )

figure, axes = plt.subplots(figsize=(5, 3), layout="constrained")
dots = axes.scatter(
    "timeout", "size", c="value", data=passed, norm="log", label=f"p95 latency ≤ {BOUND} s"
)
axes.scatter(
    "timeout", "size", data=trials.drop(passed.index), color="C3", marker="x", label="too slow"
)
axes.scatter(best["timeout"], best["size"], s=160, facecolors="none", edgecolors="k", label="best")
axes.set(xscale="log", yscale="log", xlabel="BatchTimeout [ms]", ylabel="MaxMessageCount")
axes.legend(
    loc="lower left", bbox_to_anchor=(0, 1), ncols=3, frameon=False, fontsize=8, handletextpad=0.2
)
figure.colorbar(dots, label="blocks", ticks=[10, 20, 50], format="%g").minorticks_off()
figure.savefig("tune_batches.png")
