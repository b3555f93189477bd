"""Decide when to notify the person in charge that a role has lost people, or is filled again.

A *vacancy* arises when accepted volunteers drop out. The role's counter stores what was last
reported about vacancies and offers, as its ``cover``. Comparing that with the present state finds
every change, whatever caused it.
"""

from collections.abc import Mapping
from typing import NamedTuple, TypedDict


class ReportedOffer(TypedDict):
    change: str  # "offered", or "applied" once a stand-in awaits the organiser's approval
    recipient_id: str


class Vacancy(TypedDict):
    expected: int  # the places that were taken before anyone dropped out
    count: int  # how many of those are empty now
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
    cover: Cover | None  # None if there is nothing to remember
    changes: list[str]  # one message each: offered, applied, offer_ended, vacant or filled


def review(reported: Cover | None, state: RoleState) -> Review:
    """Return the new record of what is reported, and the changes to report now.

    A drop-out is reported if it comes after the cancellation deadline, or if the person in charge
    has already been notified about this role. Here one of five volunteers drops out:

    >>> late = RoleState(
    ...     places=5, taken=4, taken_before=5, offers={}, is_late=True, recipient_id="li"
    ... )
    >>> review(None, late._replace(is_late=False)).changes
    []
    >>> first = review(None, late)
    >>> first.changes
    ['vacant']
    >>> review(first.cover, late._replace(taken=5, taken_before=0)).changes
    ['filled']
    """
    old = reported.get("vacancy") if reported else None
    recipient_id = state.recipient_id
    # Only places that were once taken, and that the role still has, can be vacant.
    most_taken = max(state.taken_before, old["expected"] if old else 0)
    expected = min(state.places, most_taken)
    count = max(0, expected - state.taken)
    if reported is None and not (count and state.is_late):
        return Review(None, [])
    offers = reported.get("offers", {}) if reported else {}
    cover: Cover = {"offers": offers}
    if count:
        cover["vacancy"] = {"expected": expected, "count": count, "recipient_id": recipient_id}
    if recipient_id is None:  # keep the record until somebody is in charge again
        return Review(cover, [])
    # Making an offer reports and records it. This only follows those that are already recorded.
    cover["offers"] = {
        key: {"change": change, "recipient_id": recipient_id}
        for key, change in state.offers.items()
        if key in offers
    }
    return Review(cover, _list_changes(reported or {}, cover, recipient_id))


def _list_changes(before: Cover, after: Cover, recipient_id: str) -> list[str]:
    """Return what is news to the recipient. She does not know what a predecessor was told."""
    old_offers = before.get("offers", {})
    offers = after["offers"]
    changes = sorted({offer["change"] for key, offer in offers.items() if offer != old_offers[key]})
    vacant = after["vacancy"]["count"] if "vacancy" in after else 0
    known_vacant = 0
    if "vacancy" in before and before["vacancy"]["recipient_id"] == recipient_id:
        known_vacant = before["vacancy"]["count"]
    ended = [offer for key, offer in old_offers.items() if key not in offers]
    # If an offer ends and more places are vacant, only the vacancy is reported.
    if vacant <= known_vacant and any(offer["recipient_id"] == recipient_id for offer in ended):
        changes.append("offer_ended")
    if vacant != known_vacant:
        changes.append("vacant" if vacant else "filled")
    return changes
