"""Complete one sign-up's attendance when its shift is ended.

A volunteer who is still checked in is checked out, the organiser's edits are applied, and whoever
did not come becomes a no-show. Each interval that this writes keeps a trace of its earlier state
under the key ``ending``, from which undoing.py restores it.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from services.activities.core.attendance.domain.corrections import Correction, apply_correction
from services.activities.core.attendance.domain.roll_call import ORGANISER_METHODS
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.arrivals import was_recorded_on_site
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    check_out_of,
    close_interval_early,
    first_check_in_time,
    is_reversed,
    record_whole_interval,
    revise_interval,
    without_device,
)
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Interval,
    SignUp,
)
from services.activities.core.sign_ups.domain.witnesses import (
    add_arrival_witnesses,
    arrival_recorders,
    departure_recorders,
    get_witnesses,
    with_recorders,
)
from shared.language.stored_texts import ACTIVITY_ENDED, CHECKED_AT_ENDING
from shared.refusal import Conflict, Invalid

EXPECTED = ("accepted", "no_show")


class NotExpected(Invalid):
    zh = "此人不在要结束的场次名单上。"
    en = "This person is not on the list of the shifts being ended."


class ArrivalMissing(Invalid):
    zh = "此人没有签到，请填写到达时间。"
    en = "This person did not check in. Enter the arrival time."


class TooLateToAdd(Conflict):
    zh = "签退时间已过，不能在这里添加到场的人。请先结束活动，再用“补录时长”登记。"
    en = (
        "Check-out has closed, so you cannot add attendance here. End the activity, then use "
        "Record attendance."
    )


@dataclass(frozen=True, slots=True)
class Times:
    """An organiser's edit: a person's first arrival and last departure, or that she was absent."""

    check_in_at: datetime | None = None
    check_out_at: datetime | None = None
    absent: bool = False


@dataclass(frozen=True, slots=True)
class Terms:
    """The facts of an ending, or of its undo by ``by``, that apply to every sign-up.

    ``from_start`` counts everyone whom an organiser checked in from the start of the shift.
    ``recount`` publishes finished attendance again, because the required share of a shortened
    shift has changed.
    """

    ending_id: str
    by: str
    at: datetime
    now: datetime
    zone: ZoneInfo
    new_id: Callable[[], str]
    from_start: bool = False
    recount: bool = False


@dataclass(frozen=True, slots=True)
class Outcome:
    """A sign-up as read and as it becomes, with the intervals to publish."""

    before: SignUp
    after: SignUp
    written: list[Interval] = field(default_factory=list)


def complete_attendance(row: SignUp, times: Times | None, terms: Terms) -> Outcome:
    """Check the person out, apply the organiser's edit, and record a no-show if she did not come.

    Raises OwnAttendance, ArrivalMissing, TooLateToAdd and the errors of a correction.
    """
    if times:
        check_not_own_attendance(terms.by, row["volunteer_id"])
    was = {interval["attendance_id"]: "closed" for interval in row["intervals"]}
    intervals = list(row["intervals"])
    if added := _check_out(row, terms) or _add_missing(row, times, terms):
        was[added["attendance_id"]] = "open" if row["open"] else "missing"
        intervals.append(added)
    draft: SignUp = {**row, "open": None, "intervals": intervals}
    edited = _edit(draft, times or Times(), terms)
    results = []
    written = []
    for before in intervals:
        key = before["attendance_id"]
        after = edited.get(key) or _recount(row, before, was[key], terms)
        if after is None and was[key] == "closed":
            results.append(before)
            continue
        traced = (after or before).copy()
        traced["ending"] = {
            "ending_id": terms.ending_id,
            "revision": traced["revision"],
            "was": was[key],
            "is_edited": key in edited,
            "before": _without_past(before),
            "opened": without_device(required(row["open"])) if was[key] == "open" else None,
        }
        if key in edited and "corrected" not in row["marks"]:
            traced["ending"]["added_mark"] = True
        results.append(traced)
        written.append(traced)
    status = "accepted" if first_check_in_time(draft, results) else "no_show"
    return Outcome(row, {**draft, "intervals": results, "status": status}, written)


def spare_unrecorded(outcomes: Sequence[Outcome]) -> list[Outcome]:
    """Record no absence at a shift without any attendance, nor of anyone whom a batch names.

    An organiser may end a shift first and enter its paper sheet afterwards, as a batch of
    back-entries.
    """
    recorded_ids = list_recorded_shift_ids(outcomes)
    spared = []
    for outcome in outcomes:
        before = outcome.before
        # A batch that names her awaits approval ("submitted"), or says that she had a stand-in.
        is_named = before.get("unrecorded") in ("submitted", "replaced")
        is_newly_absent = (before["status"], outcome.after["status"]) == ("accepted", "no_show")
        if is_newly_absent and (is_named or before["shift_id"] not in recorded_ids):
            spared.append(replace(outcome, after={**outcome.after, "status": "accepted"}))
        else:
            spared.append(outcome)
    return spared


def list_recorded_shift_ids(outcomes: Iterable[Outcome]) -> set[str]:
    """Return the shifts at which somebody checked in or was ticked, even if that was struck out."""
    rows = (outcome.after for outcome in outcomes)
    return {row["shift_id"] for row in rows if row["open"] or was_recorded_on_site(row)}


def _check_out(row: SignUp, terms: Terms) -> Interval | None:
    """Close the open check-in. The organiser's own is closed as the system would close it."""
    if not row["open"]:
        return None
    if row["volunteer_id"] == terms.by:
        return close_interval_early(row, terms.at, ACTIVITY_ENDED)
    return check_out_of(row, min(terms.at, row["end"]), "roll_call", terms.by)


def _add_missing(row: SignUp, times: Times | None, terms: Terms) -> Interval | None:
    """Start an interval for somebody who came without checking in; ``_edit`` sets its times."""
    if times is None or times.absent or first_check_in_time(row, row["intervals"]):
        return None
    if times.check_in_at is None:
        raise ArrivalMissing(field="check_in_at")
    if terms.now > row["closes_at"]:
        raise TooLateToAdd(field="check_in_at")
    end = min(terms.at, row["end"])
    return record_whole_interval(terms.new_id(), end, end, "roll_call", terms.by)


def _edit(row: SignUp, times: Times, terms: Terms) -> dict[str, Interval]:
    """Return the corrected intervals by id.

    The typed arrival applies to her first interval, and the departure to her last. "Absent" voids
    them all.
    """
    valid = [interval for interval in row["intervals"] if not interval["void"]]
    valid.sort(key=lambda interval: interval["check_in_at"])
    edited = {}
    for interval in valid:
        begin = times.check_in_at or _start_for(row, interval, terms)
        correction = Correction(
            CHECKED_AT_ENDING,
            begin if interval is valid[0] else None,
            times.check_out_at if interval is valid[-1] else None,
        )
        if times.absent:
            correction = Correction(CHECKED_AT_ENDING, void=True)
        elif not (correction.check_in_at or correction.check_out_at):
            continue
        key = interval["attendance_id"]
        if revised := apply_correction(
            row, key, correction, by=terms.by, now=terms.now, zone=terms.zone
        ):
            # A correction makes its author the only recorder of a changed arrival. ``from_start``
            # says nothing about this person, so whoever ticked her must remain a witness too.
            if not times.check_in_at:
                arrival = [*arrival_recorders(interval), *arrival_recorders(revised)]
                revised = with_recorders(revised, arrival, departure_recorders(revised))
                revised = add_arrival_witnesses(revised, get_witnesses(interval)["arrival"])
            edited[key] = revised
    return edited


def _start_for(row: SignUp, interval: Interval, terms: Terms) -> datetime | None:
    return row["start"] if terms.from_start and tick_delay(row, interval, terms.by) else None


def tick_delay(row: SignUp, interval: Interval, by: str) -> timedelta:
    """Return how late a roll-call check-in was, or zero if ``by`` may not backdate it."""
    is_tick = interval["checked_in_by"] in ORGANISER_METHODS and not is_reversed(interval)
    if not is_tick or interval["void"] or row["volunteer_id"] == by:
        return timedelta()
    return max(timedelta(), interval["check_in_at"] - row["start"])


def _is_back_entry(interval: Interval) -> bool:
    return interval["checked_in_by"] == BACK_ENTRY


def _recount(row: SignUp, interval: Interval, was: str, terms: Terms) -> Interval | None:
    """Return a new revision with the same times, if the ledger must count the interval again."""
    is_counted = not (interval["void"] or is_reversed(interval) or _is_back_entry(interval))
    if terms.recount and was == "closed" and is_counted and terms.at < row["end"]:
        return revise_interval(
            interval, interval, interval["recorded_by"], ACTIVITY_ENDED, terms.now
        )
    return None


def _without_past(interval: Interval) -> Interval:
    copy = interval.copy()
    copy.pop("ending", None)
    copy.pop("history", None)
    return copy
