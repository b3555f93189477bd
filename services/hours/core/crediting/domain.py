"""Compare incoming stints with existing journals to find duplicates, overlaps and corrections.

Say that the ledger has revision 1 of attendance A, from 09:00 to 11:00:

- Revision 1 of A arrives again. It is not *newer*, so it is dropped.
- Revision 2 of A arrives, or attendance B from 10:00 to 12:00. Each *interacts* with A's journal,
  so the caller must load the volunteer's journals in full and count them together.
- Attendance C arrives, at another shift on the next day. It can be credited on its own.

Volunteers are compared by their profile before any merge, so a merge does not look like a change of
volunteer.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime
from typing import Any, NotRequired, TypedDict

from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.journal_types import Journal, Window
from services.hours.core.ledger.domain.journals import entry_number
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.domain.stints import Impossible, Stint


def newer_stints(stints: Sequence[Stint], journals: Iterable[Journal]) -> list[Stint]:
    """Return the stints whose revision is newer than any in ``journals``.

    Raises Impossible if an attendance names a different volunteer, which is a publisher bug.
    """
    revisions: dict[str, int] = {}
    owner: dict[str, str] = {}
    for journal in journals:
        key = journal["attendance_id"]
        revisions[key] = max(revisions.get(key, -1), journal["attendance_revision"])
        owner[key] = origin_of(journal)
    if not revisions:
        return list(stints)
    for stint in stints:
        if stint.attendance_id in owner and owner[stint.attendance_id] != origin_of(stint.record):
            raise Impossible(f"attendance {stint.attendance_id} is another volunteer's")
    return [stint for stint in stints if stint.revision > revisions.get(stint.attendance_id, -1)]


def interacting_stints(
    stints: Sequence[Stint], journals: Iterable[Journal], days: DailyLimits
) -> list[Stint]:
    """Return all stints of each volunteer whose new stints interact with ``journals``.

    A stint interacts with a journal if it overlaps it, shares its shift, corrects it, or may exceed
    the daily limit together with it.
    """
    by_person: defaultdict[str, list[Journal]] = defaultdict(list)
    for journal in journals:
        by_person[journal["volunteer_id"]].append(journal)
    if not by_person:
        return []
    stints_by_person: defaultdict[str, list[Stint]] = defaultdict(list)
    for stint in stints:
        if stint.volunteer_id in by_person:
            stints_by_person[stint.volunteer_id].append(stint)
    return [
        stint
        for person, own_stints in stints_by_person.items()
        for stint in own_stints
        if _may_exceed_daily_limit(own_stints, by_person[person], days)
        or any(
            _interacts(own_stint, other) for own_stint in own_stints for other in by_person[person]
        )
    ]


def _interacts(stint: Stint, journal: Journal) -> bool:
    if (
        stint.attendance_id == journal["attendance_id"]
        or stint.session.shift_id == journal["shift_id"]
    ):
        return True
    stint_window = stint.record["window"]
    journal_window = journal["window"]
    return bool(
        stint_window["start"] < journal_window["end"]
        and journal_window["start"] < stint_window["end"]
    )


def _may_exceed_daily_limit(
    stints: Sequence[Stint], journals: Iterable[Journal], days: DailyLimits
) -> bool:
    """Return whether the stints and journals together may exceed a daily limit.

    ``may_pass(minutes, number of attendances)`` asks whether these could exceed the lowest limit,
    allowing for rounding and travel time. A wrong True only costs the caller more reads, whereas a
    wrong False would credit too much. So reversed journals are counted too.
    """
    # A credit and its reversal share a window; any corrected window may be the active one.
    others = {
        (journal["attendance_id"], *journal["window"].values()): journal for journal in journals
    }
    lengths = [_window_minutes(journal["window"]) for journal in others.values()]
    lengths += [stint.end - stint.start for stint in stints]
    if not days.source.may_pass(sum(lengths), len(lengths)):
        return False
    lengths_by_day: defaultdict[date, list[int]] = defaultdict(list)
    for journal in others.values():
        lengths_by_day[days.day_at(journal["check_in_at"])].append(
            _window_minutes(journal["window"])
        )
    for stint in stints:
        lengths_by_day[days.day_of(stint)].append(stint.end - stint.start)
    return any(
        days.source.may_pass(sum(lengths_by_day[day]), len(lengths_by_day[day]))
        for day in {days.day_of(stint) for stint in stints}
    )


def _window_minutes(window: Window) -> int:
    """Return the window's length in minutes."""
    return int((window["end"] - window["start"]).total_seconds() // 60)


def next_entry_numbers(journals: Iterable[Journal]) -> dict[str, int]:
    """Return the next journal sequence number of each attendance that has journals."""
    next_entries: dict[str, int] = {}
    for journal in journals:
        key = journal["attendance_id"]
        next_entries[key] = max(next_entries.get(key, 0), entry_number(journal) + 1)
    return next_entries


class DeviceTrace(TypedDict):
    """The phone's part in one check-in, stored for the detectors."""

    _id: str  # the attendance's id
    at: datetime
    device: NotRequired[str]  # a keyed hash of the device id
    distance: NotRequired[int]  # metres from the activity's location


def extract_device_trace(data: Mapping[str, Any]) -> DeviceTrace | None:
    """Extract the device and distance from an ``attendance_recorded`` event, if present."""
    if "device" not in data and "distance" not in data:
        return None
    trace = DeviceTrace(_id=data["attendance_id"], at=datetime.fromisoformat(data["check_in_at"]))
    if "device" in data:
        trace["device"] = data["device"]
    if "distance" in data:
        trace["distance"] = data["distance"]
    return trace
