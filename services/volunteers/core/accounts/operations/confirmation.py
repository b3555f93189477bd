"""Confirm in person that an account is in its owner's hands; see people/domain/evidence.py.

Vouching for the owner clears the account's unconfirmed steps, and needs a coordinator who took no
part in them. For example, one coordinator issues a sign-in code, and a second one meets the
volunteer and vouches. Only a coordinator without colleagues may do both.

The evidence version is a hash of the steps. It reveals a change since the coordinator opened the
page.
"""

import secrets

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import evidence, roles
from services.volunteers.core.people.operations import has_powers
from services.volunteers.core.records.domain.types import Volunteer
from shared.refusal import Conflict, Forbidden, Invalid
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive
from shared.storage.repeats import is_retry

_SERVER_RESET = (
    "如果没有人能确认，请运维人员在服务器上重设密码。",
    " If there is none, ask whoever runs the server to reset the password.",
)
_COLLEAGUE_FIRST = (
    "如果那位妇联干部自己的身份也待确认，请先为她确认。",
    " If that coordinator's own identity awaits confirmation, confirm hers first.",
)


class IssuerVouches(Forbidden):
    zh = (
        "您为此账号开过登录码、改过号码，或办过认领、合并，所以不能由您确认。"
        "请另一位妇联干部当面核对她的身份。"
    )
    en = (
        "You issued this account's code, changed its number, or accepted its claim or merge. "
        "Another coordinator must therefore confirm the volunteer's identity in person."
    )


class VouchesForHerself(Forbidden):
    zh = "不能确认自己的身份，请另一位妇联干部为您确认。"
    en = "You cannot confirm your own identity. Ask another coordinator."


class NothingToVouch(Conflict):
    zh = "这位志愿者不需要核对身份，或已由他人核对。"
    en = "This volunteer's identity does not need confirming, or has already been confirmed."


class EvidenceChanged(Conflict):
    zh = "您打开本页后，此账号又有新的变动（如重设了密码）。请刷新页面，与本人重新核对后再确认。"
    en = (
        "This account changed after you opened the page, for example by a password reset. "
        "Reload, and check the listed changes with the volunteer again."
    )


class CheckNumberNeeded(Invalid):
    zh = "还需填写核对码。请她当着您的面用密码登录，打开“我的资料”，照着填写上面的6位核对码。"
    en = (
        "A check number is needed. Watch the volunteer sign in with her password, then enter "
        "the six digits from her “My profile” page."
    )


class CheckNumberWrong(Invalid):
    """Raised when the check number is not that of the present password."""

    zh = (
        "核对码不正确，请重新核对。如果她用自己的密码登录不了，密码可能已被他人改过，"
        "请她先重设密码。"
    )
    en = (
        "That check number is incorrect. If the volunteer cannot sign in with their password, "
        "somebody else may have reset it. Ask them to set a new one first."
    )


def vouch_for_password(
    volunteer_id: str,
    *,
    check_number: str | None = None,
    evidence_version: str | None = None,
    actor: Identity,
    context: Context,
) -> Volunteer:
    """Confirm the steps in which the actor took no part, and log that.

    An office of one may confirm its own steps too. Takes effect with the next token. Raises
    OutOfScope, RanksAbove, VouchesForHerself, IssuerVouches, NothingToVouch, EvidenceChanged,
    CheckNumberNeeded, CheckNumberWrong, TooManyTries.
    """
    store = context.store

    def work(session: ClientSession) -> Volunteer:
        person = store.people.get(volunteer_id, session)
        at = context.clock()
        actor.must_reach("coordinator", person["organisation_path"])
        if actor.volunteer_id == volunteer_id:
            raise VouchesForHerself()
        if is_retry(person):
            return person
        roles.check_rank(store.people.get_actor(actor.volunteer_id), person)
        participants = evidence.list_participants(person)
        if not participants:
            raise NothingToVouch()
        waiver = _waive(person, actor, context) if participants == {actor.volunteer_id} else None
        if evidence_version and evidence_version != evidence.get_version(person):
            raise EvidenceChanged()
        _verify_check_number(person, check_number, context)
        decide_alone(waiver, "account", volunteer_id, session)
        changes = evidence.confirmation_changes(person, None if waiver else actor.volunteer_id)
        store.accesses.record(actor.volunteer_id, [volunteer_id], "vouched", at, session)
        if evidence.is_handed_over(person):  # the hours service needs to know
            return store.people.change(person, changes, told="details", at=at, session=session)
        return store.people.change_silently(person, changes, session)

    return store.transaction(work)


def _verify_check_number(person: Volunteer, entered: str | None, context: Context) -> None:
    """Count attempts outside the transaction, so that a refusal does not roll them back."""
    if not (expected := evidence.get_check_number(person)):
        return
    if not entered:
        raise CheckNumberNeeded(field="check_number")
    context.store.throttles.count("check number", person["_id"], at=context.clock())
    if not secrets.compare_digest(entered.encode(), expected.encode()):
        raise CheckNumberWrong(field="check_number")
    context.store.throttles.reset("check number", person["_id"])


def _waive(person: Volunteer, actor: Identity, context: Context) -> Waiver:
    """Let a sole coordinator confirm her own step, unless that needs a second person."""
    refusal = IssuerVouches()
    if roles.needs_second_person(person):
        refusal.note = _SERVER_RESET
        raise refusal
    # Only an administrator may manage a coordinator's account; see roles.check_rank.
    is_office_staff = any(grant["role"] != "organiser" for grant in person["grants"])
    role = "administrator" if is_office_staff else "coordinator"
    try:
        path = person["organisation_path"]
        county_id = _find_deciding_county(person, actor, context)
        excluding = [person["_id"]]
        return waive(
            refusal,
            actor,
            path,
            context,
            for_others=True,
            must_wait=True,
            role=role,
            excluding=excluding,
            up_to=county_id,
        )
    except IssuerVouches:
        refusal.note = refusal.note if any(refusal.note) else _COLLEAGUE_FIRST
        raise


def _find_deciding_county(person: Volunteer, actor: Identity, context: Context) -> str | None:
    """Return the id of the county that settles this without the city, if the actor is of it."""
    store = context.store
    if not roles.is_confirmed_within_county(person, has_powers=has_powers(person, store)):
        return None
    county = store.organisations.find_county(person["organisation_path"])
    if county and any(path.startswith(county["path"]) for path in actor.paths("coordinator")):
        return county["_id"]
    return None
