"""Work out an attendance's times after its shift's date or times are corrected."""

from collections.abc import Iterable
from datetime import datetime, timedelta, tzinfo

from services.activities.core.sign_ups.domain.records import Interval
from services.activities.past.back_entries.domain.records import SENT, MovedShift, SubmittedBatch

Times = tuple[datetime, datetime]

SCAN_METHODS = ("qr", "code", "location", "kiosk")


def whole_minute(moment: datetime) -> datetime:
    return moment.replace(second=0, microsecond=0)


def list_waiting_moves(batches: Iterable[SubmittedBatch]) -> set[str]:
    """Return the ids of the shifts whose corrected times await a decision."""
    return {
        move["shift_id"]
        for batch in batches
        if batch["status"] in (SENT, "filed")
        for move in batch.get("moved_shifts", ())
    }


def follow_move(interval: Interval, move: MovedShift, zone: tzinfo) -> Times:
    """Return the arrival and departure in the corrected shift. They may be in the wrong order.

    A time that was the shift's own follows it. A time that was typed or scanned for one person
    stays, unless the shift now starts after it or ends before it. If 09:00–12:00 becomes
    09:00–11:00, then 09:00–12:00 and 09:00–11:40 end at 11:00, and 09:00–10:00 stays. A new date
    moves all of them. Approved overtime stays: she served it whatever the shift's times were.
    """
    days = move["start"].astimezone(zone).date() - move["previous_start"].astimezone(zone).date()
    offset = timedelta(days=days.days)

    def follow(moment: datetime, method: str, previous: datetime, corrected: datetime) -> datetime:
        is_shifts_own = whole_minute(moment) == whole_minute(previous)
        if is_shifts_own and method not in SCAN_METHODS and corrected != previous + offset:
            return corrected
        return moment + offset

    arrival = follow(
        interval["check_in_at"], interval["checked_in_by"], move["previous_start"], move["start"]
    )
    departure = follow(
        interval["check_out_at"], interval["checked_out_by"], move["previous_end"], move["end"]
    )
    has_overtime = interval.get("has_overtime", False)
    came_early = has_overtime and interval["check_in_at"] < move["previous_start"]
    stayed_on = has_overtime and interval["check_out_at"] > move["previous_end"]
    if move["start"] > move["previous_start"] + offset and not came_early:
        arrival = max(arrival, move["start"])
    if move["end"] < move["previous_end"] + offset and not stayed_on:
        departure = min(departure, move["end"])
    return arrival, departure
