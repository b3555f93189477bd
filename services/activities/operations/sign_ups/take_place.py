"""Update a role's capacity counter for a new sign-up and decide its status.

Call this inside the sign-up's transaction: writing the counter locks the role.
"""

from dataclasses import dataclass
from typing import Literal

from pymongo.client_session import ClientSession

from services.activities.domain import placing
from services.activities.store import Store
from shared.storage.mongo import Document

Road = Literal["first_come", "waitlist", "organiser_chooses", "walk_in", "over_places"]


@dataclass(frozen=True, slots=True)
class Placed:
    """A new sign-up's status, with its waitlist sort key (``queue``) and 1-based ``position``."""

    status: str
    queue: int | None = None
    position: int | None = None
    marks: tuple[str, ...] = ()


def take_place(
    row: Document, old: Document | None, mode: Road, *, store: Store, session: ClientSession
) -> Placed:
    """Allocate a place, waitlist position or application; ``old`` is any earlier sign-up.

    Raises ShiftFull for walk-ins.
    """
    match mode:
        case "walk_in" | "over_places":
            return _walk_in(row, old, store, session, over_places=mode == "over_places")
        case "organiser_chooses":
            return _apply(row, store, session)
        case "first_come" | "waitlist":
            return _claim(row, store, session, may_take=mode == "first_come")


def _apply(row: Document, store: Store, session: ClientSession) -> Placed:
    """Count an application for the organiser to decide."""
    store.places.count(placing.counter_id(row["shift_id"], row["role_id"]), session, applied=1)
    return Placed("applied")


def _claim(row: Document, store: Store, session: ClientSession, *, may_take: bool) -> Placed:
    """Claim a free place or join the waitlist."""
    place_id = placing.counter_id(row["shift_id"], row["role_id"])
    counter = store.places.claim(place_id, session, may_take=may_take)
    if counter["claimed"]:
        return Placed("accepted")
    return Placed("waitlisted", counter["queued"], counter["waiting"])


def _walk_in(
    row: Document, old: Document | None, store: Store, session: ClientSession, *, over_places: bool
) -> Placed:
    """Give a walk-in a place ahead of the waitlist. Raises ShiftFull.

    Their own waitlist entry or application, if any, is removed from the count.
    """
    if old is not None and old["status"] in ("waitlisted", "applied"):
        old_counter_id = placing.counter_id(old["shift_id"], old["role_id"])
        store.places.count(old_counter_id, session, **{placing.counted(old): -1})
    place_id = placing.counter_id(row["shift_id"], row["role_id"])
    if store.places.take(place_id, session):
        return Placed("accepted", marks=("walk_in",))
    if not over_places:
        raise placing.ShiftFull(role=row["role"])
    store.places.count(place_id, session, taken=1)
    return Placed("accepted", marks=("walk_in", "over_places"))
