"""Merge credits into attendances (人次): one per volunteer, shift and day, as accounts do.

A volume is the UTC month of the check-in (202605), by which the ledger is indexed.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Final

from services.hours.domain.amendments.evidence import back_minutes_of
from services.hours.domain.journal_types import Journal
from services.hours.domain.journals import minutes_of
from services.hours.domain.rules import DAY
from services.hours.domain.times import volume_of

Key = tuple[str, str, int]
_SHARED_FIELDS: Final = (
    "volunteer_id",
    "day",
    "activity_title",
    "activity_kind",
    "role",
    "organisation_id",
)


class AttendanceMerger:
    """A month-by-month merger that buffers attendances which may continue into the next month."""

    def __init__(self) -> None:
        self._waiting: dict[Key, list[Journal]] = {}

    def add_month(self, volume: int, month_credits: Iterable[Journal]) -> Iterator[dict[str, Any]]:
        """Yield the attendances completed by one month's active credits."""
        groups: dict[Key, list[Journal]] = {}
        for credit in month_credits:
            key = (credit["volunteer_id"], credit["shift_id"], credit["day"])
            groups.setdefault(key, self._waiting.pop(key, [])).append(credit)
        for key, credits_ in groups.items():
            if volume_of(key[2] + DAY) > volume:
                self._waiting[key] = credits_
            else:
                yield _merge_credits(credits_)

    def flush(self) -> Iterator[dict[str, Any]]:
        """Yield the attendances still buffered."""
        yield from map(_merge_credits, self._waiting.values())
        self._waiting.clear()


def _merge_credits(credits_: Sequence[Journal]) -> dict[str, Any]:
    """Merge credits into one attendance; ``back_minutes`` is the back-entered part."""
    return {
        **{name: credits_[0][name] for name in _SHARED_FIELDS},
        "check_in_at": min(credit["check_in_at"] for credit in credits_),
        "check_out_at": max(credit["check_out_at"] for credit in credits_),
        "minutes": sum(map(minutes_of, credits_)),
        "back_minutes": sum(back_minutes_of(credit, minutes_of(credit)) for credit in credits_),
    }
