"""Count and describe the people that a role or shift has, needs and admits.

A role *needs* its ``minimum``. Without one it needs all its places or, for training, nobody.
With 10 places, a minimum of 4 and 6 people accepted, ``needed`` and ``filled`` are both 4.
"""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from services.activities.core.programme.domain.records import RoleView
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type


class Staffing(NamedTuple):
    """A shift's numbers. ``filled`` leaves out those ``accepted`` beyond their role's need."""

    needed: int
    filled: int
    accepted: int
    places: int
    applied: int
    waiting: int

    @property
    def missing(self) -> int:
        return self.needed - self.filled

    @property
    def is_critical(self) -> bool:
        """Whether at least half of the people needed are missing."""
        return self.missing > 0 and self.missing >= self.filled

    def describe(self, t: Callable[[str, str], str], shifts: int = 1) -> str:
        """Word the places taken in this many shifts: 11/12人. A badge names any people missing.

        An activity that was logged afterwards offered no places, and has only its people: 11人.
        """
        taken = f"{self.accepted}/{self.places}" if self.places else str(self.accepted)
        return taken + t("人次" if shifts > 1 else "人", "")

    @property
    def goal(self) -> tuple[int, int]:
        """A progress bar's value and maximum, which are the numbers of ``describe``."""
        return self.accepted, self.places


def count_needed(role: RoleView) -> int:
    return role.get("minimum") or (0 if get_credit_type(role) == TRAINING else role["places"])


def count_missing(role: RoleView) -> int:
    return max(0, count_needed(role) - role["taken"])


def count_staffing(roles: Iterable[RoleView]) -> Staffing:
    needed = filled = accepted = places = applied = waiting = 0
    for role in roles:
        role_needs = count_needed(role)
        needed += role_needs
        filled += min(role_needs, role["taken"])
        accepted += role["taken"]
        places += role["places"]
        applied += role["applied"]
        waiting += role["waiting"]
    return Staffing(needed, filled, accepted, places, applied, waiting)
