"""Recover an account from the server's command line, which has the database but no secrets."""

from datetime import datetime, timedelta
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.core.accounts.operations.passwords import (
    credential_changed_event,
    new_sign_in_code,
)
from services.volunteers.core.accounts.store.codes import ResetCodes
from services.volunteers.core.accounts.store.passwords import Passwords
from services.volunteers.core.accounts.store.sessions import build_ending_sessions
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.people.store.accesses import AccessLog
from services.volunteers.core.people.store.people import People
from services.volunteers.core.records.domain.types import VolunteerChanges
from shared.storage.mongo import Db, transaction

_CODE_VALIDITY = timedelta(hours=24)


class Recovery(NamedTuple):
    code: str
    expires_at: datetime


def reset_from_server(
    volunteer_id: str, database: Db, at: datetime, *, clears_second_factor: bool
) -> Recovery:
    """Remove the password, end all sessions, log that, and return a code that sets a new one.

    Whoever controls the server needs no second person, so the account is not provisional.

    A provisional account has no roles until a second coordinator confirms its owner in person.
    The code's ``by`` is None, so using it does not make the account provisional again.
    """
    people = People(database)
    recovery = Recovery(new_sign_in_code(), at + _CODE_VALIDITY)
    hashed = Passwords("standard", workers=1).hash(recovery.code)
    sessions = build_ending_sessions(database)

    def write(session: ClientSession) -> None:
        person = people.get(volunteer_id, session)
        changes: VolunteerChanges = {
            "password_hash": None,
            "provisional_by": None,
            # Clear the unconfirmed steps that suspend roles, such as an earlier reset by SMS.
            **evidence.remove_steps(person, evidence.CLOSING_POWERS),
            # Without this, the missing password could make the profile look never used, and so open
            # to an invitation link.
            "had_own_password": True,
            "sign_in_code": {"hash": hashed, "expires_at": recovery.expires_at, "by": None},
        }
        credentials = ["password"]
        if clears_second_factor and person.get("second_factor"):
            changes["second_factor"] = None
            credentials.append("second_factor")
        events = [credential_changed_event(person, name, at) for name in credentials]
        people.change_silently(person, changes, session, events)
        ResetCodes(database).invalidate(volunteer_id, session)
        # This ends the account's sessions, and its links and codes in every service.
        sessions.start_generation(volunteer_id, at, session)
        for name in credentials:
            # The operator has no account, so the entry is logged under the volunteer's own id.
            entry = {"about": [volunteer_id], "what": f"server_reset_{name}"}
            AccessLog(database).append(volunteer_id, at, entry, session)

    transaction(database, write)
    return recovery
