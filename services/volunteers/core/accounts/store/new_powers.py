"""Have an account's password confirmed in person before it opens a new power.

A husband who holds his wife's phone can register in her name, and verify the number. She then uses
the account by SMS code or WeChat, so staff know it as hers, but only he knows its password. Nothing
tells such an account from one whose owner merely prefers a code. So when either is given a power,
it gets the step "shared" and a check number, once; see people/domain/evidence.py. Staff are exempt,
because their colleagues see them work with their password.
"""

from collections.abc import Collection
from datetime import datetime

from pymongo.client_session import ClientSession

from services.volunteers.core.accounts.store.sessions import Sessions, TokenRevocations
from services.volunteers.core.accounts.store.sign_ins import SignIns
from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.core.people.domain import evidence, roles
from services.volunteers.core.people.store.people import People
from services.volunteers.core.records.domain.types import Volunteer


class NewPowers:
    """The guard through which every power passes that somebody else gives to an account."""

    def __init__(
        self,
        people: People,
        sign_ins: SignIns,
        sessions: Sessions,
        revocations: TokenRevocations,
    ) -> None:
        self._people = people
        self._sign_ins = sign_ins
        self._sessions = sessions
        self._revocations = revocations

    def guard(
        self, volunteer_ids: Collection[str], at: datetime, session: ClientSession | None
    ) -> None:
        """Close the powers of those whose password may be in other hands. Call it before the grant.

        The records keep their revision, so the caller can still save one that it has read.
        """
        query = {"_id": {"$in": list(volunteer_ids)}}
        for person in list(self._people.collection.find(query, WITHOUT_OUTBOX, session=session)):
            if not self._may_be_shared(person, at):
                continue
            changes = evidence.add_step(person, "shared", None, at)
            changes["check_number"] = evidence.new_check_number()
            self._people.collection.update_one(
                {"_id": person["_id"]}, {"$set": changes}, session=session
            )
            self._revocations.revoke(person["_id"], at, session)

    def _may_be_shared(self, person: Volunteer, at: datetime) -> bool:
        if not evidence.has_unexamined_password(person) or roles.history(person):
            return False
        key = person["_id"]
        # A session can outlast the record of its sign-in.
        sessions = self._sessions.list_for_volunteer(key, at)
        has_code_session = any(row.get("method") for row in sessions)
        return has_code_session or self._sign_ins.has_signed_in_without_password(key)
