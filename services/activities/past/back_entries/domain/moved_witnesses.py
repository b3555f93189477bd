"""Work out who vouches for a check-in after its shift's date or times are corrected."""

from collections.abc import Sequence
from datetime import timedelta, tzinfo

from services.activities.core.sign_ups.domain.intervals import is_reversed
from services.activities.core.sign_ups.domain.records import Interval
from services.activities.core.sign_ups.domain.witnesses import (
    add_arrival_witnesses,
    list_standing_testimonies,
)
from services.activities.past.back_entries.domain.records import MovedShift
from shared.witnesses import Period


def with_moved_witnesses(
    before: Interval, after: Interval, move: MovedShift, witness_ids: Sequence[str], zone: tzinfo
) -> Interval:
    """Return ``after``, with the approver as the witness of the minutes that the move adds.

    A volunteer scanned at 9:00 and 11:00, in a shift that ended at 10:00. If its end becomes 11:00,
    her times stay, but her second hour counts only on the approver's word. A new date adds nothing,
    so the earlier witnesses still vouch for the same hours of that day.
    """
    if before["void"] or is_reversed(before) or after["void"]:
        return after
    days = move["start"].astimezone(zone).date() - move["previous_start"].astimezone(zone).date()
    offset = timedelta(days=days.days)
    # The part of her new times that the shift had before, on its previous date.
    start = after["check_in_at"] - offset
    end = after["check_out_at"] - offset
    if move["start"] - offset < move["previous_start"]:
        start = min(max(start, move["previous_start"]), end)
    if move["end"] - offset > move["previous_end"]:
        end = max(min(end, move["previous_end"]), start)
    is_lengthened = end - start < after["check_out_at"] - after["check_in_at"]
    if not is_lengthened and not offset:
        return after
    earlier = list_standing_testimonies(before, Period(start, end))
    for testimony in earlier:
        testimony["start"] += offset
        testimony["end"] += offset
    moved = add_arrival_witnesses(after, witness_ids)
    moved["witnesses"]["earlier"] = earlier
    return moved
