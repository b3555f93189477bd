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
    """The input for one entry. None leaves a value as it is, or lets it follow the shift."""

    came: bool | None = None
    check_in_at: datetime | None = None
    check_out_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Change:
    """A line of a correction. Without ``corrects`` it adds a back-entry.

    The line of a person who did not come has the times that she loses.
    """

    line: Line
    corrects: Corrected | None = None
    has_overtime: bool = False  # the attendance has it, and keeps it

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
        if self.corrects is None or self.action == "restore":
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

    Without ``follows_move``, only the times that an edit names change.
    """

    shift: Shift
    move: MovedShift | None
    own_id: str
    zone: tzinfo
    follows_move: bool = True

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
            return _build_change(entry, _times_of(interval), "remove")
        proposed = self.propose_times(entry)
        times = (edit.check_in_at or proposed[0], edit.check_out_at or proposed[1])
        is_own = entry.volunteer_id == self.own_id
        if entry.came and interval and times == _times_of(interval):
            is_recounted = self._changes_window(entry, times) or (is_forced and not is_own)
            if not (is_recounted and entry.is_check_in) or _was_taken_back(entry):
                return None
        if entry.is_check_in and not is_own:
            return _build_change(entry, times, "revise" if entry.came else "restore")
        if entry.is_check_in and not entry.has_overtime:
            # Nobody witnesses her own check-in, so the caller's becomes a back-entry, which rests
            # on its approval. A back-entry cannot begin before its shift or end after it.
            inside = clip(proposed, self.shift["start"], self.shift["end"])
            times = (edit.check_in_at or inside[0], edit.check_out_at or inside[1])
        # An undo may name the times of a check-in that was replaced.
        if not (self.follows_move or entry.has_overtime):
            times = clip(times, self.shift["start"], self.shift["end"])
        return _build_change(entry, times, "replace" if entry.came else None)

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


def _build_change(entry: Entry, times: Times, action: CorrectionAction | None) -> Change:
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
        return Change(line, has_overtime=entry.has_overtime)
    corrects: Corrected = {
        "attendance_id": entry.key,
        "action": action,
        "check_in_at": entry.interval["check_in_at"],
        "check_out_at": entry.interval["check_out_at"],
    }
    return Change(line, corrects, entry.has_overtime)
