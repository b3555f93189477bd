"""Rules for recognising a claimant's record, and for when a code is enough to claim it.

For example, an office imports 王兰 with a phone number, and 王兰 later registers with the same name
and number. That files a claim with the evidence "phone". An SMS code or a coordinator settles it.

A record's ``not_duplicates`` lists the profiles that were found to be other people. Its
``standings`` are its status changes, and its ``merge_chain`` begins with the profile that it was
directly merged into.
"""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import Final, Literal, NotRequired, TypedDict, cast

from services.volunteers.core.people.domain.volunteers import (
    get_profile_fields,
    has_document,
    is_unclaimed,
)
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from shared.refusal import Conflict, Forbidden, Invalid, NotFound
from shared.time.births import age_range

Evidence = Literal["document", "phone", "organisation"]
"""The detail that links the two: the ID document, or the name with the phone or organisation."""
EVIDENCE: Final = ("document", "phone", "organisation")
STATUSES: Final = ("pending", "accepted", "declined", "closed", "undone")

MAX_CANDIDATES = 10
PENDING_DAYS = 90
# How many final digits of the account's volunteer number are typed in a check.
NUMBER_TAIL = 4

_ENTERED_FIELDS: Final = (
    *("name", "sex", "birth_date", "organisation_id", "phone", "email", "wants_email"),
    *("language", "residence_code", "guardian", "consents", "password_hash"),
)
# The fields in which the claimant's values always replace the record's, even if they are empty.
_OWN_FIELDS: Final = ("phone", "email", "wants_email", "language", "password_hash")


class Checker(TypedDict):
    """A member of a shift's staff who may check the pair for the moment."""

    by: str
    volunteer_id: str  # the profile that is on the shift
    until: datetime


class Check(TypedDict):
    """The result of asking the woman in person."""

    by: str
    at: datetime
    is_same: bool


class Claim(TypedDict):
    """A document of the ``claims`` collection."""

    _id: str
    record_id: str
    account_id: str | None  # None if the claimant entered the record's ID document
    evidence: Evidence
    status: str  # one of STATUSES; "closed" if another claim was accepted
    at: datetime
    entered: VolunteerChanges | None  # the registration of a claimant without an account
    expires_at: datetime | None  # None once accepted
    decided_by: NotRequired[str | None]  # the coordinator; None after a code
    decided_at: NotRequired[datetime]
    before: NotRequired[VolunteerChanges | None]  # the record's values that ``entered`` replaced
    undo_reason: NotRequired[str]
    checkers: NotRequired[list[Checker]]
    check: NotRequired[Check | None]
    is_published: NotRequired[bool]  # the record's ``claimant_ids`` reflect this claim


class NoSuchClaim(NotFound):
    zh = "未找到该认领申请。"
    en = "Claim not found."


class ClaimNotPending(Conflict):
    zh = "这份认领申请已有人处理，或相关档案已有变动。请刷新页面查看。"
    en = "This claim has been decided, or the profiles have changed. Reload the page to see."


class ClaimNotAccepted(Conflict):
    zh = "这份认领申请未曾通过，或已经撤销，无需再撤销。"
    en = "This claim was not accepted, or has already been undone."


class OwnClaim(Forbidden):
    zh = "不能办理自己的认领申请，请由另一位妇联干部办理。"
    en = "You cannot decide your own claim. Ask another coordinator."


class OwnCheck(Forbidden):
    zh = "申请人的身份是您当面核对的，认领申请须由另一位妇联干部审核。"
    en = "You checked the claimant's identity, so another coordinator has to accept the claim."


class CheckNotOpen(Conflict):
    """Raised alike whether or not the profile is part of a pair."""

    zh = "此人不需要再核对身份，或已由他人核对。请返回当天的名单查看。"
    en = (
        "This person's identity does not need checking, or someone has checked it. Go back to "
        "the day's list."
    )


class NumberTailWrong(Invalid):
    zh = "请填写她手机上志愿者编号的后4位。如确实对不上，请选“不是”。"
    en = (
        "Enter the last 4 digits of the volunteer number on her phone. "
        "If they really do not match, choose “No”."
    )


def new_claim(
    claim_id: str, record_id: str, account_id: str | None, evidence: Evidence, at: datetime
) -> Claim:
    return {
        "_id": claim_id,
        "record_id": record_id,
        "account_id": account_id,
        "evidence": evidence,
        "status": "pending",
        "at": at,
        "entered": None,
        "expires_at": at + timedelta(days=PENDING_DAYS),
    }


def extract_entered(person: Volunteer) -> VolunteerChanges:
    """Return the details of a registration that a claim keeps. The ID number is not among them."""
    fields = {name: person[name] for name in _ENTERED_FIELDS}
    return cast(VolunteerChanges, {**fields, **get_profile_fields(person)})


def has_conflict(record: Volunteer, claimant: Volunteer) -> bool:
    """Return whether the gender or birth date differs. A walk-in's age is only an estimate."""
    if record["sex"] not in ("", claimant["sex"]):
        return True
    if (stated := record.get("stated_age")) and not record["birth_date"]:
        age = age_range(claimant["birth_date"], date.fromisoformat(stated["on"]))
        return abs(age.youngest - stated["years"]) > 1
    # An incomplete profile that came from no list is a walk-in's. A record's birth date may be
    # "1970-05", "1970" or "", so it is compared as a prefix.
    is_estimated = record.get("by_name_only") and not record.get("from_list")
    return not (is_estimated or claimant["birth_date"].startswith(record["birth_date"]))


def find_evidence(record: Volunteer, account: Volunteer) -> Evidence | None:
    """Return why the record of a namesake may be the account owner's, or None."""
    if not is_unclaimed(record) or account["_id"] in record.get("not_duplicates", ()):
        return None
    if record["phone"] and record["phone"] == account["phone"]:
        return "phone"
    # An ancestor's path sorts first, so this tests whether one organisation contains the other.
    upper, lower = sorted((record["organisation_path"], account["organisation_path"]))
    is_plausible = lower.startswith(upper) and not has_conflict(record, account)
    # A shared name and organisation are not enough if the record has an ID document of its own.
    return "organisation" if is_plausible and not has_document(record) else None


def is_open(claim: Claim, record: Volunteer, account: Volunteer | None) -> bool:
    """Return whether the claim still awaits a decision, given the current profiles."""
    if claim["status"] != "pending" or not is_unclaimed(record):
        return False
    if account is None:
        return True
    is_gone = account["status"] == "left"  # also if merged, erased or deceased
    return not is_gone and account["_id"] not in record.get("not_duplicates", ())


def is_pair(claim: Claim, claims_of_account: Sequence[Claim]) -> bool:
    """Return whether the claim can be checked without seeing the record.

    Only a coordinator, who sees their details, can choose between namesakes.
    """
    others = (row for row in claims_of_account if row["_id"] != claim["_id"])
    is_only = all(row["status"] == "declined" for row in others)
    return claim["account_id"] is not None and (claim["evidence"] == "phone" or is_only)


def get_witness(claim: Claim) -> str | None:
    """Return who confirmed in person that the account and the record are one woman's."""
    check = claim.get("check")
    return check["by"] if check and check["is_same"] else None


def is_in_effect(claim: Claim, record: Volunteer) -> bool:
    """Return whether the claim was accepted and neither it nor its merge has been undone."""
    account_id = claim["account_id"]
    is_joined = account_id is None or record.get("merge_chain", [])[:1] == [account_id]
    return claim["status"] == "accepted" and is_joined


def takeover_changes(record: Volunteer, entered: VolunteerChanges) -> VolunteerChanges:
    """Return the claimant's sign-in and contact details, and the others that the record lacks."""
    optional = ("residence_code", "guardian", *get_profile_fields(record))
    changes: dict[str, object] = {name: entered[name] for name in _OWN_FIELDS}
    changes |= {name: entered.get(name) for name in optional if not record.get(name)}
    changes["consents"] = [*record["consents"], *entered["consents"]]
    # This records who typed each contact, and None means the owner.
    changes["reached_by"] = {"sms": None, "email": None}
    return cast(VolunteerChanges, changes | {"sign_in_code": None})
