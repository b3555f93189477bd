"""A duty's members, when each is available, and their leave.

Putting a newcomer into May's draft also makes her a member, with May as the entry's ``month``.
Confirming the draft sets that ``month`` to None.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.publishing.operations.drafts import UnknownPerson, UnknownTeam
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.terminations import ending_cause
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.filling import MAX_PEOPLE
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.pattern import add_months
from services.activities.staffing.duties.domain.records import Duty, Entry, EntryKind
from services.activities.staffing.duties.operations.months import (
    Result,
    change_month,
    get_editable,
    load_month,
)
from shared.ids import command_id, new_id
from shared.refusal import Conflict, Invalid, NotFound
from shared.security.auth import Identity

MAX_LEAVE_DAYS = 366


class TooManyMembers(Conflict):
    zh = "一项值班最多有{limit}名值班人员。请只添加需要的服务队或人员。"
    en = "A duty can have at most {limit} people. Add only the teams or people that you need."


class NotAMember(NotFound):
    zh = "这位志愿者不在值班人员中。"
    en = "This volunteer is not one of the duty's people."


class NoSuchLeave(NotFound):
    zh = "未找到这条请假记录。"
    en = "Leave not found."


class LeavePeriodInvalid(Invalid):
    zh = "请假的最后一天不能早于第一天或今天，一次最长{days}天。"
    en = "Leave cannot end before it starts or before today, and lasts at most {days} days."


@dataclass(frozen=True, slots=True)
class AddMembers:
    """A request to add people by id, a team's members, or everyone in the duty's organisation."""

    duty_id: str
    by: Identity
    volunteer_ids: Sequence[str] = ()
    team_id: str | None = None
    everyone: bool = False


@dataclass(slots=True)
class Returned:
    """The shifts that leave had taken: those drafted again, and those that others now have."""

    drafted: int = 0
    covered: int = 0


def build_entry(
    kind: EntryKind, month: Month, volunteer_id: str, context: Context, /, **fields: Any
) -> Entry:
    common = {"_id": new_id(), "duty_id": month.duty["_id"], "at": context.clock()}
    return cast(Entry, {**common, "kind": kind, "volunteer_id": volunteer_id, **fields})


def build_change(
    kind: EntryKind, month: Month, volunteer_id: str, cell: Cell, context: Context
) -> Entry:
    """Build an addition or a removal.

    ``basis`` records the state of her sign-up. The entry applies only while that is unchanged, so a
    draft never overrules her own later sign-up or withdrawal.
    """
    basis = month.basis(volunteer_id, cell)
    return build_entry(
        kind, month, volunteer_id, context, month=month.key, cell_id=cell.id, basis=basis
    )


def require_in_scope(person: VolunteerReplica | None, by: Identity, field: str) -> None:
    """Allow only the people of the caller's organisations. Raises UnknownPerson."""
    is_known = person is not None and person["status"] != "left"
    if not (person and is_known and by.reaches("organiser", person["organisation_path"])):
        raise UnknownPerson(field=field)


def enrol(
    volunteer_ids: Iterable[str], month: Month, context: Context, *, is_drafted: bool = False
) -> list[Entry]:
    """Return the member entries to save. Raises TooManyMembers.

    Someone who joins only through the month's draft leaves again if that is discarded.
    """
    volunteer_ids = list(volunteer_ids)
    new_ids = [key for key in dict.fromkeys(volunteer_ids) if key not in month.members]
    if new_ids and len(month.members) + len(new_ids) > MAX_PEOPLE:
        raise TooManyMembers(limit=MAX_PEOPLE)
    # No weekdays means her profile's availability, and no limit means the duty's limit.
    fields: Entry = {
        "weekdays": [],
        "monthly_limit": None,
        "month": month.key if is_drafted else None,
    }
    new = [build_entry("member", month, key, context, **fields) for key in new_ids]
    return new if is_drafted else new + settle_members(volunteer_ids, month)


def settle_members(volunteer_ids: Iterable[str], month: Month) -> list[Entry]:
    """Return the entries of those who had joined through a draft, as lasting ones."""
    entries = (entry for key in set(volunteer_ids) for entry in month.entries_of("member", key))
    return [entry | {"month": None} for entry in entries if entry.get("month")]


def list_everyone(duty: Duty, by: Identity, context: Context) -> list[str]:
    """Return the active people of the duty's organisation, up to one more than a duty may have.

    The caller is left out: whoever plans a duty adds herself by name if she serves in it.
    """
    host = context.store.replicas.final_successor(duty["organisation_id"])
    is_reached = host is not None and by.reaches("organiser", host["path"])
    path = host["path"] if host and is_reached else duty["organisation_path"]
    # One extra row may be the caller, and the other shows that there are too many.
    people = context.store.duties.list_active_people([path], None, MAX_PEOPLE + 2)
    return [row["_id"] for row in people if row["_id"] != by.volunteer_id][: MAX_PEOPLE + 1]


def add_members(message: AddMembers, *, context: Context) -> int:
    """Add the people, and count the new ones. Raises UnknownPerson, UnknownTeam, TooManyMembers."""
    store = context.store
    by = message.by
    duty = get_editable(message.duty_id, by, context)
    ids = list(message.volunteer_ids)
    people = store.people.get_many(ids)
    for key in ids:
        require_in_scope(people.get(key), by, "volunteer_ids")
    if message.team_id:
        team = store.replicas.teams([message.team_id]).get(message.team_id)
        if not (team and team["status"] == "active"):
            raise UnknownTeam(field="team_id")
        by.must_reach("organiser", team["organisation_path"])
        members = store.duties.list_active_people(
            by.paths("organiser"), team["_id"], MAX_PEOPLE + 1
        )
        ids += (person["_id"] for person in members)
    if message.everyone:
        ids += list_everyone(duty, by, context)

    def change(month: Month, session: ClientSession) -> int:
        store.duty_entries.put(enrol(ids, month, context), session)
        return len(set(ids) - month.members.keys())

    return _change(message.duty_id, by, change, context) or 0


def change_member(
    duty_id: str, volunteer_id: str, fields: Entry, by: Identity, *, context: Context
) -> None:
    """Set a member's ``weekdays`` and ``monthly_limit``. Raises NotAMember."""

    def change(month: Month, session: ClientSession) -> None:
        # Editing a member who joined through a draft makes her a lasting one.
        member = require_member(month, volunteer_id) | fields | {"month": None}
        entries = month.entries_of("member", volunteer_id)
        # A merge of profiles leaves several entries. The edited one overrides the others.
        if other_ids := [entry["_id"] for entry in entries if entry["_id"] != member["_id"]]:
            member["replaces"] = other_ids
        context.store.duty_entries.put([member], session)

    _change(duty_id, by, change, context)


def remove_member(duty_id: str, volunteer_id: str, by: Identity, *, context: Context) -> None:
    """Remove a member with her leave, standing assignments and drafted shifts.

    Her confirmed shifts stay. Raises NotAMember.
    """

    def change(month: Month, session: ClientSession) -> None:
        require_member(month, volunteer_id)
        context.store.duty_entries.delete_member(duty_id, volunteer_id, session)

    _change(duty_id, by, change, context)


def record_leave(
    duty_id: str, volunteer_id: str, period: tuple[date, date], by: Identity, *, context: Context
) -> Entry:
    """Record a member's leave, which drafts the removal of her shifts in it. No reason is stored.

    Raises NotAMember, LeavePeriodInvalid.
    """
    first, last = period
    leave_id = command_id()

    def change(month: Month, session: ClientSession) -> None:
        require_member(month, volunteer_id)
        if last < max(first, context.today) or (last - first).days >= MAX_LEAVE_DAYS:
            raise LeavePeriodInvalid(field="last_day", days=MAX_LEAVE_DAYS)
        days = {"first_day": first.isoformat(), "last_day": last.isoformat()}
        entry = build_entry("leave", month, volunteer_id, context, _id=leave_id, **days)
        context.store.duty_entries.put([entry], session)

    _change(duty_id, by, change, context)
    return _require_leave(duty_id, leave_id, context)


def list_vacated(leave: Entry, by: Identity, *, context: Context) -> list[Cell]:
    """List the cells in which the leave drafts the removal of a confirmed shift, in time order."""
    duty = get_editable(leave["duty_id"], by, context)
    volunteer_id = leave["volunteer_id"]
    return [
        cell
        for month in _load_months_of(leave, duty, by, context)
        for cell in month.cells
        if (seat := cell.find_seat(volunteer_id))
        and seat.cause == "leave"
        and cell.day.isoformat() <= (leave["last_day"] or "")
        and leave["first_day"] <= cell.last_day.isoformat()
    ]


def _load_months_of(leave: Entry, duty: Duty, by: Identity, context: Context) -> Iterator[Month]:
    """Yield the months, from this one on, whose shifts the leave may overlap."""
    # A night shift that starts on the day before also overlaps the leave.
    eve = date.fromisoformat(leave["first_day"]) - timedelta(days=1)
    first = max(eve, context.today).replace(day=1)
    while first.isoformat() <= (leave["last_day"] or ""):
        yield load_month(duty, first, by, context)
        first = add_months(first, 1)


def cancel_leave(duty_id: str, leave_id: str, by: Identity, *, context: Context) -> Returned:
    """Delete the leave, and draft its member and her family into the shifts that it took.

    Raises NoSuchLeave.
    """

    def change(this_month: Month, session: ClientSession) -> Returned:
        leave = _require_leave(duty_id, leave_id, context)
        returned = Returned()
        for month in _load_months_of(leave, this_month.duty, by, context):
            context.store.duty_entries.put(_give_back(leave, month, returned, context), session)
        context.store.duty_entries.delete([leave], session)
        return returned

    return _change(duty_id, by, change, context) or Returned()


def _give_back(leave: Entry, month: Month, returned: Returned, context: Context) -> list[Entry]:
    """Return the additions for the shifts that this leave took, and count them in ``returned``."""
    key = leave["volunteer_id"]
    taken = [
        cell
        for cell in month.cells
        if (row := month.sign_ups.get((cell.shift_id, key)))
        and (row["role_id"], ending_cause(row)) == (cell.role_id, "leave")
        and cell.is_open
        and month.find_leave(key, cell)
    ]
    # Work out the month again, in memory, as it will be without this leave.
    month.reseat([entry for entry in month.entries if entry["_id"] != leave["_id"]])
    additions = []
    for cell in taken:
        if month.find_leave(key, cell):  # other leave covers it too
            continue
        if cell.find_seat(key):  # her weekly or fortnightly assignment drafts her again
            returned.drafted += 1
        elif cell.missing:
            additions.append(build_change("addition", month, key, cell, context))
            month.draft(key, cell)
            returned.drafted += 1
        else:
            returned.covered += 1
            continue
        additions += _give_back_to_family(key, cell, month, context)
    return additions


def _give_back_to_family(key: str, cell: Cell, month: Month, context: Context) -> list[Entry]:
    """Return the additions for the relatives whose places ended with this volunteer's leave.

    A mother and her daughter who signed up together both lose their places if either has leave.
    """
    guardian_ids = {key, month.sign_ups[cell.shift_id, key].get("guardian_id") or key}
    relative_ids = [
        row["volunteer_id"]
        for row in month.sign_ups.values()
        if (row["shift_id"], row["role_id"]) == (cell.shift_id, cell.role_id)
        and row.get("guardian_id") in guardian_ids
        and ending_cause(row) == "leave"
    ]
    additions = []
    for relative_id in relative_ids:
        if cell.missing and month.can_appear(relative_id, cell):
            additions.append(build_change("addition", month, relative_id, cell, context))
            month.draft(relative_id, cell)
    return additions


def load_members(duty_id: str, by: Identity, context: Context) -> Month:
    """Return this month, which holds the duty's people and all their coming leave."""
    duty = get_editable(duty_id, by, context)
    return load_month(duty, context.today.replace(day=1), by, context)


def require_member(month: Month, volunteer_id: str) -> Entry:
    if volunteer_id not in month.members:
        raise NotAMember()
    return month.members[volunteer_id]


def _require_leave(duty_id: str, leave_id: str, context: Context) -> Entry:
    entry = context.store.duty_entries.get(duty_id, leave_id)
    if entry is None or entry["kind"] != "leave":
        raise NoSuchLeave()
    return entry


def _change(
    duty_id: str,
    by: Identity,
    change: Callable[[Month, ClientSession], Result],
    context: Context,
) -> Result | None:
    """Run ``change`` under the duty's lock. A retried command skips it and returns None.

    Members and leave belong to no month, so the current one serves to load them.
    """
    return change_month(duty_id, context.today.replace(day=1), by, change, context)
