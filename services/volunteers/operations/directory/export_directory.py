"""Export a directory result as a spreadsheet. Phone numbers stay masked, as on the page."""

from services.volunteers.context import Context
from services.volunteers.domain.directory import MAX_EXPORT_ROWS
from services.volunteers.domain.volunteers import STATUS_LABELS
from services.volunteers.operations.directory.rows import DirectoryRow
from services.volunteers.operations.directory.search_directory import list_all_results
from services.volunteers.store.search import Search
from shared.auth import Identity
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.tables import write_csv, write_xlsx

_COLUMNS = (
    ("编号", "Volunteer number"),
    ("姓名", "Name"),
    ("状态", "Status"),
    ("年龄", "Age"),
    ("电话", "Phone"),
    ("组织", "Organisation"),
    ("服务队", "Teams"),
    ("特长", "Skills"),
    ("资格（有效期至）", "Qualifications (valid until)"),
    ("空闲时间", "Availability"),
    ("最近服务", "Last service"),
    ("累计小时", "Total hours"),
    ("累计分钟", "Total minutes"),
)


def export_directory(
    filters: Search, kind: str, language: str, *, actor: Identity, context: Context
) -> bytes:
    """Return a "csv" or "xlsx" file, and log the export. Raises TooManyResults."""
    people = list_all_results(filters, MAX_EXPORT_ROWS, "list_export", actor=actor, context=context)
    index = 0 if language == "zh" else 1
    columns = [labels[index] for labels in _COLUMNS]
    if period := filters.period:
        units = (("小时", "Hours"), ("分钟", "Minutes"))
        columns += [f"{unit[index]} {period.first} – {period.last}" for unit in units]
    rows = (_cells(person, index) for person in people)
    if kind == "csv":
        return write_csv(columns, rows)
    return write_xlsx(columns, rows, ("志愿者", "Volunteers")[index])


def _cells(row: DirectoryRow, language_index: int) -> list[object]:
    join = ("、", ", ")[language_index].join
    qualifications = (
        f"{entry['name']} ({entry['until']})" if entry["until"] else entry["name"]
        for entry in row["all_qualifications"]
    )
    cells: list[object] = [
        row["number"],
        row["name"],
        STATUS_LABELS[row["status"]][language_index],
        row["age"],
        row["phone"],
        row["organisation"],
        join(row["teams"]),
        join(row["skills"]),
        join(qualifications),
        join(WEEKLY_SLOTS[slot][language_index] for slot in row["availability"]),
        row["last_service"],
    ]
    for minutes in (row["minutes"], row["period_minutes"]):
        if minutes is not None:
            cells += [round(minutes / 60, 2), minutes]
    return cells
