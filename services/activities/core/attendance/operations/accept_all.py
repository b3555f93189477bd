"""Accept several people who wait at a shift's door, with one tap."""

from collections.abc import Collection
from dataclasses import dataclass

from services.activities.context import Context
from services.activities.core.attendance.domain.listed_places import MatchesListedPerson
from services.activities.core.attendance.operations.listed_places import find_listed_matches
from services.activities.core.programme.domain.not_found import NoSuchSignUp
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.operations.bulk_decisions import (
    DecideSeveral,
    decide_several,
)
from shared.refusal import Refusal
from shared.security.auth import Identity


@dataclass(frozen=True, slots=True)
class AcceptedArrivals:
    """The number of people who are in, and the name and reason of each who was refused."""

    accepted: int
    refused: list[tuple[str, Refusal]]


def accept_arrivals(
    shift_id: str, sign_up_ids: Collection[str], by: Identity, *, context: Context
) -> AcceptedArrivals:
    """Accept these people. One refusal does not stop the others.

    A volunteer who may be a listed person is left out, because she needs an answer of her own.
    The caller names those whom she saw waiting, so that nobody who has come since is accepted
    unseen. An id that is not from this shift's door is refused with an empty name.
    Raises NoSuchShift, OutOfScope.
    """
    activity = get_managed_activity_by_shift(shift_id, by, context.store)
    chosen_ids = set(sign_up_ids)
    arrivals = context.store.arrivals.list_for_shifts([shift_id])
    rows = [row for row in arrivals if row["_id"] in chosen_ids]
    matches = find_listed_matches(rows, context)
    ids = [row["_id"] for row in rows if row["_id"] not in matches]
    request = DecideSeveral(activity["_id"], ids, "accept", by, pending_ids=ids)
    accepted, failures = decide_several(request, context=context)
    refused = [(name, error.word_for_staff()) for name, error in failures]
    unknown_ids = chosen_ids - {row["_id"] for row in rows}
    refused += [("", NoSuchSignUp()) for _ in unknown_ids]
    refused += [(row["name"], MatchesListedPerson()) for row in rows if row["_id"] in matches]
    return AcceptedArrivals(accepted, refused)
