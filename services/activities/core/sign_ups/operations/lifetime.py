"""Refuse attendance that is entered afterwards for a day outside the volunteer's life."""

from datetime import datetime, tzinfo

from pymongo.client_session import ClientSession

from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.store import Store
from shared.conditions import lifetime_conditions, require


def check_within_lifetime(
    row: SignUp, at: datetime, store: Store, zone: tzinfo, session: ClientSession | None = None
) -> None:
    """Check the day of a check-in at ``at``. Raises DatedAfterDeath, DatedBeforeBirth.

    A live check-in needs no such check: recording a death ends all unfinished sign-ups, and voids
    a later check-in that is still open.
    """
    person = store.people.require(row["volunteer_id"], session)
    require(lifetime_conditions(person, at.astimezone(zone).date().isoformat()))
