"""A volunteer's daily limits, with approved increases, and the long days that exceed them.

A claim belongs to the local date of its check-in. Service for all organisations counts towards the
day's total; minutes beyond the limit of the claim's own organisation are held for approval.

With a limit of 8 hours, claims of 6 and 4 hours make a long day with 8 hours credited and 2 held.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, tzinfo
from typing import NamedTuple

from services.hours.ledger.domain.approval_types import ApprovalRequest, ClaimSummary
from services.hours.ledger.domain.time_claims import TimeClaim
from services.hours.ledger.domain.times import to_epoch_minute, to_local_time
from services.hours.rules.domain.approval_levels import combine_approvals, required_approval
from services.hours.rules.domain.book import Source
from services.hours.rules.domain.values import Rules
from shared.hour_counting import Count


@dataclass(frozen=True, slots=True)
class DailyLimits:
    """One volunteer's daily limits, from the rules in force and any approvals."""

    source: Source
    zone: tzinfo
    approved: Mapping[date, int] = field(default_factory=dict)
    """Approved total minutes by date."""

    def day_of(self, claim: TimeClaim) -> date:
        return to_local_time(claim.check_in, self.zone)[0]

    def day_at(self, check_in_at: datetime) -> date:
        return to_local_time(to_epoch_minute(check_in_at), self.zone)[0]

    def rules_of(self, claim: TimeClaim) -> Rules:
        """Return the rules of the claim's organisation on the local date its shift began."""
        begins = to_local_time(to_epoch_minute(claim.record["shift_start"]), self.zone)[0]
        return self.source.rules_for(claim.record["organisation_path"], begins)

    def limit_of(self, claim: TimeClaim, day: date) -> int:
        """Return the limit in minutes that applies to this claim on ``day``."""
        return max(self.rules_of(claim).day_limit, self.approved.get(day, 0))


class LongDay(NamedTuple):
    """All of a volunteer's claims on one day, each with its count."""

    claims: tuple[tuple[TimeClaim, Count], ...]

    @property
    def minutes(self) -> int:
        """Return the credited minutes."""
        return sum(count.minutes for _, count in self.claims)

    @property
    def held(self) -> int:
        """Return the minutes held for approval."""
        return sum(count.held for _, count in self.claims)


def group_long_days(
    dates: Iterable[date],
    claims: Iterable[TimeClaim],
    counts: Mapping[str, Count],
    days: DailyLimits,
) -> dict[date, LongDay]:
    """Group the non-void claims by the given dates."""
    claims_by_day: dict[date, list[tuple[TimeClaim, Count]]] = {day: [] for day in dates}
    for claim in claims:
        if (day := days.day_of(claim)) in claims_by_day and not claim.void:
            claims_by_day[day].append((claim, counts[claim.attendance_id]))
    return {day: LongDay(tuple(day_claims)) for day, day_claims in sorted(claims_by_day.items())}


def build_approval_request(
    volunteer_id: str, day: date, long_day: LongDay, days: DailyLimits
) -> ApprovalRequest:
    """Build the day's approval document: a summary and the next approval stage required.

    At ``stage`` 1 the parent organisation may approve a total of up to ``day_limit_parent``, and at
    stage 2 the level above it up to 24 hours. ``ceiling`` is that maximum in minutes, and ``path``
    the approving organisation. Several held claims give the highest stage, the lowest ceiling and
    the approvers' common ancestor. All three are None if nothing is held.

    ``recorded_by`` is stored so that staff do not approve hours that they recorded.
    """
    needs = [
        required_approval(
            claim.record["organisation_path"], count.limit, days.rules_of(claim).day_limit_parent
        )
        for claim, count in long_day.claims
        if count.held
    ]
    need = combine_approvals(needs) if needs else None
    recorders = {
        staff_id
        for claim, _ in long_day.claims
        for staff_id in _recorders(claim)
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
        "claims": [_summarise_claim(claim, count) for claim, count in long_day.claims],
        "recorded_by": sorted(recorders),
    }


def _recorders(claim: TimeClaim) -> list[str | None]:
    """Return the ids of the staff who recorded or approved the attendance."""
    # Only a back-entry, which staff entered afterwards, has ``evidence``.
    evidence = claim.record.get("evidence")
    approver_id = evidence["approved_by"] if evidence else None
    return [claim.record["recorded_by"], *claim.record.get("also_recorded_by", ()), approver_id]


def _summarise_claim(claim: TimeClaim, count: Count) -> ClaimSummary:
    return {
        "attendance_id": claim.record["attendance_id"],
        "activity_title": claim.record["activity_title"],
        "organisation_id": claim.record["organisation_id"],
        "organisation_path": claim.record["organisation_path"],
        "minutes": count.minutes,
        "held": count.held,
    }
