"""List imports of earlier hours and their rows, for coordinators."""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import HoursImport, Status, VolunteerRows
from services.volunteers.store import Store
from shared.security.auth import Identity
from shared.spreadsheets import write_csv

_BATCH_SIZE = 500
_HEADINGS = {
    "zh": ("志愿者编号", "姓名", "服务日期", "活动名称", "服务时长（分钟）", "荣誉时数", "来源"),
    "en": ("Volunteer number", "Name", "Date", "Activity", "Minutes", "Honorary hours", "Source"),
}
_BANK_HEADINGS = {
    "zh": ("已支出（分钟）", "余额（分钟）"),
    "en": ("Spent (minutes)", "Balance (minutes)"),
}


class NamedRows(NamedTuple):
    number: str
    name: str
    group: VolunteerRows


class LeftOut(NamedTuple):
    volunteer_id: str
    number: str
    name: str
    minutes: int


def list_imports(
    store: Store, paths: Sequence[str], status: Status | None = None
) -> list[HoursImport]:
    """List the imports of organisations that are now within ``paths``, newest first."""
    records = store.earlier_hours.list_imports(status)
    in_scope = {
        key
        for key in {record["organisation_id"] for record in records}
        if store.organisations.get(key)["path"].startswith(tuple(paths))
    }
    return [record for record in records if record["organisation_id"] in in_scope]


def read_rows(
    record: HoursImport, by: Identity, after: str = "", limit: int = 0, *, context: Context
) -> Iterator[NamedRows]:
    """Yield the import's rows by volunteer, and note the read in their access logs."""
    store = context.store
    groups = store.earlier_hours.rows_of(record["_id"], after, limit)
    while batch := list(islice(groups, _BATCH_SIZE)):
        ids = [group["volunteer_id"] for group in batch]
        store.accesses.record(by.volunteer_id, ids, "hours", context.clock())
        people = {person["_id"]: person for person in store.people.find_many(ids, "number", "name")}
        for group in batch:
            person = people[group["volunteer_id"]]
            yield NamedRows(person["number"], person["name"], group)


def read_left_out(record: HoursImport, by: Identity, *, context: Context) -> list[LeftOut]:
    """List the volunteers with rows dated outside their lives, and log the read."""
    if not (minutes := record.get("impossible_by_volunteer")):
        return []
    context.store.accesses.record(by.volunteer_id, [*minutes], "hours", context.clock())
    return [
        LeftOut(person["_id"], person["number"], person["name"], minutes[person["_id"]])
        for person in context.store.people.find_many(minutes, "number", "name")
    ]


def rows_as_csv(record: HoursImport, by: Identity, language: str, *, context: Context) -> bytes:
    """Return every row of the import, with headings that the import reads.

    A time bank has two more columns, and one more line for each person.
    """
    has_bank = "bank" in record["summary"]
    named = read_rows(record, by, context=context)
    lines = (line for rows in named for line in _list_lines(rows, has_bank=has_bank))
    return write_csv(_HEADINGS[language] + _BANK_HEADINGS[language] * has_bank, lines)


def _list_lines(rows: NamedRows, *, has_bank: bool) -> Iterator[tuple[object, ...]]:
    number, name, group = rows
    for row in group["rows"]:
        honorary = round(row["minutes"] / 60, 3) if row["honorary"] else None
        cells = (number, name, row["date"], row["title"], row["minutes"], honorary, row["source"])
        yield cells + (None, None) * has_bank
    if "bank" in group:
        account = group["bank"]["account"]
        yield (number, name, *[None] * 5, account["spent_minutes"], account["balance_minutes"])
