"""A volunteer's daily limits, with approved increases, and the long days that exceed them.

A stint belongs to the local date of its check-in. Service for all organisations counts towards the
day's total; minutes beyond the limit of the stint's own organisation are held for approval.

With a limit of 8 hours, stints of 6 and 4 hours make a long day with 8 hours credited and 2 held.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, tzinfo
from typing import NamedTuple

from services.hours.core.ledger.domain.approval_types import ApprovalRequest, StintSummary
from services.hours.core.ledger.domain.stints import Stint
from services.hours.core.ledger.domain.times import to_epoch_minute, to_local_time
from services.hours.core.rules.domain.approval_levels import combine_approvals, required_approval
from services.hours.core.rules.domain.book import Source
from services.hours.core.rules.domain.values import Rules
from shared.hour_counting import Count


@dataclass(frozen=True, slots=True)
class DailyLimits:
    """One volunteer's daily limits, from the rules in force and any approvals."""

    source: Source
    zone: tzinfo
    approved: Mapping[date, int] = field(default_factory=dict)
    """Approved total minutes by date."""

    def day_of(self, stint: Stint) -> date:
        return to_local_time(stint.check_in, self.zone)[0]

    def day_at(self, check_in_at: datetime) -> date:
        return to_local_time(to_epoch_minute(check_in_at), self.zone)[0]

    def rules_of(self, stint: Stint) -> Rules:
        """Return the rules of the stint's organisation on the local date its shift began."""
        begins = to_local_time(to_epoch_minute(stint.record["shift_start"]), self.zone)[0]
        return self.source.rules_for(stint.record["organisation_path"], begins)

    def limit_of(self, stint: Stint, day: date) -> int:
        """Return the limit in minutes that applies to this stint on ``day``."""
        return max(self.rules_of(stint).day_limit, self.approved.get(day, 0))


class LongDay(NamedTuple):
    """All of a volunteer's stints on one day, each with its count."""

    stints: tuple[tuple[Stint, Count], ...]

    @property
    def minutes(self) -> int:
        """Return the credited minutes."""
        return sum(count.minutes for _, count in self.stints)

    @property
    def held(self) -> int:
        """Return the minutes held for approval."""
        return sum(count.held for _, count in self.stints)


def group_long_days(
    dates: Iterable[date],
    stints: Iterable[Stint],
    counts: Mapping[str, Count],
    days: DailyLimits,
) -> dict[date, LongDay]:
    """Group the non-void stints by the given dates."""
    stints_by_day: dict[date, list[tuple[Stint, Count]]] = {day: [] for day in dates}
    for stint in stints:
        if (day := days.day_of(stint)) in stints_by_day and not stint.void:
            stints_by_day[day].append((stint, counts[stint.attendance_id]))
    return {day: LongDay(tuple(day_stints)) for day, day_stints in sorted(stints_by_day.items())}


def build_approval_request(
    volunteer_id: str, day: date, long_day: LongDay, days: DailyLimits
) -> ApprovalRequest:
    """Build the day's approval document: a summary and the next approval stage required.

    At ``stage`` 1 the parent organisation may approve a total of up to ``day_limit_parent``, and at
    stage 2 the level above it up to 24 hours. ``ceiling`` is that maximum in minutes, and ``path``
    the approving organisation. Several held stints give the highest stage, the lowest ceiling and
    the approvers' common ancestor. All three are None if nothing is held.

    ``recorded_by`` is stored so that staff do not approve hours that they recorded.
    """
    needs = [
        required_approval(
            stint.record["organisation_path"], count.limit, days.rules_of(stint).day_limit_parent
        )
        for stint, count in long_day.stints
        if count.held
    ]
    need = combine_approvals(needs) if needs else None
    recorders = {
        staff_id
        for stint, _ in long_day.stints
        for staff_id in _recorders(stint)
        if staff_id is not None
    }
    return {
        "volunteer_id": volunteer_id,
        "date": day.isoformat(),
        "minutes": long_day.minutes,
        "held": long_day.held,
        "stage": need and need.stage,
        "ceiling": need and need.ceiling,
        "path": need and need.path,
        "claims": [_summarise_stint(stint, count) for stint, count in long_day.stints],
        "recorded_by": sorted(recorders),
    }


def _recorders(stint: Stint) -> list[str | None]:
    """Return the ids of the staff who recorded or approved the attendance."""
    # Only a back-entry, which staff entered afterwards, has ``evidence``.
    evidence = stint.record.get("evidence")
    approver_id = evidence["approved_by"] if evidence else None
    return [stint.record["recorded_by"], *stint.record.get("also_recorded_by", ()), approver_id]


def _summarise_stint(stint: Stint, count: Count) -> StintSummary:
    return {
        "attendance_id": stint.record["attendance_id"],
        "activity_title": stint.record["activity_title"],
        "organisation_id": stint.record["organisation_id"],
        "organisation_path": stint.record["organisation_path"],
        "minutes": count.minutes,
        "held": count.held,
    }
