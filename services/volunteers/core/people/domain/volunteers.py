"""Validation and status transitions of volunteer profiles.

A profile holds the fields required by article 5 of the Measures for the Recording of Voluntary
Services and the Issuance of Certificates (Ministry of Civil Affairs Order 67): name, sex, birth
date, ID document, area of residence, contact details, skills and service types.

A profile is ``by_name_only`` while it is incomplete. It is also ``from_list`` if it came from a
list, rather than from an organiser on site. ``standings`` is its history of status changes.

``closed`` is "erased" for a deleted account and "deceased" after a death. In a duplicate,
``merged_into`` names the survivor. ``grants`` are the roles held now, and ``role_history`` has a
step for each role that was "given" or "taken" (revoked).
"""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any, cast

from services.volunteers.core.people.domain import roles
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.domain.team_periods import end_periods
from services.volunteers.core.records.domain.types import (
    FormerHome,
    ProfileFields,
    StatusChange,
    Volunteer,
    VolunteerChanges,
)
from shared.contracts.volunteer_fields import FIELDS
from shared.fields import field_values
from shared.refusal import Conflict, Forbidden, Invalid
from shared.time.births import is_full_date

SEXES = ("female", "male")
LANGUAGES = ("zh", "en")
STATUSES = ("active", "suspended", "left")
STATUS_LABELS = {
    "active": ("正常", "Active"),
    "suspended": ("已停用", "Suspended"),
    "left": ("已退出", "Left"),
}
# The statuses from which each transition can start.
_STATUSES_BEFORE = {
    "suspended": ("active",),
    "left": ("active", "suspended"),
    "returned": ("suspended", "left"),
}
RELATIONS = ("father", "mother", "grandparent", "sibling", "other")
MAX_TAGS = 20


class AlreadyRegistered(Conflict):
    """Raised when an ID document is already registered. The message does not reveal to whom."""

    zh = "无法完成注册。如您曾经注册过，请直接登录或联系所在村（社区）妇联。"
    en = (
        "We could not complete this registration. If you have registered before, sign "
        "in or contact your local women's federation."
    )


class PhoneOverused(Conflict):
    zh = "使用该手机号注册的人数已达上限{most}人，请更换号码。"
    en = "This phone number has reached the limit on accounts ({most}). Enter a different number."


class ConsentMissing(Invalid):
    """Raised when the current privacy notice has not been accepted (Regulations, article 20)."""

    zh = "请先阅读并同意现行的个人信息处理说明（版本 {version}）。"
    en = "Read and accept the current privacy notice (version {version})."


class EmailMissing(Invalid):
    zh = "要接收邮件，请先填写邮箱地址。"
    en = "Enter an email address to receive email notifications."


class TooManyWords(Invalid):
    """Raised when a list of skills, kinds or qualifications is too long."""

    zh = "最多填写{most}项。"
    en = "Enter no more than {most} items."


class StandingUnfit(Conflict):
    zh = "该志愿者目前的状态（正常、已停用或已退出）不能办理此项，请刷新页面查看。"
    en = (
        "This cannot be done in the volunteer's current status (active, suspended or left). "
        "Reload the page to see it."
    )


class AlreadyMerged(Conflict):
    zh = "{number}已并入另一份档案，请使用保留的档案，或先撤销合并。"
    en = "Volunteer {number} was merged into another profile. Use that one, or undo the merge."


class OwnQualification(Forbidden):
    zh = "不能为自己认定资格，请由另一位妇联干部操作。"
    en = "You cannot verify your own qualification. Ask another coordinator."


def check_consent(accepted_version: str | None, version: str) -> None:
    """Raise ConsentMissing unless the accepted version is the current one."""
    if accepted_version != version:
        raise ConsentMissing(field="consent_version", version=version)


def has_consented(person: Volunteer, version: str) -> bool:
    """Return whether the volunteer's latest consent is for this version."""
    consents = person["consents"]
    return bool(consents) and consents[-1]["version"] == version


def is_from_staff(person: Volunteer) -> bool:
    """Return whether staff imported or entered the profile."""
    return bool(person.get("created_by") or "imported" in person or person.get("from_list"))


def has_document(person: Volunteer) -> bool:
    return person["identity"]["kind"] != UNVERIFIED


def is_unclaimed(person: Volunteer) -> bool:
    """Return whether staff imported or entered the profile, and its owner has set no password."""
    is_gone = person.get("closed") or person.get("merged_into")
    return is_from_staff(person) and not (person["password_hash"] or is_gone)


def is_listed(person: Volunteer) -> bool:
    """Return whether a coordinator imported, entered or confirmed someone who has no ID."""
    has_word = person.get("from_list") or "entry_confirmed" in person
    return bool(person.get("by_name_only") and has_word)


def awaits_confirmation(person: Volunteer) -> bool:
    """Return whether an organiser entered the person on site, and no coordinator has confirmed."""
    is_gone = person.get("merged_into") or person.get("closed") == "erased"
    return bool(person.get("by_name_only")) and not (is_listed(person) or is_gone)


def has_age_on_record(person: Volunteer) -> bool:
    return any(map(person.get, ("birth_date", "stated_age", "guardian", "guardian_links")))


def lacks_needed_details(person: Volunteer) -> bool:
    """Return whether the office must act before the person can take a shift or be credited.

    That is so if nobody has confirmed her on-site entry, or said that she is an adult. A missing ID
    number, gender or birth date stops neither.
    """
    is_age_known = has_age_on_record(person) or person.get("adult")
    return awaits_confirmation(person) or bool(person.get("by_name_only") and not is_age_known)


def list_missing_details(person: Volunteer) -> list[str]:
    """Name the details that Order 67 requires and a record entered by name only still lacks."""
    lacks = {
        "identity": person["identity"]["kind"] == UNVERIFIED,
        "birth_date": not is_full_date(person["birth_date"]),
        "sex": not person["sex"],
    }
    return [name for name in lacks if lacks[name] and person.get("by_name_only")]


def check_mail(email: str | None, wants_email: bool) -> None:
    """Raise EmailMissing if email notifications are enabled without an address."""
    if wants_email and not email:
        raise EmailMissing(field="email")


def clean_tags(tags: Sequence[str], *, field: str) -> list[str]:
    """Remove blanks and duplicates, preserving order. Raises TooManyWords."""
    unique = list(dict.fromkeys(tag for tag in tags if tag))
    if len(unique) > MAX_TAGS:
        raise TooManyWords(field=field, most=MAX_TAGS)
    return unique


def extract_profile_fields(given: Mapping[str, Any]) -> ProfileFields:
    """Extract and clean the profile fields present in ``given``. Raises TooManyWords."""
    values = {
        field.name: clean_tags(given[field.name], field=field.name)
        if field.kind == "texts"
        else given[field.name]
        for field in FIELDS
        if field.name in given
    }
    return cast(ProfileFields, values)  # the keys come from FIELDS at run time


def get_profile_fields(person: ProfileFields) -> ProfileFields:
    """Return every profile field, using its blank value where the record has none."""
    return cast(ProfileFields, field_values(FIELDS, person))


def status_changes(
    person: Volunteer, step: str, *, by: str, reason: str | None, at: datetime, today: date
) -> VolunteerChanges:
    """Return the field updates for the transition "suspended", "left" or "returned".

    A volunteer who leaves loses their roles, teams and password, but the record is retained (10
    years, GB/T 40143-2021). Raises StandingUnfit.
    """
    if person.get("merged_into"):
        raise AlreadyMerged(number=person["number"])
    if person["status"] not in _STATUSES_BEFORE[step]:
        raise StandingUnfit()
    status = "active" if step == "returned" else step
    entry: StatusChange = {"step": step, "by": by, "reason": reason, "at": at}
    changes: VolunteerChanges = {"status": status, "standings": [*person["standings"], entry]}
    if step == "left":
        changes |= {
            "team_ids": [],
            **end_periods(person, person["team_ids"], today),
            "password_hash": None,
            **roles.revocation_changes(person, [], by=by, at=at),
        }
    return changes


def status_reason(changes: VolunteerChanges) -> dict[str, str]:
    """Return {"reason": …} if the changes include a status change with a reason, else {}."""
    reason = changes["standings"][-1]["reason"] if changes.get("standings") else None
    return {"reason": reason} if reason else {}


def home_changes(person: Volunteer, changes: VolunteerChanges, at: datetime) -> VolunteerChanges:
    """Return the update that records the organisation which ``changes`` take the person from."""
    home_id = person["organisation_id"]
    if changes.get("organisation_id", home_id) == home_id:
        return {}
    others = [row for row in person.get("former_homes", ()) if row["organisation_id"] != home_id]
    return {"former_homes": [*others, FormerHome(organisation_id=home_id, until=at)]}
