"""Keep the rows that a later import repeats when the import that credited them is reversed.

November's file is imported, and then the full ledger, whose November row is left out as a repeat.
November's group notes that in ``repeated_by``. When November's file is reversed, the row passes to
the full ledger and is credited on the terms of its approval.

Hours that a later file states in another form, such as a total, cannot pass to it. They hold the
reversal back until that import is undone.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.imports.earlier_hours.domain import (
    Decision,
    EarlierRow,
    HoursImport,
    VolunteerRows,
    count_minutes,
)
from services.volunteers.imports.earlier_hours.store import EarlierHours


class KeptRow(NamedTuple):
    """A row of a group that is being reversed, and the later import and profile that get it."""

    group: VolunteerRows
    row: EarlierRow
    heir: HoursImport
    volunteer_id: str


class Inheritance(NamedTuple):
    """A later import and its groups, with the rows that have passed to them. Nothing is saved."""

    record: HoursImport
    groups: list[VolunteerRows]
    passed: list[tuple[str, str]]
    """The group id and key of each row that goes on counting, in its old and its new group."""


def find_dependent_import(
    import_id: str, repository: EarlierHours, session: ClientSession | None
) -> HoursImport | None:
    """Return the latest import that would lack hours or a balance without this one.

    One that has credited nothing yet is refused at its approval instead.
    """
    later = repository.list_dependent(import_id, session)
    standing = (row for row in later if row["credited_people"] and row["status"] != "reversing")
    return next(standing, None)


def list_kept_rows(
    groups: Sequence[VolunteerRows], repository: EarlierHours, session: ClientSession
) -> Iterator[KeptRow]:
    """Yield the rows of one import's groups that an approved import repeats, each for the first."""
    groups = [group for group in groups if group.get("repeated_by")]
    if not groups:
        return
    heir_ids = {repeat["import_id"] for group in groups for repeat in group["repeated_by"]}
    heirs = {
        row["_id"]: row for row in repository.find_many(heir_ids, session) if _approval_of(row)
    }
    records = repository.record_ids(
        [repeat["volunteer_id"] for group in groups for repeat in group["repeated_by"]]
    )
    stored = repository.stored_rows(records, groups[0]["import_id"], session)
    # By kept profile: the keys that count without this import.
    credited = {
        records[key][0]: {row.key for row in rows if row.is_approved}
        for key, rows in stored.items()
    }
    for group in groups:
        rows = {row["key"]: row for row in group["rows"]}
        for repeat in group["repeated_by"]:
            volunteer_id = repeat["volunteer_id"]
            if repeat["import_id"] not in heirs or volunteer_id not in records:
                continue
            taken = credited[records[volunteer_id][0]]
            for key in repeat["keys"]:
                if key in rows and key not in taken:
                    taken.add(key)
                    yield KeptRow(group, rows[key], heirs[repeat["import_id"]], volunteer_id)


def pass_on_rows(
    reversed_import: HoursImport,
    groups: Sequence[VolunteerRows],
    repository: EarlierHours,
    session: ClientSession,
) -> list[Inheritance]:
    """Add the kept rows of these groups to the later imports."""
    by_import: defaultdict[str, list[KeptRow]] = defaultdict(list)
    for kept in list_kept_rows(groups, repository, session):
        by_import[kept.heir["_id"]].append(kept)
    return [_inherit(rows, reversed_import, repository, session) for rows in by_import.values()]


def _inherit(
    rows: Sequence[KeptRow],
    reversed_import: HoursImport,
    repository: EarlierHours,
    session: ClientSession,
) -> Inheritance:
    record = rows[0].heir
    by_volunteer: defaultdict[str, list[KeptRow]] = defaultdict(list)
    for kept in rows:
        by_volunteer[kept.volunteer_id].append(kept)
    stored = repository.find_groups(record["_id"], by_volunteer, session)
    approval = _approval_of(record)
    assert approval is not None  # noqa: S101 (only approved imports inherit)
    approvers_ids = repository.record_ids([approval["by"]]).get(approval["by"], [approval["by"]])
    groups = []
    passed: list[tuple[str, str]] = []
    for volunteer_id, own_rows in by_volunteer.items():
        group = stored.get(volunteer_id)
        if group is None:
            group = _open_group(
                record, volunteer_id, approval, is_own=volunteer_id in approvers_ids
            )
            record["credited_people"] += group["status"] == "approved"
        before = count_minutes(group)
        _add_rows(group, own_rows, reversed_import["source"], record["source"])
        if group["status"] == "approved":
            record["credited_minutes"] += count_minutes(group) - before
            for kept in own_rows:
                passed += [(kept.group["_id"], kept.row["key"]), (group["_id"], kept.row["key"])]
        elif record["status"] == "approved":
            record["status"] = "pending"
        groups.append(group)
    # What it left out is in its groups now, so waiting ones can be approved.
    record["depends_on"] = [
        item for item in record.get("depends_on", ()) if item["import_id"] != reversed_import["_id"]
    ]
    return Inheritance(record, groups, passed)


def _approval_of(record: HoursImport) -> Decision | None:
    """Return the latest approval of an import that still stands."""
    if record["status"] in ("rejected", "reversing", "reversed"):
        return None
    return next((item for item in record["decisions"][::-1] if item["action"] == "approve"), None)


def _open_group(
    record: HoursImport, volunteer_id: str, approval: Decision, *, is_own: bool
) -> VolunteerRows:
    """Build the group of somebody who had no new rows. The approver's own waits for a colleague."""
    was_alone = approval.get("decided_alone", False)
    must_wait = is_own and (not was_alone or approval.get("leaves_own_rows", False))
    return {
        "_id": f"{record['_id']}:{volunteer_id}",
        "import_id": record["_id"],
        "volunteer_id": volunteer_id,
        "status": "pending" if must_wait else "approved",
        "approved_by": None if must_wait else approval["by"],
        "decided_alone": was_alone and not must_wait,
        "rows": [],
        "compared_with": {},
    }


def _add_rows(
    group: VolunteerRows, kept_rows: Sequence[KeptRow], old_source: str, new_source: str
) -> None:
    """Add the rows, with the notes of the further imports that repeat them."""
    own_keys = {row["key"] for row in group["rows"]}
    for kept in kept_rows:
        if kept.row["key"] not in own_keys:
            source = new_source if kept.row["source"] == old_source else kept.row["source"]
            group["rows"].append({**kept.row, "source": source})
    repeats = group.setdefault("repeated_by", [])
    for earlier in {kept.group["_id"]: kept.group for kept in kept_rows}.values():
        if spellings := earlier.get("written_as"):
            group["written_as"] = sorted({*group.get("written_as", ()), *spellings})
        repeats += [
            repeat
            for repeat in earlier["repeated_by"]
            if repeat["import_id"] != group["import_id"] and repeat not in repeats
        ]
