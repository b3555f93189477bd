"""Rules for deleting an account and recording a death."""

import json
from collections.abc import Mapping
from datetime import date
from typing import NamedTuple, cast

from services.volunteers.core.people.domain.documents import (
    UNVERIFIED,
    IdentityDocument,
    placeholder_document,
)
from services.volunteers.core.people.domain.volunteers import get_profile_fields
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.refusal import Conflict, Forbidden, Invalid, NotFound

# The fields that survive erasure. Any other is removed, including those added in future.
RETAINED_FIELDS = frozenset(
    {
        *("_id", "number", "sex", "birth_date", "language", "status", "revision", "commands"),
        *("organisation_id", "organisation_path", "ancestors", "team_ids", "handover", "standings"),
        *("created_at", "created_by", "consents", "grants", "role_history", "not_before"),
        *(
            "by_name_only",
            "stated_age",
            "merged_into",
            "merged_ids",
            "merge_chain",
            "merge_targets",
            "number_exchange",
            "generation",
        ),
        *("service", "service_days", "former_homes", "former_identities", "former_account_ids"),
        "team_periods",
    }
)
# A deleted account still follows its organisation.
_EDITABLE_AFTER_ERASURE = frozenset({"organisation_id", "organisation_path", "handover"})


class AccountDeleted(Conflict):
    zh = "该账号已注销，不能修改或恢复。本人可以重新注册。"
    en = "This account was deleted and cannot be changed or restored. Its owner can register again."


class RecordedAsDeceased(Conflict):
    zh = "该志愿者已登记去世。如登记有误，请先撤销去世登记。"
    en = "This volunteer is recorded as deceased. If that is a mistake, undo the record first."


class NoDeathRecorded(Conflict):
    zh = "该志愿者没有去世登记。"
    en = "No death is recorded for this volunteer."


class OwnDeath(Forbidden):
    zh = "不能为本人登记去世。"
    en = "You cannot record your own death."


class DeathDateImpossible(Invalid):
    zh = "去世日期不能晚于今天，也不能早于出生日期。"
    en = "The date of death cannot be in the future or before the date of birth."


class DeletionNotConfirmed(Invalid):
    zh = "编号与该志愿者不符。请核对后重新输入。"
    en = "This is not the volunteer's number. Check it and enter it again."


class DeletionNeedsCoordinator(Conflict):
    """Raised when a suspended volunteer deletes their account, which would end the suspension."""

    zh = "账号停用期间，请联系所在组织的妇联干部办理注销。"
    en = "While your account is suspended, ask your coordinator to delete it."


class OwnDeletionNeedsPassword(Forbidden):
    """Raised when coordinators use the office's route, which asks no password, on themselves."""

    zh = "注销本人账号，请在“我的个人信息”页面输入密码办理。"
    en = "To delete your own account, use the My data page and enter your password."


class UseSurvivingRecord(Conflict):
    zh = "这份档案已并入另一份，请打开保留的档案办理。"
    en = "This profile was merged into another. Open the profile that was kept."


class NoDownload(NotFound):
    zh = "个人信息副本尚未生成或已过期，请在“我的个人信息”页面申请。"
    en = "The copy of your data is not ready or has expired. Request one on the My data page."


class ArchivedIdentity(NamedTuple):
    """The owner of a deleted account's service record."""

    name: str
    identity_number: str | None


def check_change_allowed(person: Volunteer, changes: Mapping[str, object]) -> None:
    """Raise AccountDeleted or RecordedAsDeceased if a closed record must not change this way."""
    changed = {key for key, value in changes.items() if person.get(key) != value}
    if person.get("closed") == "erased" and changed - _EDITABLE_AFTER_ERASURE:
        raise AccountDeleted()
    if person.get("closed") == "deceased" and "status" in changed and "closed" not in changed:
        raise RecordedAsDeceased()


def check_death_date(person: Volunteer, died_on: str | None, today: date) -> None:
    """Raise DeathDateImpossible. The date is ISO 8601, or None if unknown."""
    if died_on and not person["birth_date"] <= died_on <= today.isoformat():
        raise DeathDateImpossible(field="died_on")


def blank_profile(person: Volunteer) -> VolunteerChanges:
    """Return the empty values of the personal fields that every record must have."""
    blank: VolunteerChanges = {
        **cast(VolunteerChanges, get_profile_fields({})),
        "name": ERASED_NAME,
        "phone": None,
        "email": None,
        "wants_email": False,
        "residence_code": None,
        "guardian": None,
        "qualifications": [],
        "password_hash": None,
        "sign_in_code": None,
        "provisional_by": None,
    }
    if person["standings"]:  # a merged duplicate may have none
        blank["standings"] = [{**entry, "reason": None} for entry in person["standings"]]
    return blank


def archive_document(person: Volunteer, document: IdentityDocument | None) -> IdentityDocument:
    """Build the value that replaces a deleted account's ID document.

    It holds the name and ID number, so that retained hours can be attributed; without ``document``
    it holds neither. It is encrypted like any ID number, but is not found by that number, so the
    owner can register again.
    """
    owner = document and [person["name"], None if document.kind == UNVERIFIED else document.number]
    return placeholder_document(json.dumps({"erased": person["_id"], "owner": owner}))


def read_archive(document: IdentityDocument) -> ArchivedIdentity | None:
    """Return the identity in a document from ``archive_document``."""
    owner = json.loads(document.number)["owner"]
    return ArchivedIdentity(*owner) if owner else None
