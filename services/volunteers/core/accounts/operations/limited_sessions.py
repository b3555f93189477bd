"""Start a limited session from a proof other than the password, choosing a profile if need be.

To add a method, check its proof, list its profiles in ``_FINDERS`` and call ``sign_in_limited``.

Relatives may share a phone: if a mother and her daughter do, a correct code leads to a choice
between their profiles. A profile whose phone may be in other hands is not named in that choice, and
opens only after a check of its ID number (see phone_owners.py).
"""

from collections.abc import Callable
from dataclasses import dataclass, field, replace

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.phone_owners import (
    accepts_codes,
    can_pass_id_check,
    identify,
    list_on_phone,
    needs_id_check,
)
from services.volunteers.core.accounts.operations.phone_proofs import note_code_sign_in
from services.volunteers.core.accounts.operations.sessions import SessionOver, sign_out
from services.volunteers.core.accounts.operations.tokens import SessionTokens, issue_tokens
from services.volunteers.core.accounts.store.pending import PendingSignIn
from services.volunteers.core.accounts.store.sessions import SMS, WECHAT
from services.volunteers.core.records.domain.types import Volunteer
from shared.observability.logs import logger


@dataclass(frozen=True, slots=True)
class Proof:
    """Something that the caller has shown to be hers: her WeChat openid or her phone number."""

    method: str
    subject: str = field(repr=False)
    checked_id: str | None = None
    """The profile whose ID check the caller has passed."""
    password: str | None = field(default=None, repr=False)
    """The password, if given too. Without it, a first code may pause it; see phone_proofs.py."""


@dataclass(frozen=True, slots=True)
class Client:
    """The caller's IP address and User-Agent header."""

    address: str
    device: str


@dataclass(frozen=True, slots=True)
class ProfileChoice:
    """A choice between several profiles, which the holder of ``secret`` may make once."""

    secret: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class Offer:
    """The profiles of a choice. Those that need an ID check are not named.

    ``needs_password`` tells of a profile that would need the check, but has no ID number for it.
    """

    people: list[Volunteer]
    has_unnamed: bool
    needs_password: bool


def _find_linked(proof: Proof, context: Context) -> list[Volunteer]:
    account = context.store.channels.wechat_account()
    ids = context.store.wechat_links.volunteer_ids(account["id"], proof.subject) if account else []
    return [context.store.people.get(volunteer_id) for volunteer_id in ids]


def _find_by_phone(proof: Proof, context: Context) -> list[Volunteer]:
    people = filter(accepts_codes, list_on_phone(proof.subject, context))
    return [
        row for row in people if row["_id"] == proof.checked_id or not needs_id_check(row, context)
    ]


def _find_unchecked(proof: Proof, context: Context) -> list[Volunteer]:
    """Return the profiles that the proof opens only together with the ID number."""
    people = list_on_phone(proof.subject, context) if proof.method == SMS else []
    return [row for row in people if accepts_codes(row) and needs_id_check(row, context)]


_FINDERS: dict[str, Callable[[Proof, Context], list[Volunteer]]] = {
    WECHAT: _find_linked,
    SMS: _find_by_phone,
}


def find_profiles(proof: Proof, context: Context) -> list[Volunteer]:
    """Return the profiles that the proof opens now: never a suspended, merged or closed one."""
    people = _FINDERS[proof.method](proof, context)
    active = (person for person in people if person["status"] == "active")
    return sorted(active, key=lambda person: person["number"])


def sign_in_limited(
    proof: Proof, next_url: str, client: Client, *, context: Context
) -> SessionTokens | ProfileChoice | None:
    """Open the proof's only profile, or offer a choice. Return None if it can open none."""
    people = find_profiles(proof, context)
    if not people and not _find_unchecked(proof, context):
        return None
    # This includes the phone's profiles that a code cannot open, such as one with a second factor.
    # Their owner then gets a choice, instead of landing in a relative's account.
    concerned = list_on_phone(proof.subject, context) if proof.method == SMS else people
    if len(people) == len(concerned) == 1:
        return _begin(people[0]["_id"], proof, client, context)
    pending = PendingSignIn(
        method=proof.method,
        subject=proof.subject,
        next_url=next_url,
        volunteer_ids=[person["_id"] for person in concerned],
    )
    return ProfileChoice(context.store.pending_sign_ins.add("choose", pending, context.clock()))


def _find_proof(secret: str, context: Context) -> Proof:
    pending = context.store.pending_sign_ins.find("choose", secret, context.clock())
    if pending is None:
        raise SessionOver()
    return Proof(pending["method"], pending["subject"])


def get_offer(secret: str, *, context: Context) -> Offer:
    """Return the profiles on offer. Raises SessionOver once the choice is made or has expired."""
    proof = _find_proof(secret, context)
    people = find_profiles(proof, context)
    can_pass = [can_pass_id_check(person) for person in _find_unchecked(proof, context)]
    if not people and not can_pass:
        raise SessionOver()
    return Offer(people, has_unnamed=any(can_pass), needs_password=not all(can_pass))


def choose_profile(
    secret: str,
    client: Client,
    *,
    volunteer_id: str = "",
    id_ending: str = "",
    password: str | None = None,
    context: Context,
) -> tuple[SessionTokens, str]:
    """Open a named profile, or the unnamed one with this ID number; also return the next URL.

    Raises SessionOver, IdEndingWrong, IdGuessesUsed.
    """
    proof = replace(_find_proof(secret, context), password=password)
    if id_ending:
        people = [*find_profiles(proof, context), *_find_unchecked(proof, context)]
        volunteer_id = identify(people, proof.subject, id_ending, context)["_id"]
        proof = replace(proof, checked_id=volunteer_id)
    if volunteer_id not in {person["_id"] for person in find_profiles(proof, context)}:
        raise SessionOver()
    pending = context.store.pending_sign_ins.consume("choose", secret, context.clock())
    if pending and (tokens := _begin(volunteer_id, proof, client, context)):
        return tokens, pending["next_url"]
    raise SessionOver()


def _begin(
    volunteer_id: str, proof: Proof, client: Client, context: Context
) -> SessionTokens | None:
    """Start the session, or return None if the proof no longer opens the profile.

    The first code for a self-registered number suspends the password and ends all sessions, unless
    the password was given too. ``note_code_sign_in`` does that, so it must precede the new session.
    """
    store = context.store
    at = context.clock()
    if proof.method == SMS:
        note_code_sign_in(volunteer_id, proof.subject, proof.password, context)
    token = store.sessions.begin(volunteer_id, client.device, at, method=proof.method)
    # Look again: an unlinking or suspension since the first look could not end this session.
    person = next(
        (row for row in find_profiles(proof, context) if row["_id"] == volunteer_id), None
    )
    if person is None:
        sign_out(token, context=context)
        return None
    ip_hash = store.vault.hash_ip(client.address)
    logger().info(
        "sign-in", outcome="signed in", volunteer_ids=[volunteer_id], place=ip_hash, by=proof.method
    )
    # Without its address, which would otherwise be trusted with more guesses at the password.
    store.sign_ins.record([volunteer_id], "", client.device, at, went_well=True)
    return issue_tokens(person, token, context, at, method=proof.method)
