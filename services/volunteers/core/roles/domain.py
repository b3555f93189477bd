"""Rules that keep a grantor from giving a role to a second account of her own.

Many decisions need a second coordinator's approval. With two accounts, one coordinator could
approve her own.
"""

from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.domain.roles import OwnRole
from services.volunteers.core.records.domain.types import Volunteer
from shared.refusal import Conflict, Invalid


class GrantorsAccount(Conflict):
    zh = (
        "此账号与任命人的手机号、邮箱或身份信息相同，可能是同一人。请改填被任命人自己的信息，"
        "或请其他系统管理员任命。"
    )
    en = (
        "This account shares a phone, email address or identity with the person assigning the "
        "role. Use its owner's own details, or ask another administrator to assign the role."
    )


class GrantorControlsAccount(Conflict):
    """Raised when only the grantor can say who has the account's password."""

    zh = "此账号是任命人帮助开通的。请先由另一位妇联干部当面核对本人身份，再授予角色。"
    en = (
        "The person assigning the role set up this account's sign-in. Another coordinator must "
        "first confirm its owner in person."
    )


class IdentityNumberNeeded(Invalid):
    """Raised when a new coordinator has no ID number to show that she is not the grantor."""

    zh = "请填写身份证号。使用其他证件的，请先注册为志愿者，再打开此邀请。"
    en = "Enter your ID number. With another document, register first and then open this link."


class IdentityNumberMissing(IdentityNumberNeeded):
    """The same error for an account that exists already."""

    problem_type = IdentityNumberNeeded.problem_type
    zh = "担任妇联干部须登记证件号码。请先打开她的档案，在“更正证件”中补填。"
    en = (
        "A new coordinator needs an ID number. First add it on her profile, under “Update ID "
        "document”."
    )


def check_other_person(person: Volunteer, grantor: Volunteer) -> None:
    """Raise OwnRole, GrantorsAccount or GrantorControlsAccount."""
    if person["_id"] == grantor["_id"]:
        raise OwnRole(field="volunteer_id")
    if may_be_same_person(person, grantor):
        raise GrantorsAccount
    if person.get("provisional_by") == grantor["_id"]:
        raise GrantorControlsAccount


def may_be_same_person(first: Volunteer, second: Volunteer) -> bool:
    return bool(_identifiers(first) & _identifiers(second))


def _identifiers(person: Volunteer) -> set[str]:
    contacts = (contact.casefold() for contact in (person["phone"], person["email"]) if contact)
    return {person["_id"], *person.get("former_account_ids", ()), *contacts}


def is_unidentified_newcomer(person: Volunteer) -> bool:
    """Return whether an account registered itself without a document and is no coordinator yet.

    A profile that staff entered is not one: its password needs a confirmation in person.
    """
    return (
        person["identity"]["kind"] == UNVERIFIED
        and not person.get("created_by")
        and all(grant["role"] == "organiser" for grant in person["grants"])
    )
