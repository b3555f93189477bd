"""The migration that closes the listed records which a reset code opened against the rule.

Up to release 0.6, a reset by volunteer number set a password on any listed record, even a child's.
See people/domain/opening.py for the rule.

No record says that a reset gave it its first password. So the migration looks for accounts that
staff listed, whose owner nobody has confirmed, and that were opened in no other way.
"""

from datetime import datetime
from functools import partial
from typing import Final, cast

from pymongo.client_session import ClientSession

from services.volunteers.core.accounts.store import sign_ins
from services.volunteers.core.accounts.store.codes import ResetCodes
from services.volunteers.core.accounts.store.sessions import build_ending_sessions
from services.volunteers.core.people.domain import evidence, opening
from services.volunteers.core.people.domain.volunteers import is_from_staff
from services.volunteers.core.people.store.accesses import AccessLog
from services.volunteers.core.people.store.claims import Claims
from services.volunteers.core.people.store.indexes import PROVISIONAL
from services.volunteers.core.people.store.opening import ListedRecords
from services.volunteers.core.people.store.people import COLLECTION, People
from services.volunteers.core.people.store.powers import Powers
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.privacy.store import DataRequests
from services.volunteers.store.inventory import INVENTORY
from shared.storage.format import Progress
from shared.storage.mongo import Db, transaction
from shared.time.clock import system_clock

_UNCONFIRMED_ACCOUNTS: Final = {
    "password_hash": {"$type": "string"},
    "$or": [PROVISIONAL, {"unconfirmed.step": "reset"}],
}
# The access log's entries that show that staff or the operator gave the owner her account.
_ACTIONS_IN_PERSON: Final = ("sign_in_code_used", "server_reset_password")


def close_wrongly_opened(database: Db, progress: Progress) -> None:
    """End the password, sessions and links of each such account, in a transaction of its own."""
    account_ids = database[COLLECTION].distinct("_id", _UNCONFIRMED_ACCOUNTS)
    for done, account_id in enumerate(account_ids, 1):
        account = People(database).get(account_id)
        if _was_opened_by_reset(account, database) and _has_obstacle(account, database):
            transaction(database, partial(_close, account_id, database))
        progress(done, len(account_ids))


def _listed_since(account: Volunteer) -> datetime:
    """Return when the profile was listed, or else when leaving last deleted its password."""
    if "before_death" in account:  # a death is recorded as leaving, but keeps the password
        return account["created_at"]
    departures = [step["at"] for step in account["standings"] if step["step"] == "left"]
    return max([account["created_at"], *departures])


def _find_first_sign_in(account: Volunteer, database: Db) -> datetime | None:
    return sign_ins.SignIns(database).find_first_since(account["_id"], _listed_since(account))


def _was_opened_by_reset(account: Volunteer, database: Db) -> bool:
    if not is_from_staff(account):
        return False
    since = _listed_since(account)
    log = AccessLog(database)
    if log.find_actions(account["_id"], _ACTIONS_IN_PERSON, since=since):
        return False
    # A confirmation before the first sign-in was about the listed record, such as its new phone.
    first_sign_in = _find_first_sign_in(account, database)
    if first_sign_in and log.find_actions(account["_id"], ["vouched"], since=first_sign_in):
        return False
    invitation = account.get("invitation")
    used_at = invitation["used_at"] if invitation and not invitation["withdrawn_at"] else None
    if used_at and used_at >= since:
        return False
    claims = Claims(database, People(database)).list_for_profile(account["_id"])
    return not any(
        claim["status"] == "accepted" and claim["account_id"] is None
        for claim in claims
        if claim.get("decided_at", since) >= since
    )


def _has_obstacle(account: Volunteer, database: Db) -> bool:
    """Ask the rule about the record as it is now, but with the age at which it was listed."""
    powers = Powers(database, INVENTORY.powers)
    records = ListedRecords(People(database), powers, AccessLog(database))
    # A suspension, merge or death since then says nothing about how the account was opened.
    record = cast(Volunteer, {**account, "status": "active"})
    return bool(records.list_obstacles(record, "reset", account["created_at"].date()))


def _close(account_id: str, database: Db, session: ClientSession) -> None:
    people = People(database)
    account = people.get(account_id, session)
    at = system_clock()
    changes = opening.closing_changes(account)
    changes |= evidence.add_step({**account, **changes}, "opened", None, at)
    people.change(account, changes, told="details", at=at, session=session)
    first_sign_in = _find_first_sign_in(account, database)
    # Whatever was agreed to since the first sign-in was not agreed to by the record's owner.
    build_ending_sessions(database).start_generation(account_id, at, session, first_sign_in)
    ResetCodes(database).invalidate(account_id, session)
    DataRequests(database).delete_downloads([account_id], session)
