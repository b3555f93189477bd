"""The day's list: a page of the roster, grouped by role, with each person's state and actions."""

import hashlib
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from services.activities.context import Context
from services.activities.core.agreements.operations.acceptance import flag_pending
from services.activities.core.attendance.domain.roll_call import undoable_action
from services.activities.core.attendance.operations.arrival_list import (
    ArrivalList,
    shortlist_arrivals,
)
from services.activities.core.programme.domain.lifecycle import find_ending, find_shift
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.arrivals import arrival_state
from services.activities.core.sign_ups.domain.questions import REMARK_ID, answers_to
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import (
    format_phone,
    roster_flags,
    valid_intervals,
)
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from services.activities.on_site.day.operations.pairs import can_be_checked
from shared.contracts.activity_fields import is_withheld
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity

PAGE_SIZE = 50
_LAST_PART = timedelta(minutes=15)
_EXPECTED = ("accepted", "no_show")
_WAITING = ("waitlisted", "applied")


@dataclass(frozen=True, slots=True)
class Day:
    """A shift as its page shows it.

    ``phase`` is draft, cancelled, early (check-in is not open yet), open, over (check-out only),
    closed, or ended (by hand).
    """

    activity: Activity
    shift: Shift
    phase: str
    opens_at: datetime
    closes_at: datetime
    has_started: bool

    @property
    def can_add_people(self) -> bool:
        return self.phase in ("early", "open")

    @property
    def can_switch_joining(self) -> bool:
        return self.can_add_people and not is_withheld(self.activity)

    def role_name(self, role_id: str) -> str:
        names = (role["name"] for role in self.shift["roles"] if role["role_id"] == role_id)
        return next(names, "")


@dataclass(frozen=True, slots=True)
class Visit:
    """A check-in by ``method``, and its check-out if there is one."""

    attendance_id: str
    came_at: datetime
    method: str
    left_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Person:
    """A row. ``state`` is absent, here or left; ``undo`` is the action that can be undone."""

    sign_up_id: str
    volunteer_id: str
    name: str
    number: str  # only to tell namesakes apart
    phone: str | None
    role_id: str
    status: str
    state: str
    visits: list[Visit]
    undo: str | None
    flags: list[str]
    remark: str
    children_along: int
    is_caller: bool
    joined_at_door: bool
    needs_check: bool  # staff should ask whether a second profile is also this volunteer's
    version: str = ""  # changes whenever the row does

    @property
    def is_waiting(self) -> bool:
        return self.status in _WAITING


@dataclass(frozen=True, slots=True)
class Search:
    text: str = ""
    only_absent: bool = False
    cursor: str | None = None


@dataclass(frozen=True, slots=True)
class DayList:
    """People by role id; those still waiting for a place are under "".

    ``arrivals`` are those who wait at the door. ``version`` changes whenever anything in
    ``groups`` or ``arrivals`` does.
    """

    groups: dict[str, list[Person]]
    next_cursor: str | None
    counts: dict[str, int]
    version: str
    arrivals: ArrivalList | None = None
    leads_with_code: bool = False

    def has(self, key: str) -> bool:
        """Return whether the sign-up or volunteer with this id is shown."""
        people = (person for group in self.groups.values() for person in group)
        return any(key in (person.sign_up_id, person.volunteer_id) for person in people)


def get_day(shift_id: str, caller: Identity, *, context: Context) -> Day:
    """Return a shift that the caller manages, with its activity and current phase.

    Raises NoSuchShift, OutOfScope.
    """
    activity = get_managed_activity_by_shift(shift_id, caller, context.store)
    shift = find_shift(activity, shift_id)
    now = context.clock()
    opens_at, closes_at = context.settings.window_of(shift)
    # The first that applies wins. The phase "closed" means that check-out has closed; an activity
    # with the status "closed" is in the phase "ended".
    phases = {
        "draft": activity["status"] == "draft",
        "cancelled": shift["cancelled"] is not None or activity["status"] == "cancelled",
        "ended": activity["status"] == "closed" or find_ending(activity, shift_id) is not None,
        "early": now < opens_at,
        "open": now < shift["end"],
        "over": now <= closes_at,
    }
    phase = next((name for name, applies in phases.items() if applies), "closed")
    return Day(activity, shift, phase, opens_at, closes_at, shift["start"] <= now)


def read_list(
    day: Day, search: Search, caller: Identity, *, known: str = "", context: Context
) -> DayList:
    """Return the list and log the access. If its version is ``known``, the people are left out.

    Raises OutOfScope, CursorInvalid.

    ``known`` is the version that the browser already shows. An unchanged list discloses nobody, so
    it is not logged. ``counts`` covers the whole shift, whatever the search, and is always
    returned: "expected", "came" and "absent", and keys such as "came <role id>" for each role.
    """
    criteria = _build_criteria(day, search)
    access = authorise_roster(criteria, caller, context=context)
    rows, next_cursor = context.store.rosters.page(access.query, "name", search.cursor, PAGE_SIZE)
    counts = context.store.on_site.count_arrivals(day.shift["shift_id"])
    counts["absent"] = counts["expected"] - counts["came"]
    namesakes = Namesakes(rows)
    now = context.clock()
    groups: dict[str, list[Person]] = {role["role_id"]: [] for role in day.shift["roles"]}
    groups[""] = []
    found_ids = {row["_id"] for row in rows} if search.text else None
    arrivals = shortlist_arrivals([day.shift["shift_id"]], context, found_ids=found_ids)
    # Two profiles are "paired" if one claims to be the same person, and staff have yet to check.
    paired = context.store.people.find_paired(row["volunteer_id"] for row in rows)
    # ``flag_pending`` flags the people who have not accepted the service agreement.
    for row in flag_pending(rows, context):
        if arrival_state(row) == "waiting":  # she is listed in ``arrivals``
            continue
        number = namesakes.number(row)
        is_paired = row["volunteer_id"] in paired
        person = _build_person(row, number, is_paired, caller, now, context)
        person = replace(person, version=_fingerprint(person, day.phase))
        groups.setdefault("" if row["status"] in _WAITING else row["role_id"], []).append(person)
    is_anyone_absent = counts["absent"] > 0
    leads_with_code = _leads_with_code(day, counts, arrivals, now)
    stage = (day.phase, day.has_started, is_anyone_absent, leads_with_code)
    version = _fingerprint(groups, arrivals, next_cursor, day.shift, stage)
    if version == known:
        return DayList({}, next_cursor, counts, version)
    # The access log records how many rows and phone numbers were shown.
    phones = sum(bool(row["phone"]) for row in rows)
    log_roster_access(criteria, access, caller, "page", len(rows), phones, context)
    return DayList(
        {key: group for key, group in groups.items() if group},
        next_cursor,
        counts,
        version,
        arrivals,
        leads_with_code,
    )


def _leads_with_code(
    day: Day, counts: dict[str, int], arrivals: ArrivalList, now: datetime
) -> bool:
    """Return whether people are still to check in, so that the code matters more than ending."""
    if not day.can_add_people:
        return False
    if not (day.has_started and counts["came"]):
        return True
    if day.shift["end"] - now <= _LAST_PART:
        return False
    # If everybody so far has simply turned up, there is no list that could be complete.
    has_no_list = counts["expected"] <= arrivals.joined_count
    return counts["absent"] > 0 or arrivals.waiting_count > 0 or has_no_list


def _fingerprint(*values: object) -> str:
    return hashlib.sha256(repr(values).encode()).hexdigest()[:12]


def _build_criteria(day: Day, search: Search) -> Criteria:
    """Read a search as the end of a phone number, or part of a name or volunteer number."""
    text = search.text
    is_phone = text.isascii() and text.isdigit() and 2 <= len(text) <= 11
    return Criteria(
        shift_id=day.shift["shift_id"],
        statuses=_EXPECTED if search.only_absent else (*_EXPECTED, *_WAITING),
        presence="absent" if search.only_absent else None,
        phone_tail=text if is_phone else None,
        text=None if is_phone else text or None,
    )


def _build_person(
    row: SignUp,
    number: str,
    is_paired: bool,
    caller: Identity,
    now: datetime,
    context: Context,
) -> Person:
    visits = [
        Visit(
            past["attendance_id"], past["check_in_at"], past["checked_in_by"], past["check_out_at"]
        )
        for past in valid_intervals(row)
    ]
    if opened := row["open"]:
        visits.append(Visit(opened["attendance_id"], opened["at"], opened["by"]))
        state = "here"
    elif visits:
        state = "left"
    else:
        state = "absent"
    return Person(
        sign_up_id=row["_id"],
        volunteer_id=row["volunteer_id"],
        name=row["name"],
        number=number,
        phone=format_phone(row["phone"], whole=True),
        role_id=row["role_id"],
        status=row["status"],
        state=state,
        visits=visits,
        undo=undoable_action(row, now, context.settings.undo_minutes),
        flags=roster_flags(row),
        remark=" ".join(answer["answer"] for answer in answers_to(REMARK_ID, row)),
        children_along=row.get("children_along", 0),
        is_caller=row["volunteer_id"] == caller.volunteer_id,
        joined_at_door=arrival_state(row) == "joined",
        needs_check=is_paired and can_be_checked(row, caller, now),
    )
