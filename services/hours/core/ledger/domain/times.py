"""Convert between datetimes, whole minutes since 1970 and local time.

Results are cached: thousands of attendances a second pass through, and many share a shift.
"""

from datetime import UTC, date, datetime, tzinfo
from functools import lru_cache


def to_epoch_minute(moment: datetime) -> int:
    """Return whole minutes since 1970, truncating seconds."""
    return int(moment.timestamp() // 60)


@lru_cache(maxsize=4096)
def from_epoch_minute(minute: int) -> datetime:
    """Return the UTC datetime at which a minute begins."""
    return datetime.fromtimestamp(minute * 60, UTC)


@lru_cache(maxsize=4096)
def parse_timestamp(text: str) -> tuple[datetime, int]:
    """Parse an RFC 3339 timestamp into a datetime and minutes since 1970."""
    moment = datetime.fromisoformat(text)
    return moment, to_epoch_minute(moment)


@lru_cache(maxsize=16_384)
def to_local_time(minute: int, zone: tzinfo) -> tuple[date, str]:
    """Return the local date and time ("09:02") of a minute."""
    moment = from_epoch_minute(minute).astimezone(zone)
    return moment.date(), f"{moment.hour:02d}:{moment.minute:02d}"


@lru_cache(maxsize=16_384)
def to_local_month(minute: int, zone: tzinfo) -> str:
    """Return the local month of a minute: "2026-05"."""
    return from_epoch_minute(minute).astimezone(zone).strftime("%Y-%m")


@lru_cache(maxsize=16_384)
def volume_of(minute: int) -> int:
    """Return the ledger volume (partition) of a minute: its UTC month, such as 202605."""
    moment = from_epoch_minute(minute)
    return moment.year * 100 + moment.month
