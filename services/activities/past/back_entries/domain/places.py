"""Build the rows of the form on which an organiser records a shift's attendance afterwards.

Each row is one person at one shift. It combines her sign-up with the statement of an earlier batch
about her. For example, a volunteer who checked in is "attended", one whose statement awaits
approval is "pending", and one who was planned but has neither is "open", so that the organiser can
tick her.

A place is "coming" until its shift is over.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Literal

from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.sign_ups.domain.records import Interval, SignUp
from services.activities.core.sign_ups.domain.roster_rows import valid_intervals
from services.activities.past.back_entries.domain.records import Statement
from shared.ids import id_from

PlaceState = Literal["attended", "pending", "open", "coming"]
# Why an open place starts ticked or unticked. "reversed" means that her hours were taken back. The
# last three are set by duties/operations/rota_attendance.py: an imported duty sheet names her,
# names only others, or records her leave.
Note = Literal["", "unscanned", "absent", "struck", "reversed", "listed", "unlisted", "excused"]
_PLANNED_STATUSES = ("accepted", "no_show")


@dataclass(frozen=True, slots=True)
class Place:
    """One person at one shift. Only an "open" place can be marked.

    For an open place, ``came``, the times and ``stand_in_id`` are the form's initial values.
    For a pending one they are what was submitted. The times are None if they are the shift's.
    """

    shift_id: str
    volunteer_id: str
    state: PlaceState
    is_planned: bool
    came: bool = True
    note: Note = ""
    check_in_at: datetime | None = None
    check_out_at: datetime | None = None
    stand_in_id: str | None = None
    replaces_id: str | None = None
    intervals: Sequence[Interval] = ()
    statement: Statement | None = None

    @property
    def key(self) -> str:
        """A short name for the place's form fields."""
        return id_from(self.shift_id, self.volunteer_id)[:12]

    @property
    def can_be_absent(self) -> bool:
        """Whether leaving it unticked records an absence that is not known yet."""
        return self.is_planned and self.note != "absent"


def is_planned(row: SignUp | None) -> bool:
    """Return whether the person held a place for service before anything was back-entered."""
    if row is None or get_credit_type(row) != SERVICE:
        return False
    # A back-entry makes a sign-up "accepted". This key keeps the earlier status, which is
    # "cancelled" if she had no sign-up.
    return row.get("status_before_back_entry", row["status"]) in _PLANNED_STATUSES


def has_attendance(row: SignUp | None) -> bool:
    return row is not None and bool(row["open"] or valid_intervals(row))


def is_pending(statement: Statement, attendance_ids: Collection[str]) -> bool:
    """Return whether a statement awaits its decision, or its credit has yet to reach the roster."""
    if statement["state"] == "approved" and statement["kind"] == "present":
        return statement["attendance_id"] not in attendance_ids
    return statement["state"] == "submitted"


def list_attendance_ids(rows: Iterable[SignUp]) -> set[str]:
    return {interval["attendance_id"] for row in rows for interval in row["intervals"]}


def build_places(
    shift_id: str,
    rows: Sequence[SignUp],
    statements: Sequence[Statement],
    *,
    is_over: bool,
    trusts_no_shows: bool,
    reversed_batch_ids: Collection[str],
) -> list[Place]:
    """Return a shift's places. A person who was replaced appears on her stand-in's place.

    With ``trusts_no_shows``, a no-show is known to be absent. Otherwise she only did not scan, and
    may have signed the paper sheet.
    """
    attendance_ids = list_attendance_ids(rows)
    rows_by_person = {row["volunteer_id"]: row for row in rows}
    statements_by_person = _choose_statements(statements, attendance_ids)
    statements_by_id = {statement["_id"]: statement for statement in statements}
    # The statements of the people who were replaced, by the id of their stand-in's statement.
    replaced = {
        statement["follows"]: statement for statement in statements if "follows" in statement
    }
    places: list[Place | None] = []  # None for a person who is not shown
    for volunteer_id in {**rows_by_person, **statements_by_person}:
        row = rows_by_person.get(volunteer_id)
        statement = statements_by_person.get(volunteer_id)
        place = Place(shift_id, volunteer_id, "open", is_planned(row), statement=statement)
        if statement and statement["_id"] in replaced:
            place = replace(place, replaces_id=replaced[statement["_id"]]["volunteer_id"])
        if row and has_attendance(row):
            places.append(_as_attended(place, row))
        elif not is_over:
            places.append(replace(place, state="coming") if place.is_planned else None)
        elif statement and is_pending(statement, attendance_ids):
            places.append(_as_pending(place, statement))
        elif statement:  # her batch was decided, but left her without attendance
            stand_in = statements_by_id.get(statement.get("follows", ""))
            reopened = _reopen(place, statement, stand_in)
            is_reversed = statement["batch_id"] in reversed_batch_ids
            places.append(_as_reversed(reopened) if reopened and is_reversed else reopened)
        elif row and place.is_planned:
            places.append(_as_rostered(place, row, trusts_no_shows))
    return [place for place in places if place]


def _choose_statements(
    statements: Sequence[Statement], attendance_ids: Collection[str]
) -> dict[str, Statement]:
    """Return each person's pending statement, or else her latest, by volunteer id."""
    ranked = sorted(
        statements, key=lambda statement: (is_pending(statement, attendance_ids), statement["at"])
    )
    return {
        statement["volunteer_id"]: statement for statement in ranked
    }  # a person's last entry wins


def _as_attended(place: Place, row: SignUp) -> Place | None:
    if get_credit_type(row) != SERVICE:
        return None
    return replace(place, state="attended", intervals=valid_intervals(row))


def _as_pending(place: Place, statement: Statement) -> Place | None:
    if statement["kind"] == "replaced":
        return None
    return _as_stated(replace(place, state="pending"), statement)


def _as_stated(place: Place, statement: Statement) -> Place:
    return replace(
        place,
        came=statement["kind"] != "absent",
        check_in_at=statement.get("check_in_at"),
        check_out_at=statement.get("check_out_at"),
    )


def _as_rostered(place: Place, row: SignUp, trusts_no_shows: bool) -> Place:
    """Prefill the place of a planned person without a statement. Any intervals of hers are void."""
    if row["status"] == "no_show" and (trusts_no_shows or row["intervals"]):
        return replace(place, came=False, note="absent")
    if row["intervals"]:
        return replace(place, came=False, note="reversed")
    return replace(place, note="unscanned" if row["status"] == "no_show" else "")


def _as_reversed(place: Place) -> Place:
    """Note that the place's batch was reversed, and untick a person who was never planned."""
    if place.is_planned:
        return replace(place, note="reversed")
    return replace(place, note="reversed", came=False, check_in_at=None, check_out_at=None)


def _reopen(place: Place, statement: Statement, stand_in: Statement | None) -> Place | None:
    """Return the open place after a decision, or None if there is nothing to show.

    ``stand_in`` is the statement of the person who replaced her. If Lan stood in for Mei and the
    batch is returned, Mei's place comes back with Lan filled in, and Lan gets none unless she was
    planned.
    """
    if statement["state"] == "returned":  # the form starts from what was submitted
        if stand_in:
            return replace(_as_stated(place, stand_in), stand_in_id=stand_in["volunteer_id"])
        if place.is_planned or (statement["kind"] == "present" and not place.replaces_id):
            return _as_stated(place, statement)
        return None
    if not place.is_planned:
        return None
    if statement["state"] == "struck":
        return replace(place, came=False, note="struck")
    if statement["kind"] == "replaced":
        return None
    # An approved presence without attendance was reversed by itself, as after an objection.
    return replace(
        place, came=False, note="absent" if statement["kind"] == "absent" else "reversed"
    )
