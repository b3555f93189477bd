"""The benchmark page states results without goals, and two runs can be compared.

Results are saved under ids. P3 compares Kindhours' crediting rate with the fastest batching
consumer, P4 with a minimal consumer, and P6 compares check-ins with a bare WSGI app; other ids here
are arbitrary. ``Result`` takes (id, goal, unit, value), and ``exact`` says that the ledger was
verified.
"""

import json
from pathlib import Path
from typing import Any

from click.testing import CliRunner

from tests.benchmarks import features, publish, report
from tests.benchmarks.compare import compare, far, in_lines
from tests.benchmarks.main import main
from tests.benchmarks.measures import DEFAULT
from tests.benchmarks.measures.rush import compare_releases
from tests.benchmarks.releases import BASELINE, CURRENT
from tests.benchmarks.result import Result

MACHINE = {"processor": "x", "cores": "2", "memory": "8 GiB", "system": "Debian", "python": "3"}
MACHINE |= {"MongoDB": "8", "RabbitMQ": "4", "nginx": "1"}


def row(value: float, *, events: int = 50_000, run: str = "now", **more: Any) -> dict[str, Any]:
    """Return a saved result: ``value`` times the peer's rate, where the goal is 10 times."""
    result = Result("P1", "≥ 10 ×", "times", value, ours=value, other=1.0, exact=True, **more)
    return {**result.row(), "asked": {"events": events, "rounds": 3}, "run": run}


def page(**results: Any) -> str:
    """Render the benchmark page from these results, given by id."""
    return report.text({"machine": MACHINE, **results})


def test_the_page_states_a_result_the_same_way_whatever_its_goal() -> None:
    missed = row(4.0)
    text = page(P4=missed)
    assert "| Credits against the minimal consumer | 4 | 1 | 4 × |\n" in text
    assert text == page(P4=missed | {"goal": "≥ 1 ×", "reached": True})


def test_the_page_discloses_repeats_gaps_and_failed_verification() -> None:
    text = page(P3=row(12.0), P4=row(12.0) | {"exact": False}, P6=row(12.0, run="later"))
    assert "Measured separately on later: Check-ins against a bare WSGI app." in text
    assert "Not measured: Sign-ups per second in a rush;" in text
    assert "**Not verified:** Credits against the minimal consumer." in text
    assert "`kindhours verify` passed" not in text


def rush_round(release: str, rate: float, idle: float | None = None) -> dict[str, Any]:
    """Return a saved round of the rush, in which every figure but the idle CPU is ``rate``."""
    phases = ("sign_up", "check_in", "check_out")
    return {
        **{phase: {"per_second": rate, "cpu_ms": rate} for phase in phases},
        "release": release,
        "people": 3_000,
        "idle_cpu_percent": idle,
        "first_start_memory_mib": rate,
        "memory_mib": rate,
    }


def test_the_previous_release_is_compared_in_the_results_but_not_on_the_page() -> None:
    rounds = [rush_round(CURRENT, 100, 3), rush_round(BASELINE, 250, 4), rush_round(CURRENT, 150)]
    compared = compare_releases(rounds)
    assert compared["idle CPU, % of a core"] == {CURRENT: 3, BASELINE: 4, "ratio": 0.75}
    assert compared["memory after the first start, MiB"]["ratio"] == 0.5
    assert compared["memory after the rush, MiB"]["ratio"] == 0.5
    assert compare_releases(rounds[:1]) == {}

    text = page(S11=row(0.5, rounds=rounds, details=compared))
    assert "| Sign-ups | 100, 150 | 100, 150 |" in text
    assert "250" not in text
    assert BASELINE not in text


def test_a_single_benchmark_replaces_only_its_own_results(tmp_path: Path) -> None:
    for name, value in (("imports", 400), ("directory", 301), ("imports", 300)):
        rows = [features.row(name, value, "s", 300)]
        publish.report_feature(name, rows, publish=True, docs=tmp_path)
    saved = json.loads((tmp_path / "benchmarks.json").read_text(encoding="utf-8"))["single"]
    values = {name: run["rows"][0]["value"] for name, run in saved.items()}
    assert values == {"imports": 300, "directory": 301}


def test_the_page_names_every_single_benchmark() -> None:
    names = [
        path.stem
        for path in Path(__file__).parent.glob("*.py")
        if "\n@publish_option\n" in path.read_text(encoding="utf-8")
    ]
    assert names
    assert [name for name in names if f"`{name}`" not in page()] == []


def test_lower_is_better_for_goals_with_an_upper_limit() -> None:
    assert Result("P8", "≤ 0.03", "round trips", 0.02, exact=True).reached
    assert not Result("P8", "≤ 0.03", "round trips", 0.04, exact=True).reached
    assert not Result("P8", "≤ 0.03", "round trips", 0.02).reached
    assert Result("ledger", "", "times", 0.02).reached is None


def test_two_runs_are_compared_side_by_side(tmp_path: Path) -> None:
    """P3 differs in its number of events and P4 is from the same run, so both are left out."""
    rounds = [{"ours": 8.0, "other": 1.0}, {"ours": {"rate": 26.0}, "other": {"rate": 2.0}}]
    rows = compare(
        {
            "P1": row(12.0, rounds=rounds) | {"pace": {"cpu": 3000, "disk": 500, "wake": 40}},
            "P2": row(11.0),
            "P3": row(5.0),
            "P4": row(5.0),
            "machine": MACHINE,
        },
        {
            "P1": row(10.0, run="before") | {"pace": {"cpu": 2000, "disk": 600, "wake": 50}},
            "P2": row(11.0, run="before"),
            "P3": row(5.0, run="before", events=500),
            "P4": row(5.0),
        },
    )
    assert rows["P1"]["percent"] == 20.0
    assert far(rows["P1"])
    assert not far(rows["P2"])
    assert set(rows) == {"P1", "P2"}
    assert "far apart" in in_lines(rows, "old.json")[1]


def test_the_command_compares_runs_and_rejects_unknown_measures(
    tmp_path: Path,
) -> None:
    run = {"id": "now", "asked": {"events": 500, "rounds": 1}, "finished": True}
    for name, value in (("old.json", 10.0), ("bench.json", 11.0)):
        saved = {"run": run, "machine": MACHINE, "P1": row(value, events=500, run=name)}
        (tmp_path / name).write_text(json.dumps(saved), encoding="utf-8")
    words = ["--no-measure", "--var", str(tmp_path), "--compare", str(tmp_path / "old.json")]
    result = CliRunner().invoke(main, words)
    assert result.exit_code == 0, result.output
    assert "+10.0%" in result.output
    unknown = CliRunner().invoke(main, ["--only", "P99", "--var", str(tmp_path)])
    assert unknown.exit_code == 2
    assert "rush, county" in unknown.output


def test_only_complete_runs_from_one_machine_are_published() -> None:
    known = {"machine": {**MACHINE, "python": "2"}, "P6": row(20.0), "P3": row(1.0)}
    saved = {"machine": MACHINE, "run": {"id": "now", "asked": {"only": "P3"}}, "P3": row(12.0)}
    saved |= {"P4": row(9.0, events=5_000), "P6": row(2.0, run="before")}
    assert publish.merge(known, saved) == {"machine": MACHINE, "P6": row(20.0), "P3": row(12.0)}
    for change in ({"cores": "64"}, {"MongoDB": "6"}):
        assert "P6" not in publish.merge({**known, "machine": MACHINE | change}, saved)


def test_the_default_run_leaves_no_earlier_result() -> None:
    known = {"machine": MACHINE, "decade-pages": row(1.0), "P6": row(2.0), "single": {"day": {}}}
    saved = {"machine": MACHINE, "run": {"id": "now", "asked": {"only": DEFAULT}}, "P3": row(12.0)}
    saved["city-load"] = row(1.0, run="before")
    assert publish.merge(known, saved) == {"machine": MACHINE, "P3": row(12.0)}


def test_the_published_page_is_the_one_that_its_results_give() -> None:
    results = json.loads((publish.PAGES / "benchmarks.json").read_text(encoding="utf-8"))
    assert (publish.PAGES / "benchmarks.md").read_text(encoding="utf-8") == report.text(results)


def test_the_ten_year_county_has_figures_only_once_it_is_measured() -> None:
    details = {
        "pages": [{"p95": 300}, {"p95": 250}, {"p95": 400}],
        "rush": {"memory_mib": 2_000},
        "seconds": {"restore": 30, "full": 90},
    }
    text = page(**{"decade-pages": row(400, details=details)})
    assert "| The slowest page at p95, ms | 400 |" in text
    assert "slowest page" not in page(P3=row(1.0))
    assert "ten-year county" not in page(P3=row(1.0))
