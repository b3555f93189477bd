"""The benchmark page states results without goals, and two runs can be compared.

Results are saved under ids. P3 compares Kindhours' crediting rate with the fastest batching
consumer, P4 with a minimal consumer, and P6 compares check-ins with a bare WSGI app; other ids here
are arbitrary. ``Result`` takes (id, goal, unit, value), and ``exact`` says that the ledger was
verified.
"""

import json
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

from tests.benchmarks import features, publish, report
from tests.benchmarks.compare import compare, far, in_lines
from tests.benchmarks.main import main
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


def test_feature_results_replace_only_their_own_rows(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(report, "obstacles", dict)
    for name, value in (("imports", 400), ("directory", 301), ("imports", 300)):
        rows = [features.row(name, value, "s", 300)]
        publish.report_feature(name, rows, publish=True, docs=tmp_path)
    text = (tmp_path / "large-office.md").read_text(encoding="utf-8")
    assert "| imports | 300 s |\n" in text
    assert "| directory | 301 s |\n" in text
    assert "**Limit.** directory: 301 s.\nThis misses the target" in text
    assert text.count("**Limit.**") == 1
    assert "≤" not in text
    assert "benchmarks.figures" not in text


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
    saved = {"machine": MACHINE, "run": {"id": "now"}, "P3": row(12.0)}
    saved |= {"P4": row(9.0, events=5_000), "P6": row(2.0, run="before")}
    assert publish.merge(known, saved) == {"machine": MACHINE, "P6": row(20.0), "P3": row(12.0)}
    for change in ({"cores": "64"}, {"MongoDB": "6"}):
        assert "P6" not in publish.merge({**known, "machine": MACHINE | change}, saved)


def test_the_city_from_another_machine_is_kept_and_names_that_machine():
    published = json.loads((publish.PAGES / "benchmarks.json").read_text(encoding="utf-8"))
    city = {key: value for key, value in published["city-load"].items() if key != "processor"}
    known = {"machine": MACHINE | {"processor": "Older"}, "city-load": city, "P6": row(20.0)}
    merged = publish.merge(known, {"machine": MACHINE, "run": {"id": "now"}})
    assert merged == {"machine": MACHINE, "city-load": city | {"processor": "Older"}}
    page = report.text(published | {"city-load": merged["city-load"]})
    assert "on another machine (Older): The city under load." in page


def test_each_slow_page_of_the_ten_year_county_is_listed_once():
    published = json.loads((publish.PAGES / "benchmarks.json").read_text(encoding="utf-8"))
    decade = published["decade-pages"]
    decade["details"]["pages"] = [
        {"role": role, "path": path, "first": 1, "p50": 1, "p95": p95}
        for role, path, p95 in (
            ("coordinator", "/office/search?word=li", 300),
            ("coordinator", "/office/overview", 250),
            ("organiser", "/office/search?word=wang", 400),
        )
    ]

    text = page(**{"decade-pages": decade})

    assert (
        "| --- |\n"
        "| `/office/search` | organiser | 1 | 400 |\n"
        "| `/office/overview` | coordinator | 1 | 250 |\n"
    ) in text
