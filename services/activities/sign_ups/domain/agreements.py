"""An activity's service agreement (Regulations, article 14), and who has accepted which version.

An acceptance covers one person, activity and version, so it holds for all the activity's shifts.
It stays with the profile that it was given for, and counts for the profile that this is merged
into.
"""

from collections.abc import Iterable
from datetime import datetime, tzinfo
from typing import Literal, NamedTuple, TypedDict

from services.activities.programme.domain.records import ActivityBase
from services.activities.replicas.domain import VolunteerReplica
from shared.refusal import Conflict, Invalid
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE

MAX_LENGTH = 5000
MAX_VERSIONS = 50
PENDING = "agreement_pending"
"""The roster flag of someone who has not accepted the current version."""
BOUND_STATUSES = ("applied", "accepted", "waitlisted", "no_show")
Method = Literal["self", "guardian", "paper"]


class AgreementNotAccepted(Invalid):
    zh = "请先阅读并同意本活动的志愿服务协议。"
    en = "Read and accept this activity's service agreement first."


class AgreementChanged(Conflict):
    """Raised when the accepted version is not the current one."""

    zh = "志愿服务协议已修改或撤下，请重新核对。"
    en = "The service agreement has been changed or removed. Check it again."


class GuardianMustAccept(Conflict):
    zh = "未满18周岁的志愿者须由监护人同意协议。"
    en = "A guardian must accept the agreement for a volunteer under 18."


class NotSignedUp(Conflict):
    zh = "只能为已报名本活动的人确认协议。"
    en = "The agreement can only be accepted for people who are signed up for this activity."


class TooManyVersions(Conflict):
    zh = "一个活动的协议最多有{limit}个版本。"
    en = "An activity's agreement can have at most {limit} versions."


class Agreement(NamedTuple):
    version: int
    text: str


class Acceptance(TypedDict):
    """A document of the ``agreement_acceptances`` collection."""

    _id: str
    activity_id: str
    activity_title: str
    volunteer_id: str
    version: int
    text: str  # for the volunteer's data download
    method: Method
    guardian_id: str | None
    recorded_by: str | None  # the organiser who has the signed paper
    at: datetime


def list_versions(activity: ActivityBase) -> list[Agreement]:
    texts = enumerate(activity.get("agreements", ()), 1)
    return [Agreement(version, text) for version, text in texts if text]


def get_agreement(activity: ActivityBase) -> Agreement | None:
    """Return the current version, or None if there is none or it was removed."""
    texts = activity.get("agreements")
    return Agreement(len(texts), texts[-1]) if texts and texts[-1] else None


def get_text(activity: ActivityBase) -> str:
    agreement = get_agreement(activity)
    return agreement.text if agreement else ""


def require_current(activity: ActivityBase, version: int | None) -> Agreement:
    """Return the current agreement. Raises AgreementNotAccepted, AgreementChanged."""
    agreement = get_agreement(activity)
    if version is None:
        raise AgreementNotAccepted(field="agreement_version")
    if agreement is None or agreement.version != version:
        raise AgreementChanged()
    return agreement


def needs_guardian_consent(person: VolunteerReplica, now: datetime, zone: tzinfo) -> bool:
    return age_of(person, now.astimezone(zone).date()).may_be_under(ADULT_AGE)


def build_acceptance(
    activity: ActivityBase,
    agreement: Agreement,
    volunteer_id: str,
    by: str,
    now: datetime,
    *,
    on_paper: bool = False,
) -> Acceptance:
    """Build an acceptance. ``by`` is the volunteer, a guardian or, for a paper, an organiser."""
    method: Method = "paper" if on_paper else "self" if by == volunteer_id else "guardian"
    return {
        "_id": f"{activity['_id']}-{volunteer_id}-{agreement.version}-{method}",
        "activity_id": activity["_id"],
        "activity_title": activity["title"],
        "volunteer_id": volunteer_id,
        "version": agreement.version,
        "text": agreement.text,
        "method": method,
        "guardian_id": by if method == "guardian" else None,
        "recorded_by": by if on_paper else None,
        "at": now,
    }


def holders_by_profile(people: Iterable[VolunteerReplica]) -> dict[str, str]:
    """Map these people's ids, and those of the profiles merged into them, to their own."""
    return {
        key: person["_id"]
        for person in people
        for key in (person["_id"], *person.get("merged_ids", ()))
    }
