"""Update a role's capacity counter for a new sign-up and decide its status.

Call this inside the sign-up's transaction: writing the counter locks the role.
"""

from dataclasses import dataclass
from typing import Literal

from pymongo.client_session import ClientSession

from services.activities.domain import sign_up_rules
from services.activities.domain.records import SignUp
from services.activities.store import Store

PlacementMode = Literal["first_come", "waitlist", "organiser_chooses", "walk_in", "over_places"]


@dataclass(frozen=True, slots=True)
class Placement:
    """A new sign-up's status, with its waitlist sort key (``queue``) and 1-based ``position``."""

    status: str
    queue: int | None = None
    position: int | None = None
    marks: tuple[str, ...] = ()


def take_place(
    row: SignUp,
    old: SignUp | None,
    mode: PlacementMode,
    *,
    store: Store,
    session: ClientSession,
) -> Placement:
    """Allocate a place, waitlist position or application; ``old`` is any earlier sign-up.

    Raises ShiftFull for walk-ins.
    """
    match mode:
        case "walk_in" | "over_places":
            return _admit_walk_in(row, old, store, session, over_places=mode == "over_places")
        case "organiser_chooses":
            return _apply(row, store, session)
        case "first_come" | "waitlist":
            return _claim(row, store, session, may_take=mode == "first_come")


def _apply(row: SignUp, store: Store, session: ClientSession) -> Placement:
    """Count an application for the organiser to decide."""
    store.places.adjust_counts(
        sign_up_rules.counter_id(row["shift_id"], row["role_id"]), session, applied=1
    )
    return Placement("applied")


def _claim(row: SignUp, store: Store, session: ClientSession, *, may_take: bool) -> Placement:
    """Claim a free place or join the waitlist."""
    place_id = sign_up_rules.counter_id(row["shift_id"], row["role_id"])
    counter = store.places.claim(place_id, session, may_take=may_take)
    if counter["claimed"]:
        return Placement("accepted")
    return Placement("waitlisted", counter["queued"], counter["waiting"])


def _admit_walk_in(
    row: SignUp, old: SignUp | None, store: Store, session: ClientSession, *, over_places: bool
) -> Placement:
    """Give a walk-in a place ahead of the waitlist. Raises ShiftFull.

    Their own waitlist entry or application, if any, is removed from the count.
    """
    if old is not None and old["status"] in ("waitlisted", "applied"):
        old_counter_id = sign_up_rules.counter_id(old["shift_id"], old["role_id"])
        store.places.adjust_counts(
            old_counter_id, session, **{sign_up_rules.counter_field(old): -1}
        )
    place_id = sign_up_rules.counter_id(row["shift_id"], row["role_id"])
    if store.places.take(place_id, session):
        return Placement("accepted", marks=("walk_in",))
    if not over_places:
        raise sign_up_rules.ShiftFull(role=row["role"])
    store.places.adjust_counts(place_id, session, taken=1)
    return Placement("accepted", marks=("walk_in", "over_places"))
