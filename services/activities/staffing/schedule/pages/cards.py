"""The text and colour with which a shift appears on the schedule."""

from collections.abc import Callable, Iterable
from datetime import date, timedelta, tzinfo
from typing import NamedTuple

from services.activities.staffing.schedule.domain import ScheduledShift
from services.activities.staffing.schedule.pages.selection import Selection
from shared.pages.words import next_day, translator_for
from shared.web.problems import language

Translate = Callable[[str, str], str]


class Card(NamedTuple):
    """A shift on its day. The texts are built on demand, because a month shows few of its cards."""

    shift: ScheduledShift
    day: date  # of its start, or the period's first day
    is_selected: bool
    page_url: str
    zone: tzinfo
    t: Translate

    @property
    def href(self) -> str:
        return f"{self.page_url}&shift={self.shift.shift_id}#shift"

    @property
    def hours(self) -> tuple[str, str]:
        """The times in full, and briefly: only the start, unless the shift passes midnight."""
        return _format_hours(self.shift, self.day, self.zone, self.t)

    @property
    def staffing(self) -> str:
        return _describe_staffing(self.shift, self.t)

    @property
    def status(self) -> str:
        """The state without the total, for a cell with no room for it."""
        if not self.shift.is_held:
            return self.staffing
        if self.shift.state == "staffed":
            return self.note or self.t("✓ 人手已齐", "✓ Staffed")
        return self.note or self.t("已结束", "Ended")

    @property
    def note(self) -> str:
        return _describe_state(self.shift, self.t)

    @property
    def tone(self) -> str:
        return get_tone(self.shift)


def build_cards(
    shifts: Iterable[ScheduledShift], selection: Selection, selected_id: str, zone: tzinfo
) -> list[Card]:
    t = translator_for(language())
    url = selection.url()
    first = selection.first
    return [
        Card(
            shift,
            max(first, shift.start.astimezone(zone).date()),
            shift.shift_id == selected_id,
            url,
            zone,
            t,
        )
        for shift in shifts
    ]


def get_tone(shift: ScheduledShift) -> str:
    if shift.is_short:
        return "danger" if shift.staffing.is_critical else "warning"
    if shift.state == "running" or (shift.state == "staffed" and shift.is_lesson):
        return "info"
    return "success" if shift.state == "staffed" else "secondary"


def _format_hours(shift: ScheduledShift, day: date, zone: tzinfo, t: Translate) -> tuple[str, str]:
    """Format the times as seen from ``day``, in full and briefly: 22:00–06:00 next day."""
    start = shift.start.astimezone(zone)
    end = shift.end.astimezone(zone)
    since = f"{start.hour:02}:{start.minute:02}"
    until = f"{end.hour:02}:{end.minute:02}"
    # Without the microsecond, a shift that ends at midnight would count as ending the next day.
    later = ((end - timedelta(microseconds=1)).date() - day).days
    # After an earlier day's date, "next day" would be read as the day after that one.
    if later == 1 and start.date() == day:
        until = next_day(until)
    elif later or end - start > timedelta(days=1):
        until = t(f"{end.month}月{end.day}日{until}", f"{end.day} {end:%b} {until}")
    elif until == "00:00":
        until = "24:00"
    if start.date() < day:
        since = t(f"{start.month}月{start.day}日{since}", f"{start.day} {start:%b} {since}")
    hours = f"{since}–{until}"
    return hours, hours if later or start.date() < day else since


def _describe_staffing(shift: ScheduledShift, t: Translate) -> str:
    staffing = shift.staffing
    if not shift.is_held:
        return t("草稿", "Draft") if shift.state == "draft" else t("已取消", "Cancelled")
    text = staffing.describe(t)
    return f"✓ {text}" if staffing.needed and not staffing.missing else text


def _describe_state(shift: ScheduledShift, t: Translate) -> str:
    if shift.is_short:
        return t(f"缺{shift.staffing.missing}人", f"{shift.staffing.missing} short")
    if shift.state == "not_open":
        return t("未开放报名", "Not open yet")
    if shift.state == "running":
        return t("进行中", "On now")
    return t("课程", "Course") if shift.is_lesson and shift.is_held else ""
