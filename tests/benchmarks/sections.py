"""The parts of the page behind the goals; each is empty when its figures are not there."""

from pathlib import Path
from typing import Any

from tests.benchmarks import pictures as draw
from tests.benchmarks.entrants import in_words, title_of

FAIRNESS = """All consumers receive the same events, 1% of them twice, and **write the same data**:
journals, outbox events and balances by organisation and month, with the same indexes and majority
writes. The document shape comes from a real Kindhours batch; the other consumers fill it with
`tests/benchmarks/contenders/books.py`. Only Kindhours also validates contracts, checks overlaps,
builds explanations, logs and publishes its events. The **minimal consumer** is an upper bound: a
raw kombu loop with 100 events per message and no checks.

Each consumer uses its best prefetch, concurrency and batch size, chosen in short runs, with
full-size runs for close results. Unbatched consumers have a steady rate and get a tenth of the
events."""
_CONTENDERS = """The median round of each consumer. CPU covers the consumer, publisher, MongoDB and
RabbitMQ; memory covers only the consumer.
"""
_GROWTH = """CPU per credit covers Kindhours and MongoDB. A roster page is 100 rows at a random
position in a roster of the given size.
"""
_OURS = [title_of(name) for name in ("ours", "ours_silent")]
Kept = dict[str, Any]


def figure(value: float | None) -> str:
    """A number as people read it."""
    return "–" if value is None else draw.figure(value)


def contenders(kept: Kept, pictures: Path, link: Path) -> str:
    """Rates, CPU and memory of everybody, as a table and a picture."""
    laps: Kept = {}
    tried: Kept = {}
    for goal in ("P1", "P2", "P3", "P4"):
        details = kept.get(goal, {}).get("details", {})
        laps |= details.get("laps", {})
        tried |= details.get("tried", {})
    if not laps:
        return ""
    middle = {name: sorted(rows, key=_rate)[len(rows) // 2] for name, rows in laps.items()}
    order = sorted(middle, key=lambda name: -_rate(middle[name]))
    rates = {title_of(name): _rate(middle[name]) for name in order}
    draw.bars(pictures / "bench-credits.svg", "credits a second", rates, _OURS)
    lines = [
        "## Throughput\n",
        f"![credits a second]({link}/bench-credits.svg)\n",
        _CONTENDERS,
        "| consumer | setting | credits/s | CPU s per 1,000 | memory MB | events |",
        "|---|---|---|---|---|---|",
    ]
    for name in order:
        row = middle[name]
        lines.append(
            f"| {_title(name)} | {in_words(row['choice'])} | {figure(row['rate'])}"
            f" | {row['cpu']:.3f} | {row['memory_mb']:.0f} | {row['credits']:,} |"
        )
    return "\n".join([*lines, "", _tried(tried)])


def _tried(tried: Kept) -> str:
    lines = ["<details><summary>All settings that were tried</summary>\n"]
    for name, rows in tried.items():
        settings = "; ".join(f"{in_words(row['choice'])}: {figure(row['rate'])}/s" for row in rows)
        lines.append(f"- {title_of(name)}: {settings}")
    return "\n".join([*lines, "\n</details>"])


def latency(kept: Kept, pictures: Path, link: Path) -> str:
    """How long until the hours can be seen."""
    details = kept.get("P7", {}).get("details", {})
    loads = [name for name in ("1/s", "half load", "full load") if name in details]
    if not loads:
        return ""
    labels = [
        name if name == "1/s" else f"{name}, {details[name]['rate']:,.0f}/s" for name in loads
    ]
    values = {word: [details[name][word] for name in loads] for word in ("p50", "p99", "max")}
    title = "check-out response → hours visible, ms"
    draw.groups(pictures / "bench-latency.svg", title, labels, values, powers=True)
    lines = [
        "## Latency\n",
        f"![milliseconds until hours are visible]({link}/bench-latency.svg)\n",
        "Time from the check-out response until the hours are visible. nginx, two services,",
        "MongoDB, RabbitMQ and the load generator share one machine.\n",
        "| load | p50 ms | p99 ms | max ms | rejected |",
        "|---|---|---|---|---|",
    ]
    for label, name in zip(labels, loads, strict=True):
        row = details[name]
        times = " | ".join(figure(row[word]) for word in ("p50", "p99", "max"))
        lines.append(f"| {label} | {times} | {row.get('sent_away', 0):,} |")
    return "\n".join(lines)


def growth(kept: Kept, pictures: Path, link: Path) -> str:
    """What a credit and a roster page cost at each size."""
    cost = kept.get("P14", {}).get("details", {}).get("cpu_us", {})
    pages = kept.get("P14-roster", {}).get("details", {})
    sizes = [size for size in cost if not pages or size in pages] or list(pages)
    if not sizes:
        return ""
    labels = [f"{int(size):,}" for size in sizes]
    values = {}
    if cost:
        values["credit: µs of CPU"] = [cost[size] for size in sizes]
    if pages:
        values["roster page: ms at p50"] = [pages[size]["p50"] for size in sizes]
        values["roster page: ms at p99"] = [pages[size]["p99"] for size in sizes]
    draw.groups(pictures / "bench-growth.svg", "cost at each size", labels, values)
    lines = [
        "## Growth\n",
        f"![cost at each size]({link}/bench-growth.svg)\n",
        _GROWTH,
        "| entries | " + " | ".join(values) + " |",
        "|---|" + "---|" * len(values),
    ]
    for at, label in enumerate(labels):
        lines.append(
            f"| {label} | " + " | ".join(figure(row[at]) for row in values.values()) + " |"
        )
    return "\n".join(lines)


def weights(kept: Kept) -> str:
    """Bytes a credit by collection."""
    details = kept.get("P11", {}).get("details", {})
    if not details:
        return ""
    lines = [
        "## Bytes per credit\n",
        "| collection | documents | on disk | indexes |",
        "|---|---|---|---|",
    ]
    for name, one in sorted(details["collections"].items()):
        each = {word: size / details["credits"] for word, size in one.items()}
        if each["documents"] >= 1:
            figures = " | ".join(figure(each[word]) for word in ("documents", "storage", "indexes"))
            lines.append(f"| {name} | {figures} |")
    return "\n".join(lines)


def ledger(kept: Kept) -> str:
    """Against medici."""
    row = kept.get("ledger", {})
    if row.get("value") is None:
        return f"## Ledger alone\n\n{row['note']}." if row.get("note") else ""
    balance = row["details"]["balance_ms"]
    return f"""## Ledger alone

Events come from memory, without a broker, and each ledger writes its own format.
Comparison: {row["note"]}.

| | Kindhours | medici |
|---|---|---|
| credits a second | {figure(row["ours"])} | {figure(row["other"])} |
| balance of an account with {row["details"]["lines"]:,} lines, nothing cached, ms \
| {figure(balance["ours"])} | {figure(balance["other"])} |

Command: `make bench ONLY=ledger`."""


def limits(kept: Kept) -> str:
    """What the machine gives."""
    details = dict(kept.get("limits", {}).get("details", {}))
    if not details:
        return ""
    if bare := kept.get("P4", {}).get("other"):
        details["credits by the minimal consumer"] = bare
    rows = "\n".join(f"| {name} | {figure(rate)} |" for name, rate in details.items())
    return f"""## Machine limits

| operation | per second |
|---|---|
{rows}

Command: `make bench ONLY=limits`."""


def _title(name: str) -> str:
    return f"**{title_of(name)}**" if name == "ours" else title_of(name)


def _rate(row: Kept) -> float:
    return float(row["rate"])
