"""Read the people of one shift, or the names of many shifts. All are logged as roster reads."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.agreements.operations.acceptance import flag_pending
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import RosterRow, serialise_roster_row
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from services.activities.core.sign_ups.store.organiser_queries import EXPECTED_STATUSES
from services.activities.staffing.schedule.domain import ScheduledShift
from shared.refusal import Conflict
from shared.security.auth import Identity

MAX_PEOPLE = 20
MAX_SHEET_NAMES = 10_000
MAX_DAY_NAMES = 600
MAX_NAMES_PER_SHIFT = 40


class SheetTooLong(Conflict):
    zh = "值班表超过{limit}人次，请按组织或更短的时间段打印。"
    en = "The duty sheet has more than {limit} names. Choose an organisation or a shorter period."


class _NameList(NamedTuple):
    """A list's name and form in the access log."""

    name: str
    form: str


_DAY_SCHEDULE = _NameList("day_schedule", "page")
_DUTY_SHEET = _NameList("duty_sheet", "paper")


class ShiftPeople(NamedTuple):
    """The first MAX_PEOPLE of each group."""

    accepted: list[RosterRow]  # by name
    applied: list[RosterRow]  # earliest first
    waiting: list[RosterRow]  # in waitlist order


def read_shift_people(shift_id: str, caller: Identity, *, context: Context) -> ShiftPeople:
    """Return a shift's people. Raises NoSuchRoster, OutOfScope."""
    store = context.store
    criteria = Criteria(shift_id=shift_id)
    access = authorise_roster(criteria, caller, context=context)
    groups = [
        store.schedule.list_people(shift_id, EXPECTED_STATUSES, "name_key", MAX_PEOPLE),
        store.schedule.list_people(shift_id, ["applied"], "signed_up_at", MAX_PEOPLE),
        store.schedule.list_people(shift_id, ["waitlisted"], "queue", MAX_PEOPLE),
    ]
    rows = [row for group in groups for row in group]
    guardians = store.people.get_many({key for row in rows if (key := row.get("guardian_id"))})
    if rows:
        phones = sum(map(access.whole_phone, rows))
        log_roster_access(criteria, access, caller, "page", len(rows), phones, context)

    def serialise(row: SignUp) -> RosterRow:
        guardian = guardians.get(row.get("guardian_id") or "")
        name = guardian["name"] if guardian else None
        return serialise_roster_row(row, access.whole_phone(row), name)

    return ShiftPeople(
        *([serialise(row) for row in flag_pending(group, context)] for group in groups)
    )


def read_day_names(
    shifts: Sequence[ScheduledShift],
    period: tuple[datetime, datetime],
    roots: Sequence[str],
    caller: Identity,
    *,
    context: Context,
) -> dict[str, list[str]]:
    """Return the accepted people's names by shift id, for staff who may see ``shifts``.

    A shift has all its names or none. A large one has none, and neither have those that follow
    the day's first MAX_DAY_NAMES people.
    """
    named = []
    total = 0
    for shift in shifts:
        if shift.is_held and 0 < shift.staffing.accepted <= MAX_NAMES_PER_SHIFT:
            total += shift.staffing.accepted
            if total > MAX_DAY_NAMES:
                break
            named.append(shift)
    if not named:
        return {}
    scopes = _find_scopes(named, roots)
    rows = context.store.schedule.list_names(list(scopes), EXPECTED_STATUSES, MAX_SHEET_NAMES)
    _log_names(rows, scopes, period, _DAY_SCHEDULE, caller, context)
    names: dict[str, list[str]] = {}
    for row in sorted(rows, key=lambda row: row["name_key"]):
        names.setdefault(row["shift_id"], []).append(row["name"])
    return names


def read_duty_names(
    shifts: Sequence[ScheduledShift],
    period: tuple[datetime, datetime],
    roots: Sequence[str],
    caller: Identity,
    *,
    context: Context,
) -> dict[str, dict[str, list[str | None]]]:
    """Return the accepted people's names by shift id and role. Raises SheetTooLong.

    None stands for someone who may not be named, and comes last, since the order is by name.
    ``shifts`` are those that the caller may see.
    """
    scopes = _find_scopes(shifts, roots)
    rows = context.store.schedule.list_names(list(scopes), EXPECTED_STATUSES, MAX_SHEET_NAMES + 1)
    if len(rows) > MAX_SHEET_NAMES:
        raise SheetTooLong(limit=MAX_SHEET_NAMES)
    _log_names(rows, scopes, period, _DUTY_SHEET, caller, context)
    shown = context.store.people.shareable_names(
        {row["volunteer_id"] for row in rows}, context.today
    )
    rows.sort(key=lambda row: (row["role"], row["volunteer_id"] not in shown, row["name_key"]))
    names: dict[str, dict[str, list[str | None]]] = {}
    for row in rows:
        by_role = names.setdefault(row["shift_id"], {})
        by_role.setdefault(row["role"], []).append(shown.get(row["volunteer_id"]))
    return names


def _find_scopes(shifts: Sequence[ScheduledShift], roots: Sequence[str]) -> dict[str, str]:
    """Return the organisation path under which each shift's names enter the access log.

    ``roots`` are the paths of the subtrees on display. A shift outside them uses its own path.
    """
    return {
        shift.shift_id: next(
            filter(shift.organisation_path.startswith, roots), shift.organisation_path
        )
        for shift in shifts
    }


def _log_names(
    rows: Sequence[SignUp],
    scopes: dict[str, str],
    period: tuple[datetime, datetime],
    name_list: _NameList,
    caller: Identity,
    context: Context,
) -> None:
    since, until = period
    filters = {"since": since.isoformat(), "until": until.isoformat(), "list": name_list.name}
    for scope, count in Counter(scopes[row["shift_id"]] for row in rows).items():
        entry = {"number": caller.number, "scope": scope, "filter": filters, "form": name_list.form}
        context.store.access_log.append(
            caller.volunteer_id, context.clock(), {**entry, "rows": count, "whole_phones": 0}
        )
