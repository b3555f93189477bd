"""Attendance views for volunteers and staff: check-in state and minutes volunteered."""

from datetime import datetime
from typing import Any, NamedTuple

from services.activities.domain.attendance import minutes_of
from services.activities.domain.check_in_rules import (
    CheckInRules,
    check_in_refusal,
    own_code_refusal,
)
from services.activities.domain.corrections import NoSuchAttendance, find_interval
from services.activities.domain.roster_lines import counted, minutes_credited, minutes_present
from services.activities.store import Store
from services.activities.views.organised import run_by
from shared.auth import Identity
from shared.ids import id_from
from shared.storage.mongo import Document

Plain = dict[str, Any]
_RECENT = 100


class Given(NamedTuple):
    """A sign-up's completed, non-void intervals and their total minutes.

    ``credited`` is None until the hours service reports the credited minutes.
    """

    intervals: list[Plain]
    minutes: int
    credited: int | None


def here(row: Document | None, now: datetime, rules: CheckInRules) -> Plain:
    """Return the check-in state as {row, since, refusal}.

    ``since`` is the check-in time, if checked in; ``refusal`` is why the volunteer cannot proceed.
    """
    if row is not None and row["open"]:
        return {"row": row, "since": row["open"]["at"], "refusal": own_code_refusal(row)}
    refusal = check_in_refusal(row, now, rules)
    if refusal is None and row is not None:
        refusal = own_code_refusal(row)
    return {"row": row, "since": None, "refusal": refusal}


def at_shift(
    shift_id: str, volunteer_id: str, *, store: Store, now: datetime, rules: CheckInRules
) -> Plain:
    """Return a volunteer's check-in state for a shift."""
    row = store.sign_ups.get(id_from(shift_id, volunteer_id))
    return here(row, now, rules)


def given(row: Document) -> Given:
    """Summarise the time volunteered on a sign-up."""
    intervals = [{**interval, "minutes": minutes_of(interval)} for interval in counted(row)]
    return Given(intervals, minutes_present(row), minutes_credited(row))


def one_interval(attendance_id: str, by: Identity, *, store: Store) -> tuple[Document, Plain]:
    """Return a sign-up and one of its completed intervals, if the caller manages the activity.

    Raises NoSuchAttendance, OutOfScope.
    """
    row = store.attendance.of_attendance(attendance_id)
    if row is None:
        raise NoSuchAttendance
    run_by(row["activity_id"], by, store=store)
    interval = find_interval(row, attendance_id)
    return row, {**interval, "minutes": minutes_of(interval)}


def of_person(volunteer_id: str, *, store: Store) -> list[Plain]:
    """Return a volunteer's latest sign-ups, newest first, with time volunteered as ``given``."""
    rows = store.mine.latest(volunteer_id, _RECENT)
    return [{**row, "given": given(row)} for row in rows]
