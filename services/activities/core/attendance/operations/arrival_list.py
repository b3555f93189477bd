"""Read who is at a shift's door, for its organisers. The callers check access."""

import hashlib
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from services.activities.context import Context
from services.activities.core.attendance.operations.listed_places import find_listed_matches
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.arrivals import ArrivalState, decision_state
from services.activities.core.sign_ups.domain.records import SignUp, WaitReason
from shared.people.namesakes import Namesakes

MAX_SHOWN = 50
MAX_ACCEPTED_AT_ONCE = 500


@dataclass(frozen=True, slots=True)
class ArrivalLine:
    """Somebody who came to the door without a place, as the organiser sees her.

    ``listed_volunteer_id`` is a listed record on this shift that has her name and phone.
    ``pair_id`` is the profile through which staff can start the check that merges the two.
    """

    sign_up_id: str
    shift_id: str
    volunteer_id: str
    name: str
    number: str  # only to tell namesakes apart
    state: ArrivalState
    arrived_at: datetime
    left_at: datetime | None
    waits_for: WaitReason | None
    listed_volunteer_id: str | None
    pair_id: str | None

    @property
    def needs_decision(self) -> bool:
        return self.state == "waiting" or self.listed_volunteer_id is not None

    @property
    def version(self) -> str:
        """A short text that changes whenever the line does."""
        return hashlib.sha256(repr(self).encode()).hexdigest()[:12]


@dataclass(frozen=True, slots=True)
class ArrivalList:
    """The people who wait for the organiser, as far as they fit on a page.

    That includes a volunteer who is in, until the organiser says whether she is a listed person.
    The counts and ``acceptable_ids``, which "Accept all" sends, also cover those who do not fit.
    """

    lines: list[ArrivalLine]
    turned_away: list[ArrivalLine]
    acceptable_ids: list[str]
    waiting_count: int
    joined_count: int


def list_arrivals_at_door(shift_ids: Sequence[str], context: Context) -> list[ArrivalLine]:
    """Return everybody who came to the door of these shifts, earliest first."""
    return _build_lines(_load(shift_ids, context), context)


def count_waiting(shift_ids: Sequence[str], context: Context) -> Counter[str]:
    """Return how many people wait for the organiser, by shift id."""
    if not shift_ids:
        return Counter()
    lines = list_arrivals_at_door(shift_ids, context)
    return Counter(line.shift_id for line in lines if line.needs_decision)


def shortlist_arrivals(
    shift_ids: Sequence[str], context: Context, *, found_ids: Collection[str] | None = None
) -> ArrivalList:
    """Return those who have waited longest, and those who were turned away last.

    ``found_ids`` are the sign-ups that a search has found. Only those are then listed, and none
    is offered to "Accept all".
    """
    lines = list_arrivals_at_door(shift_ids, context)
    waiting = [line for line in lines if line.needs_decision]
    waiting.sort(key=lambda line: line.listed_volunteer_id is None)  # questions come first
    shown = waiting
    acceptable_ids = []
    if found_ids is not None:
        shown = [line for line in waiting if line.sign_up_id in found_ids]
    elif len({line.shift_id for line in waiting}) == 1:  # "Accept all" is for one shift
        acceptable_ids = [line.sign_up_id for line in waiting if not line.listed_volunteer_id]
    return ArrivalList(
        lines=shown[:MAX_SHOWN],
        turned_away=[line for line in lines if line.state == "turned_away"][-MAX_SHOWN:],
        acceptable_ids=acceptable_ids[:MAX_ACCEPTED_AT_ONCE],
        waiting_count=len(waiting),
        joined_count=sum(line.state == "joined" for line in lines),
    )


def _load(shift_ids: Sequence[str], context: Context) -> list[SignUp]:
    rows = context.store.arrivals.list_for_shifts(shift_ids)
    return [row for row in rows if decision_state(row)]


def _build_lines(rows: Sequence[SignUp], context: Context) -> list[ArrivalLine]:
    matches = find_listed_matches(rows, context)
    listed_ids = [listed["volunteer_id"] for listed in matches.values()]
    paired_ids = context.store.people.find_paired(listed_ids) if matches else set()
    namesakes = Namesakes(rows)
    lines = []
    for row in rows:
        arrival = required(row["arrival"])
        listed = matches.get(row["_id"])
        line = ArrivalLine(
            sign_up_id=row["_id"],
            shift_id=row["shift_id"],
            volunteer_id=row["volunteer_id"],
            name=row["name"],
            number=namesakes.number(row),
            state=required(decision_state(row)),
            arrived_at=arrival["at"],
            left_at=arrival.get("left_at"),
            waits_for=arrival["waits_for"],
            listed_volunteer_id=listed["volunteer_id"] if listed else None,
            pair_id=_find_pair_id(listed, paired_ids),
        )
        lines.append(line)
    return lines


def _find_pair_id(listed: SignUp | None, paired_ids: Collection[str]) -> str | None:
    """Return the listed record's id, if it is one side of a pair that staff can check."""
    if listed and listed["status"] == "accepted" and listed["volunteer_id"] in paired_ids:
        return listed["volunteer_id"]
    return None
