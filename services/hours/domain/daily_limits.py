"""A volunteer's daily limits on credited minutes, including approved increases.

A claim belongs to the local date of its check-in. Service for all organisations counts towards the
day's total; minutes beyond the limit of the claim's own organisation are held for approval.

A claim is one attendance's time, submitted for crediting.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, tzinfo

from services.hours.domain.claims import Claim
from services.hours.domain.rules import Rules, Source
from services.hours.domain.times import to_epoch_minute, to_local_time


@dataclass(frozen=True, slots=True)
class DailyLimits:
    """One volunteer's daily limits, from the rules in force and any approvals."""

    source: Source
    zone: tzinfo
    approved: Mapping[date, int] = field(default_factory=dict)
    """Approved total minutes by date."""

    def day_of(self, claim: Claim) -> date:
        return to_local_time(claim.check_in, self.zone)[0]

    def day_at(self, check_in_at: datetime) -> date:
        return to_local_time(to_epoch_minute(check_in_at), self.zone)[0]

    def rules_of(self, claim: Claim) -> Rules:
        """Return the rules of the claim's organisation on the local date its shift began."""
        begins = to_local_time(to_epoch_minute(claim.record["shift_start"]), self.zone)[0]
        return self.source.rules_for(claim.record["organisation_path"], begins)

    def limit_of(self, claim: Claim, day: date) -> int:
        """Return the limit in minutes that applies to this claim on ``day``."""
        return max(self.rules_of(claim).day_limit, self.approved.get(day, 0))
