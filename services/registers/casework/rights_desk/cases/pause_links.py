"""Link requests and incidents to the visit pauses of the volunteers whom they concern.

A linked case is a source of the pause. Its exclusions apply to the pause too, including those added
later, so that the pause cannot reveal an allegation to someone who must not know of it.
"""

from collections.abc import Iterable

from services.registers.casework.rights_desk.domain.desks import excluded_ids, is_named_in
from services.registers.casework.rights_desk.store.desks import Accounts
from services.registers.context import Context
from shared.cases import CaseChange, Record
from shared.contracts.volunteer_fields import ERASED_NAME

# The free texts of incidents and help requests in which ``concerns`` looks for a volunteer.
_TEXT_FIELDS = ("what", "persons", "measures", "story", "wants", "name", "keep_from")


def accounts_of(person_ids: Iterable[str], accounts: Accounts) -> list[Record]:
    """Return the replicas of all accounts of the person with these ids."""
    ids = {key for person_id in person_ids for key in accounts.same_person(person_id)}
    return [accounts.rows[key] for key in sorted(ids) if key in accounts.rows]


def load_accounts(pauses: Iterable[Record], context: Context) -> Accounts:
    return Accounts(
        context.store.replicas, (key for pause in pauses for key in pause["person_ids"])
    )


def concerns(case: Record, accounts: Iterable[Record]) -> bool:
    """Return whether a decrypted case excludes one of the accounts, or has its name or number."""
    texts = [case.get(name) or "" for name in _TEXT_FIELDS]
    for account in accounts:
        labels = {account["name"], account["number"]} - {ERASED_NAME}
        is_named = any(is_named_in(label, text) for label in labels for text in texts)
        if is_named or account["_id"] in excluded_ids(case):
            return True
    return False


def link_to_pauses(change: CaseChange) -> None:
    """Make a request or incident a source of the pauses of the volunteers whom it concerns."""
    store = change.context.store
    pauses = store.pauses.list_unlocked(change.session)
    accounts = load_accounts(pauses, change.context)
    if ids := [
        pause["_id"]
        for pause in pauses
        if concerns(change.record, accounts_of(pause["person_ids"], accounts))
    ]:
        store.pauses.add_source(ids, change.record["_id"], change.session)
