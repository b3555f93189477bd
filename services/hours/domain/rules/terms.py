"""Convert minutes attended into credited minutes: breaks, rounding and travel time.

A claim is one attendance's time, submitted for crediting.
"""

from typing import NamedTuple

from services.hours.domain.journal_types import TermsSnapshot


class Terms(NamedTuple):
    """The rounding, break and travel settings, in minutes. The defaults disable all three."""

    step: int = 1
    nearest: bool = False
    """Round to the nearest multiple of ``step`` instead of down."""
    break_after: int = 0
    break_minutes: int = 0
    travel: int = 0

    @property
    def plain(self) -> bool:
        """Return whether credited minutes always equal minutes attended."""
        return self.step == 1 and not self.break_minutes and not self.travel

    def credited_minutes(self, present: int) -> tuple[int, int]:
        """Return the credited minutes, before travel, and the break deducted.

        Only time beyond ``break_after`` is deducted, so staying longer never earns less.
        """
        rest = max(0, min(self.break_minutes, present - self.break_after))
        minutes = present - rest
        if self.nearest:
            return (2 * minutes + self.step) // (2 * self.step) * self.step, rest
        return minutes - minutes % self.step, rest

    def to_snapshot(self, present: int) -> TermsSnapshot:
        """Return the settings relevant to a claim of ``present`` minutes, for its journal."""
        snapshot: TermsSnapshot = {"step": self.step}
        if self.nearest:
            snapshot["nearest"] = True
        if self.break_minutes and present > self.break_after:
            snapshot["break_after"] = self.break_after
            snapshot["break_minutes"] = self.break_minutes
        if self.travel:
            snapshot["travel"] = self.travel
        return snapshot

    @classmethod
    def from_snapshot(cls, snapshot: TermsSnapshot) -> "Terms":
        """Rebuild the terms from a journal's stored settings."""
        return cls(
            snapshot.get("step", 1),
            snapshot.get("nearest", False),
            snapshot.get("break_after", 0),
            snapshot.get("break_minutes", 0),
            snapshot.get("travel", 0),
        )
