"""Hand out, check and reset the link to a volunteer's calendar feed.

The link signs two numbers, and stops working when either rises. ``calendar_turn`` counts the
volunteer's resets of this link. The account's "generation" revokes all its links at once, as after
signing out everywhere. While this service's copy of the generations is stale, feeds are paused.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TypedDict

from services.activities.context import Context
from services.activities.core.attendance.domain.codes import read_with_any_key
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.sign_up_request import PersonNotYet
from services.activities.staffing.calendar_feed import domain
from services.activities.store import Store
from shared.security.auth import Identity

_FETCH_PRECISION = timedelta(minutes=10)


class CalendarLink(TypedDict):
    url: str
    last_fetched_at: datetime | None
    replaces_ended_link: bool  # a calendar fetched an earlier generation's link, and not yet this


def get_link(by: Identity, *, context: Context) -> CalendarLink:
    """Return the caller's link. Raises TokenOutdated."""
    generation = context.store.generations.get_for_caller(by)
    person = context.store.people.get(by.volunteer_id) or {}
    key = domain.calendar_key(
        context.settings.code_keys[0], by.volunteer_id, person.get("calendar_turn", 0), generation
    )
    fetch = person.get("calendar_fetch")
    has_ended = fetch is not None and fetch["generation"] < generation
    return {
        "url": f"{context.url}{domain.FEED_PATH}?key={key}",
        "last_fetched_at": fetch["at"] if fetch and not has_ended else None,
        "replaces_ended_link": has_ended,
    }


def open_feed(text: str, *, context: Context) -> VolunteerReplica:
    """Record a fetch with this key and return its owner.

    Raises NoSuchCalendar, also for an inactive or merged profile, and CalendarPaused.
    """
    store = context.store
    now = context.clock()
    key = read_with_any_key(
        context.settings.code_keys, lambda secret: domain.read_calendar_key(secret, text)
    )
    person = store.people.get(key.volunteer_id)
    if (
        not person
        or person["status"] != "active"
        or person.get("merged_into")
        or person.get("calendar_turn", 0) != key.renewal_count
        or key.generation < store.generations.get(key.volunteer_id)
    ):
        raise domain.NoSuchCalendar()
    if store.generations.is_stale(domain.MAX_REVOCATION_DELAY):
        raise domain.CalendarPaused()
    last = person.get("calendar_fetch")
    if not last or last["generation"] != key.generation or now - last["at"] >= _FETCH_PRECISION:
        store.people.record_calendar_fetch(person, {"at": now, "generation": key.generation})
    return person


def date_texts(owner: VolunteerReplica, rows: Sequence[SignUp], *, context: Context) -> datetime:
    """Return since when the owner's feed has had the texts of these cleaned sign-ups.

    Hiding a name changes a text without a new revision of its sign-up. Comparing what is served
    notices every such cause.
    """
    digest = domain.digest_texts(context.settings.code_keys[0], rows)
    served = owner.get("calendar_texts")
    if served and served["digest"] == digest:
        return served["since"]
    return context.store.people.record_calendar_texts(owner["_id"], digest, context.clock())


@dataclass(frozen=True, slots=True)
class RenewCalendar:
    volunteer_id: str


def renew_calendar(message: RenewCalendar, *, store: Store) -> None:
    """Reset the URL.

    Raises PersonNotYet if this service has not yet received the volunteer's profile.
    """
    if not store.people.rotate_calendar_key(message.volunteer_id):
        raise PersonNotYet()
