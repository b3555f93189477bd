"""Each person's times and hours, before an ending or after it, and the activity's archive.

Minutes that the ledger has credited are shown as stored; the others are calculated here.

Hours are "held" while they cannot be credited: the volunteer's identity is not confirmed, or she is
her "own witness", meaning that only one of her own profiles vouches for the attendance.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Any

from services.activities.context import Context
from services.activities.core.closing.domain.archive import NoSuchPhoto
from services.activities.core.closing.domain.attendance import Outcome, list_recorded_shift_ids
from services.activities.core.closing.domain.hours import (
    Adjustment,
    Counted,
    LedgerDays,
    count_hours,
)
from services.activities.core.credited_minutes.views import hold_reasons
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.domain.role_credits import SERVICE, get_credit_type
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.sign_ups.domain.intervals import (
    UNANSWERED,
    interval_minutes,
    is_reversed,
    with_times,
)
from services.activities.core.sign_ups.domain.records import Interval, SignUp, Unrecorded
from services.activities.core.sign_ups.domain.witnesses import find_own_word_in, list_witness_ids
from services.activities.store import Store
from shared.hour_counting import DAY, CountingRules
from shared.replicas.identity_rule import HoldReason
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.witnesses import OwnWord

_NEARBY = timedelta(days=2)
# Rules that count every attended minute. They apply while this service has no copy of the hour
# rules (the ``book``). DAY is a day in minutes.
_AS_ATTENDED = CountingRules(
    grace_before=DAY,
    grace_after=DAY,
    step=1,
    rounding="down",
    minimum_share=0,
    break_after=0,
    break_minutes=0,
    travel_minutes=0,
    day_limit=DAY,
)


@dataclass(frozen=True, slots=True)
class Line:
    """One sign-up's hours. ``minutes`` count only if ``held`` is None.

    ``state`` is "due" (not yet in the ledger), "credited", "checked_in", "no_hours" (her role earns
    none) or "absent". ``explanations`` are the ledger's own, by language.
    """

    sign_up_id: str
    volunteer_id: str
    name: str
    role: str
    shift_id: str
    start: datetime
    state: str
    check_in_at: datetime | None
    check_out_at: datetime | None
    attendance_id: str | None
    minutes: int
    held: HoldReason | None
    adjustments: list[Adjustment]
    explanations: list[Mapping[str, str]]
    is_forgotten: bool  # checked out automatically and not reviewed
    is_unanswered: bool  # she scanned, but did not say whether she stayed on
    unrecorded: Unrecorded | None = None  # why an "absent" line is not a no-show


@dataclass(frozen=True, slots=True)
class Hours:
    """The lines of some shifts. Without ``has_rules``, minutes not yet credited are as attended."""

    lines: list[Line]
    has_rules: bool

    @property
    def counted(self) -> list[Line]:
        return [line for line in self.lines if line.state in ("due", "credited") and not line.held]

    @property
    def people(self) -> int:
        return len({line.volunteer_id for line in self.counted})

    @property
    def minutes(self) -> int:
        return sum(line.minutes for line in self.counted)

    @property
    def held(self) -> list[Line]:
        return [line for line in self.lines if line.held]

    @property
    def held_minutes(self) -> int:
        return sum(line.minutes for line in self.held)

    @property
    def absent(self) -> int:
        return sum(line.state == "absent" and not line.unrecorded for line in self.lines)

    @property
    def waiting(self) -> list[Line]:
        """The lines of the shifts that wait to be confirmed."""
        return [line for line in self.lines if line.unrecorded == "waiting"]


def rules_as_attended(_path: str, _day: date) -> CountingRules:
    return _AS_ATTENDED


def load_hours(
    activity: Activity, outcomes: Sequence[Outcome], at: datetime | None, context: Context
) -> Hours:
    """Count the outcomes of an ending at ``at``, or stored sign-ups if that is None.

    The caller has checked access.
    """
    book = context.store.counting_rules.book()
    rules_for = book.rules_for if book else rules_as_attended
    uncredited = [outcome for outcome in outcomes if not _is_credited(outcome)]
    people = {outcome.after["volunteer_id"] for outcome in uncredited}
    rows = [_as_published(o, at) for o in outcomes if o.after["volunteer_id"] in people]
    by_person: defaultdict[str, list[SignUp]] = defaultdict(list)
    # Include their other sign-ups around that time, which matter for overlaps and the daily limit.
    for row in (*rows, *keep_countable(context.store.endings.list_nearby(rows), context)):
        by_person[row["volunteer_id"]].append(row)
    # By attendance id.
    counts: dict[str, Counted] = {}
    days = load_ledger_days(rows, context)
    for key, own_rows in by_person.items():
        counts |= count_hours(own_rows, rules_for, context.zone, days[key])
    holds = hold_reasons(people, activity, context) if people else {}
    own_witness_ids = _find_own_witnesses(outcomes, context)
    recorded_ids = list_recorded_shift_ids(outcomes)
    lines = []
    for outcome in outcomes:
        line = _build_line(outcome, counts, holds)
        if line.state == "absent" and outcome.after["status"] == "accepted":
            # She has no attendance, but is no no-show. Her sign-up may say why: a back-entry is
            # "submitted", or she was "replaced". Otherwise she is "waiting" if nobody at all was
            # recorded at her shift.
            unflagged: Unrecorded | None = None if line.shift_id in recorded_ids else "waiting"
            line = replace(line, unrecorded=outcome.after.get("unrecorded", unflagged))
        if line.sign_up_id in own_witness_ids:
            line = _held_as_own_witness(line, outcome.after)
        lines.append(line)
    return Hours(lines, book is not None)


def load_ledger_days(rows: Sequence[SignUp], context: Context) -> defaultdict[str, LedgerDays]:
    """Return each person's visits and limits around these sign-ups, from all her profiles."""
    days = defaultdict[str, LedgerDays](LedgerDays)
    if not rows:
        return days
    profiles = context.store.people.profile_ids({row["volunteer_id"] for row in rows})
    holders = {key: holder_id for holder_id, ids in profiles.items() for key in ids}
    first = min(row["start"] for row in rows) - _NEARBY
    last = max(row["end"] for row in rows) + _NEARBY
    visits, limits = context.store.credits.list_days(holders, first, last)
    for visit in visits:
        days[holders[visit["volunteer_id"]]].visits.append(visit)
    for limit in limits:
        day = limit["check_in_at"].astimezone(context.zone).date()
        days[holders[limit["volunteer_id"]]].limits[day] = limit["day_limit"]
    return days


def keep_countable(rows: Sequence[SignUp], context: Context) -> list[SignUp]:
    """Return the sign-ups with only the attendance that the ledger counts.

    A reversed attendance, or one that she recorded herself, takes no minutes from another. If a
    colleague vouches only for 9:00–10:00 of 9:00–13:00, the attendance is cut down to that hour.
    """
    own_words = _find_own_words(rows, context)

    def list_countable(row: SignUp) -> list[Interval]:
        countable = []
        for interval in _valid_intervals(row):
            if is_reversed(interval):
                continue
            own_word = own_words.get(interval["attendance_id"])
            if own_word is None:
                countable.append(interval)
            elif own_word.vouched:
                countable.append(with_times(interval, *own_word.vouched))
        return countable

    return [{**row, "intervals": list_countable(row)} for row in rows]


def _find_own_witnesses(outcomes: Sequence[Outcome], context: Context) -> set[str]:
    """Return the ids of the sign-ups with hours that their own volunteer recorded."""
    rows = [outcome.after for outcome in outcomes if _get_state(outcome) in ("due", "credited")]
    own_words = _find_own_words(rows, context)
    held_ids = {key for key, own_word in own_words.items() if own_word.vouched is None}
    return {
        row["_id"]
        for row in rows
        for interval in row["intervals"]
        if interval["attendance_id"] in held_ids
    }


def _find_own_words(rows: Sequence[SignUp], context: Context) -> dict[str, OwnWord]:
    """Return what counts of each attendance that rests on its volunteer's own word, by its id."""
    witness_ids = {
        key for row in rows for interval in row["intervals"] for key in list_witness_ids(interval)
    }
    if not witness_ids:
        return {}
    profiles = context.store.people.profile_ids(witness_ids)  # witnesses are few, volunteers many
    own_ids: defaultdict[str, set[str]] = defaultdict(set)
    for ids in profiles.values():
        for key in ids:
            own_ids[key] |= ids
    return {
        interval["attendance_id"]: own_word
        for row in rows
        for interval in row["intervals"]
        if (own_word := find_own_word_in(interval, own_ids[row["volunteer_id"]]))
    }


def _held_as_own_witness(line: Line, row: SignUp) -> Line:
    """Mark a line as held. Hours that a merge has reversed are shown as attended."""
    minutes = line.minutes
    if line.state == "credited":
        minutes = sum(map(interval_minutes, _valid_intervals(row)))
    return replace(line, state="due", minutes=minutes, held="own_witness", explanations=[])


def _valid_intervals(row: SignUp) -> list[Interval]:
    valid = (interval for interval in row["intervals"] if not interval["void"])
    return sorted(valid, key=lambda interval: interval["check_in_at"])


def _is_credited(outcome: Outcome) -> bool:
    intervals = _valid_intervals(outcome.after)
    return not outcome.written and all("credited" in interval for interval in intervals)


def _as_published(outcome: Outcome, at: datetime | None) -> SignUp:
    """Return the sign-up with the shift's end that the ledger gets for its attendance."""
    row = outcome.after
    return {**row, "end": min(row["end"], at)} if at and outcome.written else row


def _build_line(
    outcome: Outcome, counts: Mapping[str, Counted], holds: Mapping[str, HoldReason]
) -> Line:
    row = outcome.after
    intervals = _valid_intervals(row)
    state = _get_state(outcome)
    due = [counts[interval["attendance_id"]] for interval in intervals] if state == "due" else []
    settled = [] if state == "due" else intervals
    opened_at = row["open"]["at"] if row["open"] else None
    last = intervals[-1] if intervals else None
    return Line(
        sign_up_id=row["_id"],
        volunteer_id=row["volunteer_id"],
        name=row["name"],
        role=row["role"],
        shift_id=row["shift_id"],
        start=row["start"],
        state=state,
        check_in_at=intervals[0]["check_in_at"] if intervals else opened_at,
        check_out_at=last["check_out_at"] if last and not opened_at else None,
        attendance_id=last["attendance_id"] if last else None,
        minutes=sum(count.minutes for count in due) + sum(i.get("credited", 0) for i in settled),
        held=holds.get(row["volunteer_id"]) if state == "due" else None,
        adjustments=[adjustment for count in due for adjustment in count.adjustments],
        explanations=[text for interval in settled if (text := interval.get("explanation"))],
        # A correction or an early ending gives the interval a ``reason``.
        is_forgotten=bool(last and last["checked_out_by"] == "system" and not last["reason"]),
        is_unanswered=UNANSWERED in row.get("marks", ()),
    )


def _get_state(outcome: Outcome) -> str:
    row = outcome.after
    if row["open"]:
        return "checked_in"
    if not _valid_intervals(row):
        return "absent"
    if get_credit_type(row) != SERVICE:
        return "no_hours"
    return "credited" if _is_credited(outcome) else "due"


def list_archive_photos(activity_id: str, identity: Identity, *, store: Store) -> list[Document]:
    """List an activity's photos without image data. Raises NoSuchActivity, OutOfScope."""
    return store.photos.list_for_activity(
        get_managed_activity(activity_id, identity, store=store)["_id"]
    )


def get_archive_photo(
    activity_id: str, photo_id: str, identity: Identity, *, store: Store
) -> Document:
    """Return a photo with its image data. Raises NoSuchActivity, OutOfScope, NoSuchPhoto."""
    get_managed_activity(activity_id, identity, store=store)
    row = store.photos.get(activity_id, photo_id)
    if row is None:
        raise NoSuchPhoto()
    return row


def load_archive(activity: Activity, *, store: Store, now: datetime) -> dict[str, Any]:
    """Return the photos, summary and attendance totals (``numbers``).

    The caller must check access first.
    """
    activity_id = activity["_id"]
    return {
        "photos": store.photos.list_for_activity(activity_id),
        "numbers": store.organiser_queries.attendance_totals(activity_id, now),
        "head_count": sum(session["count"] for session in activity.get("head_counts", ())),
        "summary": activity.get("summary", ""),
    }
