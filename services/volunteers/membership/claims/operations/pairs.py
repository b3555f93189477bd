"""Let a shift's staff check in person whether two profiles belong to one volunteer.

For example, the imported 王兰 is on today's shift, and a 王兰 has registered in her village. The
organiser asks her, and types the last four digits of the account's volunteer number.

To *publish* a pair is to put the account's id into the record's ``claimant_ids``, which other
services replicate. A job does that, and only on the record, so that a claimant cannot observe
whether a record matched. The activities service decides who is on a shift's staff, and opens a
check by event.

An organiser could register a spare account in a listed woman's name and check it herself. The
organiser's word therefore completes a claim only if the account has also proved the record's phone.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from functools import partial
from typing import Final, Literal, NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import claims as claims_domain
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.people.domain.claims import Check, Claim
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.membership.claims.operations.decisions import grant_claim
from services.volunteers.membership.claims.operations.proof import is_provable
from services.volunteers.store import Store
from shared.replicas.replica import State
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

ANSWERS: Final = ("same", "different", "unsure")
OUTCOMES: Final = ("merged", "awaits_coordinator", "different", "unchecked")
Outcome = Literal["merged", "awaits_coordinator", "different", "unchecked"]
_BATCH_SIZE = 200


class Pair(NamedTuple):
    claim: Claim
    record: Volunteer
    account: Volunteer


def list_pairs(volunteer_id: str, store: Store, session: ClientSession | None = None) -> list[Pair]:
    """Return the undecided pairs of a record or an account, checked or not."""
    pairs = []
    for claim in store.claims.list_for_profile(volunteer_id, session):
        record, account = store.claims.load_profiles(claim, session)
        if not account or not claims_domain.is_open(claim, record, account):
            continue
        if claims_domain.is_pair(claim, store.claims.list_for_profile(account["_id"], session)):
            pairs.append(Pair(claim, record, account))
    return pairs


def publish_pairs(*, context: Context) -> int:
    """Publish the records whose claims have changed, and return their number."""
    return _publish(context.store.claims.list_unpublished_record_ids(_BATCH_SIZE), context)


def review_pairs(*, context: Context) -> int:
    """Withdraw the pairs that expired, were erased, or were overtaken by a change of profile."""
    return _publish(context.store.claims.list_paired_record_ids(), context)


def _publish(record_ids: Iterable[str], context: Context) -> int:
    store = context.store

    def work(record_id: str, session: ClientSession) -> bool:
        record = store.people.get(record_id, session)
        pairs = list_pairs(record_id, store, session)
        # Only unchecked pairs are published, and none once someone has answered "same" for the
        # record.
        is_settled = any(claims_domain.get_witness(pair.claim) for pair in pairs)
        ids = [pair.account["_id"] for pair in pairs if not (is_settled or pair.claim.get("check"))]
        store.claims.record_published(record_id, session)
        if ids == record.get("claimant_ids", []):
            return False
        changes: VolunteerChanges = {"claimant_ids": ids}
        store.people.change(record, changes, told="details", at=context.clock(), session=session)
        return True

    return sum(store.transaction(partial(work, record_id)) for record_id in record_ids)


def open_checks(events: Iterable[State], *, context: Context) -> None:
    """Apply the data of pair_check_opened events."""
    for data in events:
        until = datetime.fromisoformat(data["until"])
        context.store.claims.add_checker(
            {"by": data["checker_id"], "volunteer_id": data["volunteer_id"], "until": until}
        )


def get_open_check(
    volunteer_id: str, *, actor: Identity, context: Context, session: ClientSession | None = None
) -> list[Pair]:
    """Return the profile's pairs that the caller may check now.

    Raises CheckNotOpen, OwnClaim and the errors of ``Identity.require_powers``.

    The caller needs an unexpired entry in the claim's ``checkers``. A pair that has an answer
    (``check``) stays open only to whoever gave it.
    """
    actor.require_powers()
    store = context.store
    now = context.clock()
    pairs = [
        pair
        for pair in list_pairs(volunteer_id, store, session)
        if not (check := pair.claim.get("check")) or actor.holds(check["by"])
        if any(
            actor.holds(row["by"]) and row["volunteer_id"] == volunteer_id and now < row["until"]
            for row in pair.claim.get("checkers", ())
        )
    ]
    if not pairs:
        raise claims_domain.CheckNotOpen()
    checker = store.people.get_actor(actor.volunteer_id, session)
    for person in (side for pair in pairs for side in (pair.record, pair.account)):
        shares_phone = checker["phone"] is not None and person["phone"] == checker["phone"]
        if person["_id"] == checker["_id"] or shares_phone:
            raise claims_domain.OwnClaim()
    return pairs


def needs_number(volunteer_id: str, pairs: list[Pair]) -> bool:
    """Return whether the profile on the shift is the record, rather than the account.

    The volunteer must then show the account's number, as anybody may have registered in her name.
    """
    return pairs[0].record["_id"] == volunteer_id


def answer_check(
    volunteer_id: str, *, answer: str, number_tail: str | None, actor: Identity, context: Context
) -> Outcome:
    """Record one of ANSWERS; "unsure" withdraws the caller's earlier one.

    Raises NumberTailWrong and the errors of ``get_open_check``.
    """
    store = context.store

    def work(session: ClientSession) -> Outcome:
        if done := [*filter(is_retry, store.claims.list_for_profile(volunteer_id, session))]:
            return _outcome(done)
        pairs = get_open_check(volunteer_id, actor=actor, context=context, session=session)
        if answer == "same" and needs_number(volunteer_id, pairs):
            pairs = [
                pair
                for pair in pairs
                if pair.account["number"][-claims_domain.NUMBER_TAIL :] == number_tail
            ]
            if len(pairs) != 1:
                raise claims_domain.NumberTailWrong(field="number_tail")
        return _outcome([_record(pair, answer, actor, context, session) for pair in pairs])

    return store.transaction(work)


def _record(
    pair: Pair, answer: str, actor: Identity, context: Context, session: ClientSession
) -> Claim:
    """Store the answer, renew the claim's expiry, and merge the pair if the phone is proved too."""
    store = context.store
    at = context.clock()
    claim_id = pair.claim["_id"]
    check = Check(by=actor.volunteer_id, at=at, is_same=answer == "same")
    changes = {
        "check": None if answer == "unsure" else check,
        "expires_at": at + timedelta(days=claims_domain.PENDING_DAYS),
    }
    store.claims.change(claim_id, changes, session)
    store.accesses.record(actor.volunteer_id, [pair.record["_id"]], "look_up", at, session)
    if answer == "same" and _has_proved_listed_phone(pair, context, session):
        # None records the claim as settled by a code, and not by a coordinator.
        return grant_claim(pair.claim, None, context, session)
    return store.claims.get(claim_id, session)


def _has_proved_listed_phone(pair: Pair, context: Context, session: ClientSession) -> bool:
    """Return whether the account's owner could also have claimed the record with a code."""
    account = pair.account
    return (
        account["status"] == "active"
        and account.get("phone_proved_at") is not None
        # Either means that the password and the phone may be in different hands.
        and not (account.get("set_aside") or evidence.needs_confirmation(account))
        and is_provable(pair.claim, context, session)
    )


def _outcome(claims: list[Claim]) -> Outcome:
    if not (check := claims[0].get("check")):
        return "unchecked"
    if not check["is_same"]:
        return "different"
    return "merged" if all(row["status"] == "accepted" for row in claims) else "awaits_coordinator"
