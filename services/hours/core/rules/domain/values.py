"""The hour rules that an organisation can configure, with their defaults.

Order 67 (article 7) requires the actual time to be recorded but does not specify rounding, grace
periods, breaks, daily limits, travel or public notice, so each is a setting. The defaults follow
common office practice.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Self

from shared.hour_counting import DAY as DAY
from shared.hour_counting import Terms, TermsSnapshot, clip_window, required_minutes

DOWN = "down"
NEAREST = "nearest"
_DEFAULT_DAY_LIMIT = 8 * 60


class RulesSnapshot(TermsSnapshot):
    """The hour rules that applied when a journal was posted."""

    version: str
    needed: int  # minimum minutes in the session; 0 if this attendance alone meets it


@dataclass(frozen=True, slots=True)
class Rules:
    """One complete set of hour rules. Values are minutes unless stated otherwise.

    Times are truncated to the minute, so that the figures in an explanation add up.
    """

    grace_before: int = 15
    """Time before the shift that counts, to allow for preparation."""
    grace_after: int = 0
    """Time after the shift that counts."""
    step: int = 1
    """A credit is rounded to a multiple of this."""
    minimum_share: int = 0
    """Percentage of the shift that must be attended to earn any hours; 0 disables the rule."""
    rounding: str = DOWN
    """The rounding mode for ``step``: "down" or "nearest"."""
    break_after: int = 6 * 60
    """Continuous attendance after which a break is deducted."""
    break_minutes: int = 0
    """The length of the deducted break; 0 disables the rule."""
    day_limit: int = _DEFAULT_DAY_LIMIT
    """The daily total above which the parent organisation must approve."""
    day_limit_parent: int = 12 * 60
    """The daily total above which the level above the parent must also approve."""
    travel_minutes: int = 0
    """Travel time added to each attendance; under the 2012 practice, travel does not count."""
    weights: Mapping[str, int] = field(default_factory=dict)
    """Time credits earned per minute, as a percentage by activity kind; the default is 100."""
    notice_days: int = 3
    """Working days of public notice before a credit is final; 0 disables the notice."""
    cap_minutes: int = 1_500 * 60
    """The maximum wallet balance; earnings above it are donated. 0 means no cap."""
    redeem_from: int = 100 * 60
    """The total service required before a volunteer may redeem rewards."""
    expire_months: int = 0
    """Months after which unused time credits expire; 0 means never."""
    stars: tuple[int, ...] = (6_000, 18_000, 36_000, 60_000, 90_000)
    """The total service required for each star rating, ascending."""
    stars_on_application: bool = False
    """Whether stars are awarded on application instead of automatically."""
    back_entry_allowed: bool = True
    """Whether back-entries are allowed; they need proof and a second approver."""
    recording_days: int = 10
    """Working days after an activity's end within which it is recorded (order 67, article 11)."""
    identity_required: bool = False
    """Whether hours wait for an ID number. Today's value applies, whenever they were served."""
    version: str = field(init=False, compare=False)
    """A label for the values that affect credited minutes, stored in each journal."""
    terms: Terms = field(init=False, compare=False)
    """The rounding, break and travel settings."""
    _plain: RulesSnapshot = field(init=False, compare=False, repr=False)
    """The precomputed journal snapshot for rules without breaks, rounding or travel."""

    def __post_init__(self) -> None:
        # The defaults give "1:15/0/1/0". With 20 minutes of travel time it is "1:15/0/1/0t20".
        version = f"1:{self.grace_before}/{self.grace_after}/{self.step}/{self.minimum_share}"
        nearest = self.rounding == NEAREST and self.step > 1
        breaks = (self.break_after, self.break_minutes) if self.break_minutes else (0, 0)
        version += "n" if nearest else ""
        version += f"b{self.break_after}-{self.break_minutes}" if self.break_minutes else ""
        version += f"t{self.travel_minutes}" if self.travel_minutes else ""
        version += f"d{self.day_limit}" if self.day_limit != _DEFAULT_DAY_LIMIT else ""
        terms = Terms(self.step, nearest, *breaks, self.travel_minutes)
        object.__setattr__(self, "version", version)
        object.__setattr__(self, "terms", terms)
        plain = {"version": version, "needed": 0, **terms.to_snapshot(0)} if terms.plain else {}
        object.__setattr__(self, "_plain", plain)

    def rules_for(self, path: str, day: date) -> Self:
        """Return these same rules for any organisation and date."""
        return self

    def for_back_entries(self) -> "Rules":
        """Return the variant for back-entries: no grace periods, travel or rounding up.

        This keeps a back-entry from exceeding its shift.
        """
        return replace(self, grace_before=0, grace_after=0, travel_minutes=0, rounding=DOWN)

    def may_pass(self, present: int, claims: int) -> bool:
        """Return whether ``present`` minutes in ``claims`` stints could exceed the daily limit."""
        return present + claims * (self.step + self.travel_minutes) > self.day_limit

    def window(
        self, check_in: int, check_out: int, shift_start: int, shift_end: int
    ) -> tuple[int, int]:
        """Clip an attendance to the shift and its grace periods; empty when start == end."""
        opens = shift_start - self.grace_before
        closes = shift_end + self.grace_after
        return clip_window(check_in, check_out, opens, closes)

    def required_minutes(self, shift_start: int, shift_end: int) -> int:
        """Return the minimum minutes of attendance for a shift, per day if it spans several."""
        return required_minutes(shift_start, shift_end, self.minimum_share)

    def to_snapshot(self, present: int, needed: int) -> RulesSnapshot:
        """Return the rule values to store in the journal of a stint of ``present`` minutes.

        ``needed`` is stored as 0 if the stint alone meets that minimum.
        """
        if self._plain and present >= needed:
            return self._plain
        short = needed if present < needed else 0
        return {"version": self.version, "needed": short, **self.terms.to_snapshot(present)}
