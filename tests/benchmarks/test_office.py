"""Every timed action of an office does its work, and the page and the ratios report it."""

from pathlib import Path

import pytest

from tests.benchmarks import report
from tests.benchmarks.measures import office
from tests.benchmarks.office.meter import Timing
from tests.benchmarks.parts import Parts
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.releases import BASELINE, CURRENT
from tests.benchmarks.screen import Screen
from tests.benchmarks.sections import office as office_section


def timing(title: str, size: int, cpu: float) -> Timing:
    return Timing(title=title, size=size, cpu=cpu, response=cpu / 2, finished=9, cpu_by_process={})


def test_the_table_has_both_sizes_of_this_release_only() -> None:
    details = {
        CURRENT: [timing("Paste", 50, 0.2), timing("Paste", 500, 1.5)],
        BASELINE: [timing("Paste", 500, 8.5)],
    }
    _, table = office_section({"office-lists": {"details": details}})
    assert table.splitlines()[2:] == ["| Paste | 500 | 0.2 | 1.5 | 0.75 |"]


def test_releases_are_compared_only_at_the_same_action_and_size() -> None:
    ours = [timing("Paste", 50, 0.2), timing("Paste", 500, 2), timing("New page", 500, 1)]
    [line] = office.compare(ours, [timing("Paste", 500, 8)])
    assert line == f"Paste, 500: 2 s of CPU against 8 in {BASELINE}: 0.25 ×"


def test_the_page_names_unmeasured_groups_once() -> None:
    machine = dict.fromkeys(("processor", "cores", "memory", "system", "python"), "1")
    machine |= dict.fromkeys(("MongoDB", "RabbitMQ", "nginx"), "1")
    saved = {"run": "now", "exact": True, "details": {CURRENT: [timing("Paste", 50, 0.2)]}}
    assert report.text({"machine": machine, "office-lists": saved}).count("; Office work;") == 1


@pytest.mark.system
@pytest.mark.timeout(900)
def test_every_action_runs_in_a_usual_village_and_passes_verification(tmp_path: Path) -> None:
    parts = Parts("", "", tmp_path / "office.log")
    plan = BenchmarkPlan(parts, 5_000, 1, Screen(), frozenset(office.GROUPS), is_alone=True)
    results = list(office.measure(plan))
    assert [(result.name, result.note) for result in results] == [
        (group, "") for group in office.GROUPS
    ]
