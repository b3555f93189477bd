"""Turn what staff entered for a past shift into the changes of its attendance."""

from dataclasses import dataclass
from datetime import datetime, timedelta, tzinfo

from services.activities.core.programme.domain.records import Shift, required
from services.activities.core.sign_ups.domain.intervals import is_reversed
from services.activities.core.sign_ups.domain.records import Interval
from services.activities.past.back_entries.domain import refusals as line_refusals
from services.activities.past.back_entries.domain.lines import MAX_AGE_DAYS, Line
from services.activities.past.back_entries.domain.records import (
    Corrected,
    CorrectionAction,
    MovedShift,
)
from services.activities.past.back_entries.domain.shift_moves import (
    Times,
    follow_move,
    whole_minute,
)
from services.activities.past.past_corrections.domain import refusals
from services.activities.past.past_corrections.domain.entries import Entry, RecordedShift
from shared.refusal import Refusal


@dataclass(frozen=True, slots=True)
class Edit:
    """The input for one entry. None leaves a value as it is, or lets it follow the shift.

    A new time outside the shift is overtime. With ``has_overtime``, the recorded times are too.
    """

    came: bool | None = None
    check_in_at: datetime | None = None
    check_out_at: datetime | None = None
    has_overtime: bool | None = None


@dataclass(frozen=True, slots=True)
class Change:
    """A line of a correction. Without ``corrects`` it adds a back-entry.

    The line of a person who did not come has the times that she loses.
    """

    line: Line
    corrects: Corrected | None = None
    has_overtime: bool = False
    had_overtime: bool = False

    @property
    def adds_overtime(self) -> bool:
        return self.has_overtime and not self.had_overtime

    @property
    def action(self) -> CorrectionAction | None:
        return self.corrects["action"] if self.corrects else None

    @property
    def times(self) -> Times:
        return required(self.line.check_in_at), required(self.line.check_out_at)

    @property
    def minutes(self) -> int:
        """The whole minutes that the line states, before any hour rules."""
        arrival, departure = map(whole_minute, self.times)
        return 0 if self.line.is_absent else (departure - arrival) // timedelta(minutes=1)

    @property
    def is_back_entry(self) -> bool:
        """Whether its approval credits a new back-entry."""
        return self.action in (None, "replace")

    @property
    def adds_time(self) -> bool:
        """Whether the volunteer gets any minute that her attendance did not have."""
        if self.corrects is None or self.action == "restore" or self.adds_overtime:
            return True
        arrival, departure = self.times
        return arrival < self.corrects["check_in_at"] or departure > self.corrects["check_out_at"]

    @property
    def lasts_longer(self) -> bool:
        """Whether the line has more minutes than the attendance had, on whichever day."""
        if self.corrects is None or self.action == "restore":
            return True
        arrival, departure = self.times
        return departure - arrival > self.corrects["check_out_at"] - self.corrects["check_in_at"]


def find_move_refusal(
    recorded: RecordedShift, times: Times, now: datetime, zone: tzinfo, longest_hours: int
) -> Refusal | None:
    """Return why the shift cannot get these times, if there is a reason."""
    start, end = times
    activity, shift, _ = recorded.past
    if recorded.pending_batches:
        return refusals.AwaitsDecision()
    if any(row["open"] for row in recorded.sign_ups.values()):
        return refusals.StillCheckedIn()
    if end <= start:
        return refusals.EndsBeforeStart()
    if end > now:
        return refusals.EndsInFuture()
    if end < now - timedelta(days=MAX_AGE_DAYS):
        return line_refusals.ShiftTooOld(days=MAX_AGE_DAYS)
    if end - start > timedelta(hours=longest_hours):
        return refusals.TooLong(hours=longest_hours)
    is_same_day = start.astimezone(zone).date() == shift["start"].astimezone(zone).date()
    if "duty_id" in activity and not is_same_day:
        return refusals.DutyDayFixed()
    return None


def clip(times: Times, start: datetime, end: datetime) -> Times:
    """Return the whole minutes of ``times`` that lie between ``start`` and ``end``."""
    return max(whole_minute(times[0]), start), min(whole_minute(times[1]), end)


@dataclass(frozen=True, slots=True)
class ShiftCorrection:
    """The rules for one shift. ``shift`` has the corrected times, and ``own_id`` is the caller's.

    Without ``follows_move``, only the times that an edit names change. ``grace`` is for how long
    before and after the shift a check-in counts without being overtime.
    """

    shift: Shift
    move: MovedShift | None
    own_id: str
    zone: tzinfo
    follows_move: bool = True
    grace: tuple[timedelta, timedelta] = (timedelta(), timedelta())

    def propose_times(self, entry: Entry) -> Times:
        """Return the times that the entry gets if staff type none for it."""
        interval = entry.interval
        whole_shift = (self.shift["start"], self.shift["end"])
        if interval is None:
            return whole_shift
        times = (interval["check_in_at"], interval["check_out_at"])
        if self.move and self.follows_move and not _was_taken_back(entry):
            times = follow_move(interval, self.move, self.zone)
        if entry.came:
            return times
        # The shift may have been corrected since this attendance was voided.
        inside = clip(times, *whole_shift)
        if inside[0] >= inside[1]:
            return whole_shift
        return times if entry.is_check_in or entry.has_overtime else inside

    def find_change(self, entry: Entry, edit: Edit, *, is_forced: bool = False) -> Change | None:
        """Return the entry's change, if any. ``is_forced`` recounts an unchanged check-in."""
        interval = entry.interval
        came = entry.came if edit.came is None else edit.came
        if not came:
            if not (entry.came and interval):
                return None
            return _build_change(entry, _times_of(interval), "remove", entry.has_overtime)
        proposed = self.propose_times(entry)
        is_own = entry.volunteer_id == self.own_id
        has_overtime = entry.has_overtime if edit.has_overtime is None else edit.has_overtime
        times = (edit.check_in_at or proposed[0], edit.check_out_at or proposed[1])
        if not has_overtime and (extended := self._find_overtime(entry, times, proposed)):
            has_overtime = True
            times = extended
        is_same = interval and (times, has_overtime) == (_times_of(interval), entry.has_overtime)
        if entry.came and is_same:
            is_recounted = self._changes_window(entry, times) or (is_forced and not is_own)
            if not (is_recounted and entry.is_check_in) or _was_taken_back(entry):
                return None
        if entry.is_check_in and not is_own:
            return _build_change(entry, times, "revise" if entry.came else "restore", has_overtime)
        if entry.is_check_in and not has_overtime:
            # Nobody witnesses her own check-in, so the caller's becomes a back-entry, which rests
            # on its approval. Without overtime, a back-entry lies within its shift.
            inside = clip(proposed, self.shift["start"], self.shift["end"])
            times = (edit.check_in_at or inside[0], edit.check_out_at or inside[1])
        # An undo may name the times of a check-in that was replaced.
        if not (self.follows_move or has_overtime):
            times = clip(times, self.shift["start"], self.shift["end"])
        return _build_change(entry, times, "replace" if entry.came else None, has_overtime)

    def _find_overtime(self, entry: Entry, times: Times, proposed: Times) -> Times | None:
        """Return the times to approve, if staff have typed one that would not count otherwise.

        Only the typed end gains. If she scanned at 07:40 for 08:30, and staff enter that she stayed
        until 12:00, her time still counts from 08:15, when the grace period begins.
        """
        if not self.follows_move:  # an undo says itself whether there was overtime
            return None
        opens = self.shift["start"]
        closes = self.shift["end"]
        if entry.is_check_in and entry.volunteer_id != self.own_id:
            opens -= self.grace[0]
            closes += self.grace[1]
        arrival = max(times[0], opens) if times[0] == proposed[0] else times[0]
        departure = min(times[1], closes) if times[1] == proposed[1] else times[1]
        is_outside = whole_minute(arrival) < whole_minute(opens) or departure > closes
        return (arrival, departure) if is_outside else None

    def _changes_window(self, entry: Entry, times: Times) -> bool:
        """Return whether the move changes which part of an unchanged check-in is in the shift."""
        if self.move is None or not entry.is_check_in:
            return False
        before = clip(times, self.move["previous_start"], self.move["previous_end"])
        return before != clip(times, self.move["start"], self.move["end"])

    @property
    def is_longer(self) -> bool:
        """Whether the corrected shift has any minute that the stored one lacks."""
        move = self.move
        return bool(
            move and (move["start"] < move["previous_start"] or move["end"] > move["previous_end"])
        )


def _times_of(interval: Interval) -> Times:
    return interval["check_in_at"], interval["check_out_at"]


def _was_taken_back(entry: Entry) -> bool:
    """Return whether a coordinator reversed this check-in, which a revision would credit again."""
    return bool(entry.came and entry.interval and is_reversed(entry.interval))


def _build_change(
    entry: Entry, times: Times, action: CorrectionAction | None, has_overtime: bool
) -> Change:
    line = Line(
        entry.key,
        entry.shift_id,
        entry.volunteer_id,
        is_absent=action == "remove",
        check_in_at=times[0],
        check_out_at=times[1],
        # Her service was accepted before, so a later suspension or departure needs no confirmation.
        despite_status=True,
    )
    if action is None or entry.interval is None:
        return Change(line, None, has_overtime, entry.has_overtime)
    corrects: Corrected = {
        "attendance_id": entry.key,
        "action": action,
        "check_in_at": entry.interval["check_in_at"],
        "check_out_at": entry.interval["check_out_at"],
    }
    return Change(line, corrects, has_overtime, entry.has_overtime)
