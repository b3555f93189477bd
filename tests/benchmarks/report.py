"""The page of benchmarks, from what a run kept: goals first, then what stands behind them."""

import tomllib
from pathlib import Path
from typing import Any

from tests.benchmarks import features, sections
from tests.benchmarks.notebook import SERVERS
from tests.benchmarks.result import lead
from tests.benchmarks.sections import figure

TITLES = {
    "S1": "Idle CPU",
    "S2": "Idle memory",
    "S6": "Certificate PDF",
    "P1": "Credits/s against stock nameko",
    "P2": "Credits/s against the fastest unbatched consumer",
    "P3": "Credits/s against the fastest batching consumer",
    "P4": "Credits/s against the minimal consumer",
    "P5": "Outbox relay against nameko's dispatcher",
    "P6-whole": "Check-ins/s, whole system",
    "P7": "Check-out to visible hours, half load",
    "P7-calm": "Check-out to visible hours, light load",
    "P8": "MongoDB round trips, batches of 200",
    "P9": "Credits/s on one account against many",
    "P10": "Balance request",
    "P10-roster": "Paging through a roster of 10,000, 100 rows at a time",
    "P11": "Storage with indexes",
    "P12": "Goodput at twice the capacity for a minute",
    "P13": "Credits/s with a large backlog against a small one",
    "P14": "CPU per credit as the ledger grows",
    "P14-roster": "Roster page time as the roster grows",
    "ledger": "Ledger against medici",
    "limits": "Machine limits",
}
_OBSTACLES = Path(__file__).with_name("obstacles.toml")


def write(kept: dict[str, Any], folder: Path, pictures: Path) -> Path:
    """Write benchmarks.md; what was not measured is left out."""
    folder.mkdir(parents=True, exist_ok=True)
    pictures.mkdir(parents=True, exist_ok=True)
    path = folder / "benchmarks.md"
    path.write_text(text(kept, pictures, pictures.relative_to(folder)), encoding="utf-8")
    return path


def text(kept: dict[str, Any], pictures: Path, link: Path) -> str:
    """The whole page; its pictures are drawn into ``pictures``, which it calls ``link``."""
    found = {name: kept[name] for name in TITLES if name in kept}
    why = tomllib.loads(_OBSTACLES.read_text(encoding="utf-8"))
    parts = [
        _head(kept.get("machine", {})),
        _goals({name: row for name, row in found.items() if row["goal"]}),
        _missed(found, why),
        features.section(kept.get("features", {}), why["missed"]),
        sections.contenders(kept, pictures, link),
        sections.latency(kept, pictures, link),
        sections.growth(kept, pictures, link),
        sections.weights(kept),
        sections.ledger(kept),
        sections.limits(kept),
    ]
    return "\n".join(part.strip() + "\n" for part in parts if part)


def _head(machine: dict[str, str]) -> str:
    rows = "\n".join(
        f"| {name} | {value} |" for name, value in machine.items() if name not in SERVERS
    )
    return f"""# Benchmarks

`make bench` generates this page, and resumes if interrupted. It saves every round in
`var/bench.json`, and full-size runs also in `docs/benchmarks.json`. A credit is one check-out
posted to the hours ledger.

## Method

A round counts only if its ledger passes verification. Each ratio is the median over interleaved
rounds, so it can differ from the ratio of the two median rates. Rates apply only to this machine.

{sections.FAIRNESS}

| Environment | |
|---|---|
{rows}
"""


def _goals(found: dict[str, Any]) -> str:
    if not found:
        return ""
    lines = [
        "## Results\n",
        "Rows are measured separately and not repeated for every release. Those on servers older",
        "than MongoDB 8.0 and RabbitMQ 4.2 may not reflect a current installation.\n",
        "| Measurement | Result | Target | Met | Events × rounds | Servers | Verified | Command |",
        "|---|---|---|---|---|---|---|---|",
    ]
    for name, row in found.items():
        size = f"{row['asked']['events']:,} × {row['asked']['rounds']}"
        measured = row["value"] is not None
        rates = f" ({figure(row['ours'])} against {figure(row['other'])})" if row["other"] else ""
        lines.append(
            f"| {TITLES[name]} | **{figure(row['value'])}** {row['unit']}{rates} | {row['goal']}"
            f" | {_yes(row['reached']) if measured else '–'} | {size} | {row.get('servers', '–')}"
            f" | {_yes(row['exact']) if measured else '–'} | `make bench ONLY={name}` |"
        )
    notes = [f"- {TITLES[name]}: {row['note']}." for name, row in found.items() if row["note"]]
    return "\n".join([*lines, "", *notes])


def _yes(what: Any) -> str:
    return "yes" if what else "**no**"


def _missed(found: dict[str, Any], why: dict[str, Any]) -> str:
    """How far each goal is missed, and what stands in the way: gone once it is reached."""
    lines = []
    for name, row in found.items():
        if not row["goal"] or row["reached"] or row["value"] is None:
            continue
        short = (1 - lead(row["goal"], row["value"])) * 100
        far_ = f"{short:.0f} % short of the target" if row["exact"] else "verification failed"
        reason = why.get("missed", {}).get(name, "Not investigated.").strip()
        words = f"- **{TITLES[name]}**: {figure(row['value'])} {row['unit']}, {far_}."
        lines.append(" ".join([words, *_at_most(name, found), reason]))
    return "\n".join(["## Missed targets\n", *lines]) if lines else ""


def _at_most(name: str, found: dict[str, Any]) -> list[str]:
    """Describe the upper bound: the minimal consumer's ratio to the same rival."""
    bare, rival = found.get("P4", {}).get("other"), found[name]["other"]
    if name not in ("P1", "P2", "P3") or not bare or not rival:
        return []
    return [f"The minimal consumer reaches {figure(bare / rival)} times here."]
