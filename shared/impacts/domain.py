"""Show staff whom an action would affect, and carry it out only if that still holds.

A *seat* is one person's place in one shift, and an *impact* lists the seats that an action changes.
Cancelling a shift with three sign-ups, for example, has three "cancelled" seats.

``preview`` runs the real action, and aborts it at ``Consent.check`` before anything is saved. The
page shows the impact and sends back its *fingerprint*, a hash of the seats. If a fourth person has
signed up meanwhile, the fingerprint differs and the user is asked again.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Literal, NamedTuple

from shared.ids import id_from
from shared.refusal import Conflict

# "flagged": marked as ineligible. "draft_lost": an unconfirmed change of the schedule is dropped.
# "voided": credited hours are reversed.
Outcome = Literal["cancelled", "changed", "restored", "flagged", "draft_lost", "voided"]
MAX_NAMED = 200
_NOTIFIED: tuple[Outcome, ...] = ("cancelled", "changed", "restored", "flagged")


class SeatImpact(NamedTuple):
    """The outcome for one person in one shift.

    ``minutes`` are the planned time of a cancelled place, or the credited time of a voided one. A
    row of imported hours counts as a shift without a ``day``, as it may cover a whole year.
    """

    day: date | None
    shift_id: str
    volunteer_id: str
    outcome: Outcome
    minutes: int = 0


class NamedPerson(NamedTuple):
    volunteer_id: str
    name: str
    seats: int
    reversed_minutes: int


@dataclass(frozen=True, slots=True)
class Impact:
    """The affected seats, their holders' names by id, and the subtree in which they lie.

    A holder who is not in ``names`` is only counted.
    """

    seats: tuple[SeatImpact, ...] = ()
    names: Mapping[str, str] = field(default_factory=dict)
    organisation_path: str = ""
    also_notified: frozenset[str] = frozenset()
    """The people who get a message even if they lose nothing."""
    is_upper_bound: bool = False
    """Whether the voided seats may cost fewer minutes than they state."""
    totals_query: str = ""
    """The query that asks the hours service by how much totals fall, if it can tell."""

    @property
    def days(self) -> list[date]:
        return sorted({seat.day for seat in self.seats if seat.day})

    @property
    def people(self) -> list[tuple[str, int]]:
        """Each person's id with her number of seats, the most affected first."""
        return Counter(seat.volunteer_id for seat in self.seats).most_common()

    @property
    def named(self) -> list[NamedPerson]:
        """The most affected people, as far as they have names."""
        lost: Counter[str] = Counter()
        for seat in self.seats:
            if seat.outcome == "voided":
                lost[seat.volunteer_id] += seat.minutes
        return [
            NamedPerson(volunteer_id, self.names[volunteer_id], seats, lost[volunteer_id])
            for volunteer_id, seats in self.people[:MAX_NAMED]
            if volunteer_id in self.names
        ]

    @property
    def notified(self) -> int:
        """The number of people who get a message. A lost draft sends none."""
        affected = {seat.volunteer_id for seat in self.seats if _is_notified(seat)}
        return len(affected | self.also_notified)

    @property
    def fingerprint(self) -> str:
        return id_from(*map(repr, self.seats))

    def count(self, outcome: Outcome) -> int:
        return sum(seat.outcome == outcome for seat in self.seats)

    def minutes(self, outcome: Outcome) -> int:
        return sum(seat.minutes for seat in self.seats if seat.outcome == outcome)


def _is_notified(seat: SeatImpact) -> bool:
    return seat.outcome in _NOTIFIED or (seat.outcome == "voided" and seat.minutes > 0)


class ImpactNotConfirmed(Conflict):
    """Raised, with nothing saved, when the caller has not seen the action's present impact."""

    zh = "您核对期间，相关的排班或报名又有变动，本次修改尚未保存。请重新核对。"
    en = (
        "The shifts or sign-ups that this affects have changed, so nothing was saved. "
        "Check them again."
    )

    def __init__(self, impact: Impact) -> None:
        super().__init__()
        self.impact = impact


@dataclass(frozen=True, slots=True)
class Consent:
    """The impact that a caller accepts: that with this ``fingerprint``, or any if it is None.

    An action that affects nobody needs no consent, so "" means "ask me if anybody is affected".
    """

    fingerprint: str | None = None
    is_preview: bool = False

    def check(self, measure: Callable[[], Impact]) -> None:
        """Call this before the action's transaction commits. Raises ImpactNotConfirmed."""
        if self.fingerprint is None and not self.is_preview:
            return
        impact = measure()
        if self.is_preview or (impact.seats and impact.fingerprint != self.fingerprint):
            raise ImpactNotConfirmed(impact)


ANY_IMPACT = Consent()


def preview(action: Callable[[Consent], object]) -> Impact:
    """Run the action up to its consent, and return its impact. Raises the action's refusals."""
    try:
        action(Consent(is_preview=True))
    except ImpactNotConfirmed as stop:
        return stop.impact
    return Impact()  # there was nothing to do


def order_seats(seats: Iterable[SeatImpact]) -> tuple[SeatImpact, ...]:
    return tuple(sorted(set(seats)))
