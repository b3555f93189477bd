"""The stored form of an API key, its status and its errors."""

from datetime import datetime, timedelta
from typing import Literal, NotRequired, TypedDict

from services.volunteers.core.people.domain import roles
from services.volunteers.core.records.domain.types import Organisation, Volunteer
from shared.refusal import Conflict, Invalid

MAX_DAYS = 366
MAX_ACTIVE = 50
RENEWAL = timedelta(days=14)
"""How long before its last day a key is due to be replaced by one of the same name."""
Status = Literal["active", "expired", "revoked"]
# Why a key was revoked: by an administrator, by ``find_void_cause``, or after restoring a backup.
Cause = Literal["administrator", "creator", "organisation", "restore"]


class Revocation(TypedDict):
    cause: Cause
    by: str | None
    at: datetime


class ApiKey(TypedDict):
    _id: str
    name: str
    secret_hash: str
    organisation_id: str
    permissions: list[str]
    created_by: str
    creator_number: str
    created_at: datetime
    expires_at: datetime
    is_revoked: bool
    revision: int
    revocation: NotRequired[Revocation]
    last_used_at: NotRequired[datetime]


class ExpiryInvalid(Invalid):
    zh = "请选择今天起一年以内的日期。"
    en = "Choose a date from today to one year ahead."


class TooManyKeys(Conflict):
    zh = "一个组织最多有 {most} 个有效密钥，请先撤销不用的。"
    en = "An organisation can have {most} active keys. Revoke one that is no longer used."


class KeyNameTaken(Conflict):
    zh = "该组织已有同名的密钥。请换一个名称，或先撤销原来的密钥。"
    en = (
        "This organisation has an active key with this name. Choose another name, or revoke "
        "that key first."
    )


def status_of(key: ApiKey, now: datetime) -> Status:
    if key["is_revoked"]:
        return "revoked"
    return "active" if now < key["expires_at"] else "expired"


def is_due_for_renewal(key: ApiKey, now: datetime) -> bool:
    # ``expires_at`` is the midnight after the key's last day.
    return key["expires_at"] - timedelta(days=1) - now <= RENEWAL


def find_void_cause(key: ApiKey, creator: Volunteer, organisation: Organisation) -> Cause | None:
    """Return why the key must be revoked, or None if it may stay.

    The cause is "organisation" if that is closed. It is "creator" if the creator no longer
    administers it, or was suspended or left since creating the key, even if reinstated later.
    """
    if organisation["status"] != "active":
        return "organisation"
    since = key["created_at"]
    # "taken" means revoked. After such a loss, only a role from before the key counts, so that
    # granting the role again does not save the key.
    has_lost_a_role = any(
        step["step"] == "taken" and step["role"] == "administrator" and step["at"] > since
        for step in roles.history(creator)
    )
    # Compare ids: after an organisation moves, the paths in grants are updated with a delay.
    is_administrator = any(
        grant["role"] == "administrator"
        and f"/{grant['organisation_id']}/" in organisation["path"]
        and (grant["at"] <= since or not has_lost_a_role)
        for grant in creator["grants"]
    )
    # ``standings`` is the history of status changes: suspended, left and returned.
    is_active = creator["status"] == "active" and all(
        step["at"] <= since for step in creator["standings"]
    )
    return None if is_administrator and is_active else "creator"
