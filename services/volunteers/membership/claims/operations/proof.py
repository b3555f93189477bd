"""The claimant's side: file a claim, ask for a code to the phone on file, and enter it.

Each operation responds in the same way whether or not there is a record to claim.

The functions named ``by_document`` serve a visitor who tried to register with a record's ID
document. Those named ``own`` serve a signed-in volunteer. The string ``claimant`` ties a code and
its rate limit to one of them: it is the claim's id in the first case, and the account's id in the
second.
"""

import secrets
from collections.abc import Sequence
from datetime import timedelta
from typing import cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations import codes
from services.volunteers.core.organisations.store.queries import retry_on_conflict
from services.volunteers.core.people.domain import claims as claims_domain
from services.volunteers.core.people.domain import opening
from services.volunteers.core.people.domain.claims import Claim
from services.volunteers.core.people.domain.volunteers import has_document, is_unclaimed
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.records.store.phones import can_receive_sms
from services.volunteers.core.registration.operations.register import Registration, build_person
from services.volunteers.membership.claims.operations.decisions import grant_claim
from shared.context import command_key
from shared.ids import id_from
from shared.security.auth import Identity
from shared.storage.names import normalise_name
from shared.storage.repeats import is_retry

_WAITING_TIME = timedelta(days=14)


def can_send_codes(context: Context) -> bool:
    return "sms" in codes.available_channels(context)


def claim_by_document(registration: Registration, *, address: str, context: Context) -> str:
    """Claim the record with the registration's ID document, and return the claim's id.

    An id is returned even if nothing was filed. Raises field errors and TooManyTries.
    """
    store = context.store
    at = context.clock()
    organisation = store.organisations.get_active(
        registration.organisation_id, field="organisation_id"
    )
    key = command_key.get() or secrets.token_hex()
    person = build_person(
        registration, person_id=key, organisation=organisation, context=context, at=at, by=None
    )
    # These are keyed hashes of the ID number, one for each active key.
    indexes = person["identity"]["indexes"]
    claim_id = id_from("claim", key, indexes[0], person["phone"] or "")
    holders = map(store.people.get, set(store.people.find_by_blind_indexes(indexes).values()))
    record = next(filter(is_unclaimed, holders), None)
    codes.count_request(indexes[0], address, context=context)
    # Hash the password even without a record, so that timing does not reveal one.
    person["password_hash"] = store.passwords.hash(registration.password or "")
    if record:
        claim = claims_domain.new_claim(claim_id, record["_id"], None, "document", at)
        store.claims.add({**claim, "entered": claims_domain.extract_entered(person)})
    _send(_find_by_document(claim_id, context), claim_id, context)
    return claim_id


def resend_code(claim_id: str, *, address: str, context: Context) -> None:
    """Send a new code for a claim from ``claim_by_document``. Raises TooManyTries."""
    _request(_find_by_document(claim_id, context), claim_id, address, context)


def prove_by_document(claim_id: str, code: str, *, address: str, context: Context) -> Volunteer:
    """Complete a claim from ``claim_by_document`` and return the record.

    Raises OwnCodeWrong, TooManyTries, PhoneOverused.
    """
    return _prove(_find_by_document(claim_id, context), claim_id, code, address, context)[0]


def request_own_code(*, address: str, actor: Identity, context: Context) -> None:
    """Look for the caller's records again, and send a code for those with her phone.

    Raises TooManyTries.
    """
    account = context.store.people.get(actor.volunteer_id)
    # This files a claim for each matching record.
    context.store.claims.recognise(account, context.clock())
    _request(_find_own(actor, context), actor.volunteer_id, address, context)
    if not can_send_codes(context):
        retry_on_conflict(lambda: _note_request(actor.volunteer_id, context))


def _note_request(account_id: str, context: Context) -> None:
    people = context.store.people
    if not is_retry(account := people.get(account_id)):
        people.change_silently(account, {"claim_asked_at": context.clock()})


def has_asked_lately(account_id: str, context: Context) -> bool:
    """Return whether the account's owner has recently asked the office to look for her record.

    Pending claims are not consulted, because that would reveal whether a record exists.
    """
    asked_at = context.store.people.get(account_id).get("claim_asked_at")
    return asked_at is not None and context.clock() - asked_at < _WAITING_TIME


def prove_own(code: str, *, address: str, actor: Identity, context: Context) -> list[Volunteer]:
    """Merge the records that the code was sent for into the caller's account, and return them.

    Raises OwnCodeWrong, TooManyTries, MergeTooLarge.
    """
    return _prove(_find_own(actor, context), actor.volunteer_id, code, address, context)


def _find_by_document(claim_id: str, context: Context) -> list[Claim]:
    claim = context.store.claims.find(claim_id)
    return [claim] if claim and claim["account_id"] is None else []


def _find_own(actor: Identity, context: Context) -> list[Claim]:
    claims = context.store.claims.list_for_profile(actor.volunteer_id)
    return [claim for claim in claims if claim["account_id"] == actor.volunteer_id]


def _request(claims: Sequence[Claim], claimant: str, address: str, context: Context) -> None:
    codes.count_request(claimant, address, context=context)
    _send(claims, claimant, context)


def _send(claims: Sequence[Claim], claimant: str, context: Context) -> None:
    if can_send_codes(context):
        provable = (claim for claim in claims if is_provable(claim, context))
        records = [context.store.people.get(claim["record_id"]) for claim in provable]
        # A retry sends nothing, but is counted, or the rate limit would reveal a record.
        recipients = [] if any(map(is_retry, records)) else records
        codes.send_code(recipients, "sms", f"claim {claimant}", context=context)


def _prove(
    claims: Sequence[Claim], claimant: str, code: str, address: str, context: Context
) -> list[Volunteer]:
    store = context.store
    if granted := [claim for claim in claims if is_retry(claim)]:
        return [store.people.get(claim["record_id"]) for claim in granted]
    store.throttles.count("claim code", claimant, address, at=context.clock())
    record_ids = [claim["record_id"] for claim in claims]
    [stored, *_] = codes.check_code(code, record_ids, f"claim {claimant}", context=context)

    def work(session: ClientSession) -> list[Volunteer]:
        codes.spend_code(stored, session, context=context)
        ids = [row["_id"] for row in claims if row["record_id"] in stored["volunteer_ids"]]
        current = (store.claims.get(claim_id, session) for claim_id in ids)
        provable = [claim for claim in current if is_provable(claim, context, session)]
        if not provable:
            raise codes.OwnCodeWrong(field="code")
        for claim in provable:
            # None records the claim as settled by a code, and not by a coordinator.
            grant_claim(claim, None, context, session)
        return [store.people.get(claim["record_id"], session) for claim in provable]

    return store.transaction(work)


def is_provable(claim: Claim, context: Context, session: ClientSession | None = None) -> bool:
    """Return whether holding the record's phone is enough. Otherwise a coordinator decides.

    The rule for listed records must allow it (people/domain/opening.py), and the claimant must be
    an adult without a role whose details match. A claimant without an account is compared by what
    she ``entered`` when registering.
    """
    store = context.store
    record, account = store.claims.load_profiles(claim, session)
    if not claims_domain.is_open(claim, record, account):
        return False
    if account and (account["phone"] != record["phone"] or has_document(record)):
        return False
    claimant = account or cast(Volunteer, {**record, **(claim["entered"] or {})})
    return (
        can_receive_sms(record["phone"])
        and normalise_name(record["name"]) == normalise_name(claimant["name"])
        and not claims_domain.has_conflict(record, claimant)
        and claimant["status"] == "active"
        and not (opening.may_be_child(claimant, context.today) or opening.has_held_role(claimant))
        and not store.listed_records.list_obstacles(record, "claim", context.today, session)
    )
