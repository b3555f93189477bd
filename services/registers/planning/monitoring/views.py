"""The monitored indicators with each year's result, and their table.

A record's values are entered by hand, or read from the indicator that its ``source`` names.

``direction`` is "rise" or "fall", whichever is better. A result's ``is_met`` is None if the year
cannot be judged.
"""

from collections.abc import Sequence
from typing import cast

from services.registers.context import Context
from services.registers.core.figures.domain.entries import entry_of
from services.registers.core.figures.domain.figures import Period, period_of
from services.registers.core.figures.domain.indicators import Indicator, plain_number
from services.registers.core.figures.store.indicators import at_paths
from services.registers.core.figures.views.indicators import read_indicators
from services.registers.planning.monitoring import domain
from services.registers.planning.monitoring.domain import MonitoringRow, YearResult
from services.registers.planning.monitoring.store import list_monitored
from services.registers.planning.plans.domain.spans import Span
from shared.documents.tables import Cell, Table
from shared.fields import Words
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

_COPIED = MonitoringRow.__required_keys__ - {"id", "results"}
_NOTE = (
    "注：“–”表示该年没有数据。达标情况按最近一个有数据的年份判断；没有目标值的，与基期值比较。",
    (
        "– means no value. The status is that of the latest year with a value. "
        "Without a target, it is compared with the baseline."
    ),
)


def monitored_in(home: OrganisationReplica, year: int, context: Context) -> list[Document]:
    """List the records of the plans that include a year."""
    records = list_monitored(context.store.database, home["_id"])
    return [record for record in records if year in Span.of(record).years]


def monitoring_rows(
    records: Sequence[Document],
    home: OrganisationReplica,
    by: Identity,
    context: Context,
    until: str = "",
) -> list[MonitoringRow]:
    """Add the results up to the day ``until``, by default the end of this year."""
    until = until or period_of(context.today.year).last
    sources = context.store.indicators.get_many({row["source"] for row in records} - {""})
    public = [source for source in sources.values() if not source.confidential]
    years = {year for row in records for year in Span.of(row).years if year <= int(until[:4])}
    read = {
        year: _read_sources(public, home, period_of(year).until(until), by, context)
        for year in years
        if public
    }

    def result(record: Document, year: int) -> YearResult:
        value = domain.entered_values(record).get(year) if year in years else None
        if source := sources.get(record["source"]):
            value = read.get(year, {}).get(source.key)
            # The year is not over. The kind "running" below is unrelated: a total since January.
            is_running = period_of(year).last > min(until, context.today.isoformat())
            can_grow = is_running and source.kind in ("amount", "running")
            # A count that is below its upper limit in June may still exceed it by December.
            if can_grow and record["direction"] == "fall" and domain.is_met(record, value):
                return YearResult(year=year, value=value, is_met=None)
        return YearResult(year=year, value=value, is_met=domain.is_met(record, value))

    return [
        cast(
            MonitoringRow,
            {name: row[name] for name in _COPIED}
            | {"id": row["_id"], "results": [result(row, year) for year in Span.of(row).years]},
        )
        for row in records
    ]


def _read_sources(
    sources: Sequence[Indicator],
    home: OrganisationReplica,
    period: Period,
    by: Identity,
    context: Context,
) -> dict[str, float]:
    """Read the source indicators' values for one year, by key.

    A stock (a level on one day) that was entered only in an earlier year gives no value. Rates such
    as % cannot be added up, so only ``home``'s own latest entry counts.
    """
    store = context.store.indicators
    rates = {row.key for row in sources if row.kind != "ratio" and domain.is_rate(row.unit)}
    summed = {row.key: row for row in sources if row.key not in rates}
    parts = store.get_many({key for row in summed.values() for key in row.parts} - summed.keys())
    readings = read_indicators((summed | parts).values(), [home], period, by, context)[home["_id"]]
    # Require data for all ``parts``: a ratio's two indicators, or else the indicator itself.
    current = {key for key, row in readings.items() if row.has_entries or row.recorded is not None}
    values = {key: readings[key].value for key, row in summed.items() if current >= {*row.parts}}
    entries = store.entry_rows(rates, period, at_paths([home["path"]])) if rates else []
    # An entry's ``kind`` is its indicator's key. The latest entry overwrites the others.
    for entry in sorted(entries, key=lambda row: (row["day"], row.get("at", ""))):
        values[entry["kind"]] = entry_of(entry, home["path"]).value
    return {key: plain_number(value) for key, value in values.items() if value is not None}


def describe_target(row: MonitoringRow) -> Words:
    rises = row["direction"] == "rise"
    if row["target"] is None:
        return ("提高", "Rise") if rises else ("降低", "Fall")
    text = f"{'≥' if rises else '≤'}{row['target']}"
    return text, text


def describe_status(row: MonitoringRow) -> tuple[Words, str]:
    """Return the status, which names the year on which it rests, and its badge's tone."""
    for result in reversed(row["results"]):
        year = result["year"]
        if result["is_met"]:
            return (f"{year}年达标", f"Met in {year}"), "success"
        if result["is_met"] is not None:
            return (f"{year}年未达标", f"Not met in {year}"), "warning"
    if any(result["value"] is not None for result in row["results"]):
        return ("待全年数据", "Year not over"), "secondary"
    return ("暂无数据", "No value"), "secondary"


def monitoring_tables(
    rows: Sequence[MonitoringRow],
    last_year: int,
    language: str,
    *,
    has_numbers: bool = False,
    missing: str = "–",
) -> list[Table]:
    """Build a table for each plan. Values are text, which Word does not round, or numbers."""
    # Used as an index into (Chinese, English) pairs.
    english = language == "en"
    tables = []

    def cell(value: float | None) -> Cell:
        if value is None:
            return missing
        return value if has_numbers else str(value)

    for span in sorted({*map(Span.of, rows)}):
        own = [row for row in rows if Span.of(row) == span]
        years = [year for year in span.years if year <= last_year]
        has_areas = any(row["area"] for row in own)
        heads = [*([("领域", "Area")] * has_areas), ("指标", "Indicator"), ("单位", "Unit")]
        heads += [("基期值", "Baseline"), *((str(year), str(year)) for year in years)]
        heads += [("目标", "Target"), ("达标情况", "Status"), ("责任单位", "Department")]
        cells: list[list[Cell]] = [
            [
                *([row["area"]] * has_areas),
                *(row["title"], row["unit"], cell(row["baseline"])),
                *(cell(result["value"]) for result in row["results"][: len(years)]),
                describe_target(row)[english],
                describe_status(row)[0][english],
                row["department"],
            ]
            for row in own
        ]
        title = f"Monitoring {span.label}" if english else f"{span.label}年规划监测表"
        tables.append(Table(title, [head[english] for head in heads], cells, _NOTE[english]))
    return tables
