"""A benchmark run saves its results, resumes after interruption and cleans up.

A measure is one benchmark, given here as (names of its results, function). Names such as P1 and P10
are the ids under which results are saved and selected with ``--only``. ``Result`` takes (id, goal,
unit, value); ``exact`` says that the ledger was verified. The ``Notebook`` is bench.json and
``kept`` its content. ``run.trouble`` lists the run's errors.

``good``, ``other``, ``broken`` and ``stopped`` are fake measures. Passing ``broken`` for a measure
that has already finished shows whether it is run again.
"""

import json
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psutil
import pytest

from tests.benchmarks import pace
from tests.benchmarks.measures import DEFAULT, MEASURES
from tests.benchmarks.notebook import Notebook
from tests.benchmarks.parts import ROOT, Parts
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.report import TITLES
from tests.benchmarks.result import Result
from tests.benchmarks.run import Busy, Measure, Run, own_folder, wanted
from tests.benchmarks.screen import Screen

pytestmark = pytest.mark.system

ASKED = {"only": "", "events": 500, "rounds": 1}


@pytest.fixture(autouse=True)
def short_pace(monkeypatch: pytest.MonkeyPatch) -> None:
    """Shorten the machine speed probe, which does not matter here."""
    monkeypatch.setattr(pace, "_SECONDS", 0.01)


@contextmanager
def no_servers(log: Path) -> Iterator[Parts]:
    yield Parts("", "", log)


def good(_: BenchmarkPlan) -> list[Result]:
    return [Result("P1", "≥ 2", "times", 3.0, exact=True), Result("P2", "≥ 2", "times", 3.0)]


def other(_: BenchmarkPlan) -> list[Result]:
    return [
        Result("P10", "≤ 5", "ms", 3.0, exact=True),
        Result("P10-x", "≤ 5", "ms", 9, exact=True),
    ]


def broken(_: BenchmarkPlan) -> list[Result]:
    raise OSError("no disk is left")


def stopped(_: BenchmarkPlan) -> list[Result]:
    raise KeyboardInterrupt


GOOD, OTHER = (("P1",), good), (("P10", "P10-x"), other)


def make(path: Path, measures: dict[str, tuple], *, code: str = "a", again: bool = False) -> Run:
    """Run these measures. ``code`` stands for the source's hash; ``again`` forces a fresh start."""
    notes = Notebook(path / "bench.json")
    notes.begin(ASKED, code, again=again)
    notes.keep("machine", {})
    run = Run(notes, Screen(), 500, 1, path, no_servers)
    run.make({name: Measure(*fields) for name, fields in measures.items()}, "")
    return run


def test_each_result_is_saved_complete(tmp_path: Path) -> None:
    assert make(tmp_path, {"good": GOOD, "other": OTHER}).trouble == []
    saved = json.loads((tmp_path / "bench.json").read_text())
    for field in ("goal", "value", "unit", "ours", "other", "rounds", "exact"):
        assert field in saved["P1"]
    assert saved["P1"]["reached"]
    assert not saved["P10-x"]["reached"]
    assert saved["run"]["finished"]
    assert "P2" not in saved


def test_an_interrupted_run_resumes_where_it_stopped(tmp_path: Path) -> None:
    with pytest.raises(KeyboardInterrupt):
        make(tmp_path, {"good": GOOD, "other": (("P10", "P10-x"), stopped)})
    saved = Notebook(tmp_path / "bench.json").kept
    assert "P1" in saved
    assert "P10" not in saved
    assert not saved["run"]["finished"]
    again = make(tmp_path, {"good": (("P1",), broken), "other": OTHER})
    assert again.trouble == []
    assert "P10" in again.notes.kept


@pytest.mark.parametrize("change", [{"code": "b"}, {"again": True}])
def test_changed_code_or_the_again_option_restarts_the_run(
    tmp_path: Path, change: dict[str, str | bool]
) -> None:
    with pytest.raises(KeyboardInterrupt):
        make(tmp_path, {"good": GOOD, "other": (("P10",), stopped)})
    run = make(tmp_path, {"good": (("P1",), broken)}, **change)  # type: ignore[arg-type]
    assert run.trouble


def test_a_finished_run_is_not_resumed(tmp_path: Path) -> None:
    make(tmp_path, {"good": GOOD})
    assert make(tmp_path, {"good": (("P1",), broken)}).trouble


def test_a_failed_measure_does_not_stop_the_others_and_is_retried(tmp_path: Path) -> None:
    run = make(tmp_path, {"broken": (("P9",), broken), "good": GOOD})
    assert run.trouble == ["broken could not be measured: OSError: no disk is left"]
    assert "P1" in run.notes.kept
    assert "P9" not in run.notes.kept
    assert not run.notes.kept["run"]["finished"]


def test_results_before_a_failure_are_saved(tmp_path: Path) -> None:
    def halfway(plan: BenchmarkPlan) -> Iterator[Result]:
        yield from other(plan)
        raise OSError("no disk is left")

    run = make(tmp_path, {"halfway": (("P10", "P9"), halfway)})
    assert run.trouble
    assert run.notes.done("P10")
    assert not run.notes.done("P9")


def test_a_run_without_time_left_starts_nothing_and_can_resume(tmp_path: Path) -> None:
    notes = Notebook(tmp_path / "bench.json")
    notes.begin(ASKED, "a")
    run = Run(notes, Screen(), 500, 1, tmp_path, no_servers, max_seconds=0)
    run.make({"good": Measure(*GOOD)}, "")
    assert run.trouble == ["no time was left for good; the same command resumes"]
    assert notes.begin(ASKED, "a")


@pytest.mark.parametrize("name", ["rest", "latency", "surge", "web", "P6", "P6-whole", "P12", "S6"])
def test_released_names_still_select_a_measure(name: str) -> None:
    assert any(wanted(name, key, measure.results) for key, measure in MEASURES.items())


def test_the_default_run_measures_everything_on_the_page() -> None:
    """``TITLES`` has the results that the manual's benchmark page shows."""
    only = f"{DEFAULT},decade,city"
    selected = [wanted(only, name, measure.results) for name, measure in MEASURES.items()]
    assert set(TITLES) <= set().union(*selected)


def test_a_wrong_ledger_is_an_error_and_is_measured_again(tmp_path: Path) -> None:
    def wrong(_: BenchmarkPlan) -> list[Result]:
        return [Result("P1", "≥ 2", "times", 3.0, rounds=[{"faults": ["one is missing"]}])]

    run = make(tmp_path, {"wrong": (("P1",), wrong)})
    assert run.trouble == ["P1 is NOT EXACT: the verifier found a wrong ledger"]
    assert not run.notes.kept["P1"]["reached"]
    assert not run.notes.done("P1")


def test_only_selects_results_by_measure_name_result_id_or_id_prefix() -> None:
    goals = ("P1", "P10", "P10-roster")
    assert wanted("", "web", goals) == list(goals)
    assert wanted("web", "web", goals) == list(goals)
    assert wanted("P1", "web", goals) == ["P1"]
    assert wanted("p10", "web", goals) == ["P10", "P10-roster"]
    assert wanted("P10-roster", "web", goals) == ["P10-roster"]
    assert wanted("P3", "web", goals) == []


def test_two_runs_cannot_share_a_folder(tmp_path: Path) -> None:
    folder = tmp_path / "bench-run"
    folder.mkdir()
    (folder / "left by one that was killed").touch()
    with own_folder(folder):
        assert not list(folder.iterdir())
        with pytest.raises(Busy), own_folder(folder):
            pass
    assert not folder.exists()


@pytest.mark.parametrize("how", [signal.SIGINT, signal.SIGTERM, signal.SIGKILL])
def test_no_process_is_left_however_the_run_ends(tmp_path: Path, how: signal.Signals) -> None:
    command = ["tests.benchmarks.main", "--only", "limits", "--events", "5000", "--no-docs"]
    bench = subprocess.Popen(
        [sys.executable, "-m", *command, "--var", str(tmp_path)],
        cwd=ROOT,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        text=True,
        # A run in the background ignores Ctrl-C, and so would what it starts.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    )
    family: list[psutil.Process] = []
    for line in bench.stdout or []:
        if "/s" in line:  # in the middle of it
            family = psutil.Process(bench.pid).children(recursive=True)
            bench.send_signal(how)
            break
    assert bench.wait(60) != 0
    assert family
    gone, alive = psutil.wait_procs(family, timeout=30)
    assert len(gone) == len(family), alive
    if how is not signal.SIGKILL:
        assert not (tmp_path / "bench-run").exists()
    assert "limits" not in json.loads((tmp_path / "bench.json").read_text())
