"""The throughput benchmark counts correct runs, fails on wrong ones and reports missing peers.

The race compares message consumers that credit the same attendance events to a ledger: "ours" is
Kindhours, and the peers use other libraries. A lap is one timed run of one consumer with one
``choice`` of settings. It is exact if the verifier finds no ``faults``. A ``Field`` holds all
consumers' laps, ``parts`` the servers, and ``plan`` asks for one round of 500 events.

Three peers are broken on purpose: ``absent`` cannot be imported, ``fainting`` exits at once, and
``forgetful`` credits duplicates twice. ``rivals`` maps a result's name to (goal for our rate
divided by the best peer's, peers).
"""

from pathlib import Path

import pytest

from tests.benchmarks import race
from tests.benchmarks.contenders import bare_limit
from tests.benchmarks.entrants import Missing
from tests.benchmarks.measures import ledger
from tests.benchmarks.measures.crediting import Field, _against, compete
from tests.benchmarks.parts import Parts
from tests.benchmarks.plan import BenchmarkPlan
from tests.benchmarks.race import Inexact, Lap, best_choice, run_lap
from tests.benchmarks.screen import Screen

pytestmark = pytest.mark.system

BROKEN = "tests.benchmarks.broken."


@pytest.fixture(scope="module")
def parts(mongo_uri: str, amqp_uri: str, tmp_path_factory: pytest.TempPathFactory) -> Parts:
    return Parts(mongo_uri, amqp_uri, tmp_path_factory.mktemp("bench") / "log")


@pytest.fixture
def plan(parts: Parts) -> BenchmarkPlan:
    return BenchmarkPlan(parts, 500, 1, Screen(), frozenset())


def test_a_lap_measures_time_cpu_and_memory_and_verifies_the_ledger(parts: Parts) -> None:
    lap = run_lap(parts, "kombu_batches", {"batch": 100, "prefetch": 300}, 500)
    assert lap.faults == []
    assert lap.credits == 500
    assert min(lap.rate, lap.seconds, lap.cpu, lap.memory_mb) > 0
    assert lap.aborted == 0  # a single consumer has no write conflicts
    assert not parts.children


def test_a_missing_peer_is_reported_and_skipped(
    plan: BenchmarkPlan, capsys: pytest.CaptureFixture[str]
) -> None:
    absent, fainting = BROKEN + "absent", BROKEN + "fainting"
    names = ["ours", absent, "bare_limit", fainting]
    rivals = {"A": ("≥ 0 ×", ("bare_limit", absent)), "B": ("≥ 0 ×", (fainting,))}
    against_some, against_none = compete(plan, names, rivals)
    assert against_some.reached
    assert f"{absent} was left out" in against_some.note
    assert "a_library_nobody_has" in against_some.note
    assert against_none.value is None
    assert not against_none.wrong
    assert f"left out: {fainting}" in capsys.readouterr().out


def test_the_ledger_row_reports_missing_npm(
    plan: BenchmarkPlan, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The ledger benchmark's peer is medici, an npm package."""
    monkeypatch.setattr(ledger, "MODULES", tmp_path / "nothing was installed")
    (result,) = ledger.measure(plan)
    assert result.value is None
    assert not result.wrong
    assert "medici was left out" in result.note


def test_the_race_fails_without_kindhours(plan: BenchmarkPlan) -> None:
    with pytest.raises(Missing):
        Field().leave_out("ours", "it does not start")


def test_a_wrong_ledger_fails_loudly(plan: BenchmarkPlan) -> None:
    wrong = BROKEN + "forgetful"
    lap = run_lap(plan.parts, wrong, {"messages": 1, "packed": False}, 500)
    assert "505 of 500 attendances were credited" in lap.faults
    with pytest.raises(Inexact, match="505 of 500"):
        best_choice(plan.parts, wrong, (500, 500), plan.say)


def test_a_full_lap_decides_between_close_settings(
    parts: Parts, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Both settings get a short lap of 500 events and, counting as close, a full one of 900."""
    settings = [{"messages": 2, "packed": True}, {"messages": 4, "packed": True}]
    monkeypatch.setattr(bare_limit, "CHOICES", settings)
    monkeypatch.setattr(race, "_CLOSE", 0)
    messages: list[str] = []
    choice, tried = best_choice(parts, "bare_limit", (500, 900), messages.append)
    tries = [line.partition(" messages ")[2][0] for line in messages]
    assert tries[:2] == ["2", "4"]
    assert sorted(tries[2:]) == ["2", "4"]
    assert [row["choice"] for row in tried] == settings
    assert choice == max(tried, key=lambda row: row["rate"])["choice"]


def test_a_round_counts_only_if_it_was_exact() -> None:
    def lap(rate: float, *faults: str) -> Lap:
        return Lap("x", {"batch": 1}, 500, 1.0, rate, 0.1, 1.0, list(faults))

    good = Field(laps={"ours": [lap(30), lap(40)], "other": [lap(10), lap(10)]})
    assert _against("A", "≥ 3 ×", ["other"], good).value == 3.5
    bad = Field(laps={"ours": [lap(30), lap(40, "two are missing")], "other": [lap(10), lap(10)]})
    result = _against("A", "≥ 3 ×", ["other"], bad)
    assert result.value == 3
    assert result.wrong
    assert not result.reached
