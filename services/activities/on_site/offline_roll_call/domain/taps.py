"""Offline check-ins and check-outs ("taps"), and the conversion of their times to server time.

The phone's clock is untrusted. Its offset is measured when the roster is downloaded and again at
sync, and a tap must fall between those moments. If the offsets differ, the one giving the shorter
attendance is used, so a wrong clock never adds hours.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from shared.refusal import Conflict

LATENCY_ALLOWANCE = timedelta(seconds=5)
"""Allowance for network latency when comparing the phone's clock with the server's."""
MAX_CLOCK_DRIFT = timedelta(minutes=2)
"""The most that the phone's clock may drift between download and sync and still be stable."""


class TapBeforeRoster(Conflict):
    zh = "这条点名的时间早于下载名单的时间，不能计入。请检查手机的时间设置。"
    en = (
        "This time is before the list was saved on this phone, so it cannot be recorded. Check "
        "the phone's clock."
    )


class TapAfterSending(Conflict):
    zh = "点名时间晚于发送时间，不能计入；请检查手机时钟。"
    en = "This time is in the future, so it cannot be recorded. Check the phone's clock."


class SentTooLate(Conflict):
    zh = "场次结束已超过{hours}小时，离线点名记录不能再发送。请用“补录时长”登记。"
    en = (
        "The shift ended over {hours} hours ago, so offline records can no longer be sent. Use "
        "Record attendance instead."
    )


class LaterRecord(Conflict):
    zh = "此人已有更晚的考勤记录，这条离线点名未计入。如记录有误，请到报名名单中更正。"
    en = (
        "This volunteer already has a later attendance record, so nothing was changed. "
        "Correct that record if it is wrong."
    )


@dataclass(frozen=True, slots=True)
class Tap:
    """A check-in or check-out recorded offline.

    ``tap_id`` is the phone's idempotency key and ``at`` is by the phone's clock. The volunteer is
    identified by ``sign_up_id``, ``volunteer_id``, ``number`` or a scanned ``code``. ``walk_in``
    signs them up first, and ``over_places`` allows that to exceed the role's capacity.
    """

    tap_id: str
    action: str
    at: datetime
    sign_up_id: str | None = None
    number: str | None = None
    code: str | None = None
    volunteer_id: str | None = None
    role_id: str | None = None
    walk_in: bool = False
    over_places: bool = False


@dataclass(frozen=True, slots=True)
class ClockReadings:
    """The server's and the phone's clock readings at roster download and at sync."""

    prepared_at: datetime
    phone_prepared_at: datetime
    sent_at: datetime
    phone_sent_at: datetime

    @property
    def ahead(self) -> timedelta:
        """Return how far the phone's clock is ahead of the server's at sync."""
        return self.phone_sent_at - self.sent_at

    @property
    def steady(self) -> bool:
        """Return whether the phone's clock offset has been stable since the download."""
        return abs(self.ahead - (self.phone_prepared_at - self.prepared_at)) <= MAX_CLOCK_DRIFT

    def to_server_time(self, tap: Tap) -> datetime:
        """Convert a tap's time to server time.

        A check-in uses the later of the two estimates and a check-out the earlier. Raises
        TapBeforeRoster, TapAfterSending.
        """
        by_download_offset = tap.at - (self.phone_prepared_at - self.prepared_at)
        by_sync_offset = tap.at - self.ahead
        early = min(by_download_offset, by_sync_offset)
        late = max(by_download_offset, by_sync_offset)
        if late < self.prepared_at - LATENCY_ALLOWANCE:
            raise TapBeforeRoster(field="at")
        if early > self.sent_at + LATENCY_ALLOWANCE:
            raise TapAfterSending(field="at")
        at = late if tap.action == "in" else early
        return min(max(at, self.prepared_at), self.sent_at)


@dataclass(frozen=True, slots=True)
class Visit:
    """A single tap, or a check-in paired with its check-out, saved in one write."""

    tap: Tap
    at: datetime
    out: Tap | None = None
    left_at: datetime | None = None


def pair_into_visits(taps: Sequence[tuple[Tap, datetime]]) -> list[Visit]:
    """Pair one volunteer's (tap, server time) entries into visits, in chronological order."""
    paired: list[Visit] = []
    for tap, at in sorted(taps, key=lambda timed_tap: timed_tap[0].at):
        last = paired[-1] if paired else None
        if tap.action == "out" and last and last.tap.action == "in" and last.out is None:
            paired[-1] = replace(last, out=tap, left_at=max(at, last.at))
        else:
            paired.append(Visit(tap, at))
    return paired
