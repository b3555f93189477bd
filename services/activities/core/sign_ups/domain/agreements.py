"""An activity's service agreement (Regulations, article 14), and who has accepted which version.

An acceptance covers one person, activity and version, so it holds for all the activity's shifts.
It stays with the profile that it was given for, and counts for the profile that this is merged
into. It counts only while its signer could give it: see ``Consents.is_valid``.

For example, a guardian accepts for a girl of 17. If the girl turns 18 before the activity is over,
that acceptance *lapses*, and she is *pending* until she accepts herself. A *paper* is an acceptance
that an organiser recorded from a signed sheet.

``activity["agreements"]`` lists the texts from version 1 on. Removing the agreement appends "", so
version numbers are never reused.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime, tzinfo
from typing import Literal, NamedTuple, NotRequired, TypedDict

from services.activities.core.programme.domain.records import ActivityBase
from services.activities.core.replicas.domain import VolunteerReplica
from shared.refusal import Conflict, Invalid
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE

MAX_LENGTH = 5000
MAX_VERSIONS = 50
PENDING = "agreement_pending"
"""The roster flag of someone who has not accepted the current version."""
# The sign-up statuses to which the agreement applies.
BOUND_STATUSES = ("applied", "accepted", "waitlisted", "no_show")
Method = Literal["self", "guardian", "paper"]


class AgreementNotAccepted(Invalid):
    zh = "请先阅读并同意本活动的志愿服务协议。"
    en = "Read and accept this activity's service agreement first."


class AgreementChanged(Conflict):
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
    signed_by: NotRequired[Method]  # a paper's "self" or "guardian", if the age left no doubt
    is_lapsed: NotRequired[bool]  # it did not count when it was last checked
    is_disowned: NotRequired[bool]  # given under a claim to the signer's record that was undone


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
    """Return whether she may be under 18, which includes an age that is not known well enough."""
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
    method: Method
    if on_paper:
        method = "paper"
    elif by == volunteer_id:
        method = "self"
    else:
        method = "guardian"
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


def with_paper_signer(paper: Acceptance, person: VolunteerReplica, zone: tzinfo) -> Acceptance:
    """Note whose signature the organiser was asked for, unless the age is unclear."""
    age = age_of(person, paper["at"].astimezone(zone).date())
    if age.is_under(ADULT_AGE):
        return {**paper, "signed_by": "guardian"}
    return paper if age.may_be_under(ADULT_AGE) else {**paper, "signed_by": "self"}


class Consents:
    """Some people's acceptances, with the profiles and activities that decide which count."""

    def __init__(
        self,
        acceptances: Iterable[Acceptance],
        people: Mapping[str, VolunteerReplica],
        activities: Mapping[str, ActivityBase],
        now: datetime,
        zone: tzinfo,
    ) -> None:
        self.people = people
        self._activities = activities
        self._now = now
        self._zone = zone
        self.acceptances = [row for row in acceptances if row["volunteer_id"] in people]
        # The guardians' ids by child, both after merges. A child who never had a link is absent,
        # whereas one whose links were all removed has an empty set.
        self._guardians: dict[str, set[str]] = {}
        for key, person in people.items():
            if "guardian_ids" in person:
                linked = self._guardians.setdefault(self.holder_id(key), set())
                linked.update(map(self.holder_id, person["guardian_ids"]))
        self._accepted = {
            (row["activity_id"], self.holder_id(row["volunteer_id"]), row["version"])
            for row in self.acceptances
            if self.is_valid(row)
        }

    def holder_id(self, volunteer_id: str) -> str:
        """Return the profile that this one is merged into, or else itself."""
        kept_id = self.people.get(volunteer_id, {}).get("merged_into")
        return kept_id if kept_id and kept_id in self.people else volunteer_id

    def is_pending(self, activity_id: str, volunteer_id: str) -> bool:
        """Return whether the activity has an agreement that no valid acceptance covers."""
        agreement = get_agreement(self._activities.get(activity_id, {}))
        return agreement is not None and (
            (activity_id, self.holder_id(volunteer_id), agreement.version) not in self._accepted
        )

    def carry_over(self, day: ActivityBase, volunteer_id: str) -> Acceptance | None:
        """Return an acceptance for this day of a duty, copied from a day with the same text.

        Each day of a standing duty is its own activity, and would otherwise need accepting again.
        A paper covers only the days of the same person in charge, who can also remove it.
        """
        agreement = get_agreement(day)
        if agreement is None or not self.is_pending(day["_id"], volunteer_id):
            return None
        version, text = agreement
        for row in self.acceptances:
            source = self._activities[row["activity_id"]]
            if (
                self.holder_id(row["volunteer_id"]) == self.holder_id(volunteer_id)
                and source.get("duty_id") == day["duty_id"]
                and source["agreements"][row["version"] - 1] == text
                and (
                    row["method"] != "paper"
                    or source["person_in_charge_id"] == day["person_in_charge_id"]
                )
                and not row.get("is_lapsed")
            ):
                copy: Acceptance = {
                    **row,
                    "_id": f"{day['_id']}-{row['volunteer_id']}-{version}-{row['method']}",
                    "activity_id": day["_id"],
                    "activity_title": day["title"],
                    "version": version,
                    "text": text,
                }
                if self.is_valid(copy):
                    return copy
        return None

    def is_valid(self, row: Acceptance) -> bool:
        """Return whether the signer could give the acceptance, by today's birth dates and links.

        A guardian's lasts while the volunteer is under 18 and the guardian is linked. Neither a
        birthday nor an unlinking affects an activity that was over by then.
        """
        person = self.people[self.holder_id(row["volunteer_id"])]
        signer = row.get("signed_by", row["method"])
        # Somebody else gave this acceptance, while wrongly holding the signer's account.
        if row.get("is_disowned"):
            return False
        # The person is erased, or it is not known who signed the paper: the last verdict stands.
        if person.get("closed") == "erased" or signer == "paper":
            return not row.get("is_lapsed")
        if signer == "self":
            return not needs_guardian_consent(person, row["at"], self._zone)
        until = min(self._activities[row["activity_id"]]["ends_at"] or self._now, self._now)
        if not needs_guardian_consent(person, until, self._zone):
            return False
        if row["guardian_id"] is None:  # a guardian signed on paper, so there is no link to check
            return True
        is_settled = until < self._now and not row.get("is_lapsed")
        return is_settled or self._is_guardian(row["guardian_id"], person["_id"], row["at"])

    def _is_guardian(self, guardian_id: str, child_id: str, at: datetime) -> bool:
        guardian = self.people.get(self.holder_id(guardian_id))
        if guardian is None or not can_sign(guardian, at, self._zone):
            return False
        # An access token can show the child's first link before its event arrives.
        return child_id not in self._guardians or guardian["_id"] in self._guardians[child_id]


def can_sign(person: VolunteerReplica, at: datetime, zone: tzinfo) -> bool:
    return person["status"] != "left" and not needs_guardian_consent(person, at, zone)
