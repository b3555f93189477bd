"""Decide what the person in charge must learn about a role's places.

The capacity counter records what was last reported. Comparing that with the present state covers
every cause of a vacancy, and of an offer's end.
"""

from collections.abc import Mapping
from typing import NamedTuple, TypedDict


class ReportedOffer(TypedDict):
    change: str  # offered | applied
    recipient_id: str


class Vacancy(TypedDict):
    expected: int  # the places that were taken before anyone dropped out
    count: int
    recipient_id: str | None  # None until it is reported


class Cover(TypedDict, total=False):
    """The open matters of a role whose person in charge has been notified about it."""

    offers: dict[str, ReportedOffer]  # by offer id
    vacancy: Vacancy


class RoleState(NamedTuple):
    places: int
    taken: int
    taken_before: int  # before the drop-outs since the last review; 0 if there were none
    offers: Mapping[str, str]  # "offered" or "applied", by the id of each open offer
    is_late: bool  # the cancellation deadline has passed
    recipient_id: str | None  # None while the person in charge has left or is suspended


class Review(NamedTuple):
    cover: Cover | None
    changes: list[str]  # to report


def review(reported: Cover | None, state: RoleState) -> Review:
    """Return the new record and messages. A drop-out counts if it is late or outdates a message."""
    old = reported.get("vacancy") if reported else None
    recipient_id = state.recipient_id
    expected = min(state.places, max(state.taken_before, old["expected"] if old else 0))
    count = max(0, expected - state.taken)
    if reported is None and not (count and state.is_late):
        return Review(None, [])
    offers = reported.get("offers", {}) if reported else {}
    cover: Cover = {"offers": offers}
    if count:
        cover["vacancy"] = {"expected": expected, "count": count, "recipient_id": recipient_id}
    if recipient_id is None:
        return Review(cover, [])
    cover["offers"] = {
        key: {"change": change, "recipient_id": recipient_id}
        for key, change in state.offers.items()
        if key in offers
    }
    changes = sorted({row["change"] for key, row in cover["offers"].items() if row != offers[key]})
    known = old["count"] if old and old["recipient_id"] == recipient_id else 0
    ended = (offers[key] for key in offers.keys() - state.offers.keys())
    if count <= known and any(row["recipient_id"] == recipient_id for row in ended):
        changes.append("offer_ended")
    if count != known:
        changes.append("vacant" if count else "filled")
    return Review(cover, changes)
