"""Check who may have ID numbers, log it, and sign the ticket.

A *ticket* is a short-lived signed token that carries ID numbers to another service, for example to
print them on a certificate. An administrator gets one by giving a reason, as on the full export
page, "Move out". A volunteer gets one by typing her own number correctly.
"""

import hmac
from collections.abc import Mapping, Sequence
from datetime import timedelta
from posixpath import basename, commonpath

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import UNVERIFIED, normalise_number
from services.volunteers.core.people.operations import get_holder, log_list_access
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.identity_tickets.domain import (
    GUESSES_A_DAY,
    GuessesUsed,
    NoOwnNumber,
    OwnNumberDiffers,
    Release,
)
from shared.exports.exporter import check_reason, log_export
from shared.json_types import JsonDict
from shared.security.auth import Identity, OutOfScope, RoleMissing
from shared.security.identity_tickets import IdentityNumber, Purpose, sign_ticket

_FIELDS = ("name", "number", "organisation_path", "identity", "merged_into", "closed")


def is_own_certificate(purpose: Purpose, volunteer_ids: Sequence[str], actor: Identity) -> bool:
    return purpose == "certificate" and set(volunteer_ids) == {actor.volunteer_id}


def require_administrator(actor: Identity) -> None:
    """Raise RoleMissing, or the error that says how to open the session's powers."""
    if not actor.has("administrator"):
        actor.require_powers()
        raise RoleMissing(role="administrator")


def release_numbers(
    purpose: Purpose,
    volunteer_ids: Sequence[str],
    reason: str,
    *,
    actor: Identity,
    context: Context,
) -> Release:
    """Release the numbers of those people whom the actor administers, and log the reason.

    Raises RoleMissing, ExportReasonMissing, and OutOfScope if she administers none of them.
    """
    require_administrator(actor)
    check_reason(reason)
    people = _find_administered(volunteer_ids, actor, context)
    if not people:
        raise OutOfScope
    numbers: dict[str, IdentityNumber] = {}
    without_number: list[Volunteer] = []
    for volunteer_id, person in people.items():
        if document := _decrypt_number(person, context):
            numbers[volunteer_id] = document
        else:
            without_number.append(person)
    if numbers:
        _log_release([people[key] for key in numbers], purpose, reason, actor, context)
    log_list_access([person["_id"] for person in without_number], actor=actor, context=context)
    return Release(
        ticket=_sign(numbers, purpose, actor, context),
        released=len(numbers),
        without_number=without_number,
        out_of_scope_ids=[key for key in dict.fromkeys(volunteer_ids) if key not in people],
    )


def confirm_own_number(identity_number: str, *, actor: Identity, context: Context) -> Release:
    """Sign the number that the actor typed, if it is hers. She learns nothing else.

    Raises NoOwnNumber, GuessesUsed, OwnNumberDiffers.
    """
    store = context.store
    document = _decrypt_number(store.people.get(actor.volunteer_id), context)
    if document is None:
        raise NoOwnNumber
    key = store.vault.hash_ip(f"own ID number {actor.volunteer_id}")
    if store.daily_counts.hit(key, context.clock(), timedelta(days=1)).hits > GUESSES_A_DAY:
        raise GuessesUsed(field="identity_number", times=GUESSES_A_DAY)
    typed = normalise_number(identity_number)
    if not hmac.compare_digest(typed.encode(), document.number.encode()):
        raise OwnNumberDiffers(field="identity_number")
    store.daily_counts.refund(key)
    ticket = _sign({actor.volunteer_id: document}, "certificate", actor, context)
    return Release(ticket, released=1, without_number=[], out_of_scope_ids=[])


def _find_administered(
    volunteer_ids: Sequence[str], actor: Identity, context: Context
) -> dict[str, Volunteer]:
    """Return the people by the id asked for. A merged profile stands for the one that was kept."""
    people = {}
    for profile in context.store.people.find_many(volunteer_ids, *_FIELDS):
        person = get_holder(profile, context.store)
        if actor.reaches("administrator", person["organisation_path"]):
            people[profile["_id"]] = person
    return people


def _decrypt_number(person: Volunteer, context: Context) -> IdentityNumber | None:
    """Return the person's number. That of a deleted account is archived, and never released."""
    if person.get("closed") == "erased" or person["identity"]["kind"] == UNVERIFIED:
        return None
    document = context.store.vault.decrypt(person["identity"], person["_id"])
    return IdentityNumber(document.kind, document.number)


def _log_release(
    people: Sequence[Volunteer], purpose: Purpose, reason: str, actor: Identity, context: Context
) -> None:
    """Write each person's access log, and Move out's log of each subtree that the actor has."""
    store = context.store
    ids = [person["_id"] for person in people]
    store.accesses.record(actor.volunteer_id, ids, f"{purpose}_identity", context.clock())
    paths_by_scope: dict[str, set[str]] = {}
    for person in people:
        path = person["organisation_path"]
        scope = min(scope for scope in actor.paths("administrator") if path.startswith(scope))
        paths_by_scope.setdefault(scope, set()).add(path)
    for scope, paths in paths_by_scope.items():
        # For people of two villages, this is their town. Separate trees have no common ancestor.
        ancestor_id = basename(commonpath(list(paths)))
        ancestor = store.organisations.get(ancestor_id) if ancestor_id else None
        organisation = ancestor or {"name": "", "path": scope}
        log_export(organisation, True, reason, by=actor, context=context, purpose=purpose)


def _sign(
    numbers: Mapping[str, IdentityNumber], purpose: Purpose, actor: Identity, context: Context
) -> str:
    key = context.settings.token_private_key
    return sign_ticket(numbers, purpose=purpose, by=actor, private_key=key, at=context.clock())


def request_ticket(body: JsonDict, *, actor: Identity, context: Context) -> Release:
    """Check a number typed for the caller's own certificate, or else release as administrator."""
    purpose = body["purpose"]
    ids = body["volunteer_ids"]
    if body["identity_number"] and is_own_certificate(purpose, ids, actor):
        return confirm_own_number(body["identity_number"], actor=actor, context=context)
    return release_numbers(purpose, ids, body["reason"], actor=actor, context=context)
