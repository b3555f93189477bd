"""Rules for inviting volunteers to a shift, and for ranking the people to suggest."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta, tzinfo
from typing import TypedDict

from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.eligibility import Requirements
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.staffing.busy_days.domain import iter_day_parts
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.refusal import Conflict, NotFound

INVITATIONS_PER_WEEK = 5  # per volunteer, from all organisers
WEEK = timedelta(days=7)
MAX_NOTE_LENGTH = 200
# The sum only orders the suggestions, the highest first, and excludes nobody. A person gets either
# "similar_activity" or "recently_active", never both.
_WEIGHTS = {"available": 4, "similar_activity": 3, "recently_active": 2, "same_organisation": 1}


class Invitation(TypedDict):
    """A document of the ``invitations`` collection. Acceptance is read from the sign-up."""

    _id: str  # id_from(shift_id, volunteer_id)
    volunteer_id: str
    activity_id: str
    shift_id: str
    role_id: str
    note: str
    invited_by: str
    invited_at: datetime
    command_id: str
    declined: bool


class NoSuchInvitation(NotFound):
    """Raised when an invitation does not exist or belongs to someone else."""

    zh = "未找到该邀请。"
    en = "Invitation not found."


class NoFreePlaces(Conflict):
    zh = "该岗位名额已满，不能再发邀请。"
    en = "This role is full, so no more invitations can be sent."


@dataclass(frozen=True, slots=True)
class Screening:
    """The checks that a person must pass to be suggested for a shift or invited to it."""

    requirements: Requirements
    sessions: list[Shift]  # the shift, and for a course the other lessons that come with it
    slots: set[str]  # the weekly slots of the shift
    sign_up_statuses: Mapping[str, str]  # by volunteer id, for this shift
    invited_ids: set[str]
    on_leave_ids: set[str]
    now: datetime

    def obstacle(self, person: VolunteerReplica) -> str | None:
        """Return the first reason not to invite the person, or None.

        Each reason needs a label in ``_OBSTACLES`` of invitations/pages.py.
        """
        if status := self.sign_up_statuses.get(person["_id"]):
            return "signed_up" if status in rules.ACTIVE_STATUSES else "sign_up_ended"
        availability = person.get("availability")
        # Somebody who has stated no availability counts as always available.
        is_other_time = bool(availability and not self.slots <= set(availability))
        checks = {
            "not_active": person["status"] != "active",
            # She is known only by name, and no coordinator has put her on the office's list.
            "no_account": not (person.get("identified", True) or person.get("listed")),
            "already_invited": person["_id"] in self.invited_ids,
            "opted_out": not person.get("accepts_invitations", True),
            "unavailable": is_other_time or person["_id"] in self.on_leave_ids,
            "limit_reached": self._count_recent_invitations(person) >= INVITATIONS_PER_WEEK,
        }
        failed = next((reason for reason, applies in checks.items() if applies), None)
        return failed or self._sign_up_obstacle(person)

    def _count_recent_invitations(self, person: VolunteerReplica) -> int:
        return sum(at > self.now - WEEK for at in person.get("invited_at", ()))

    def _sign_up_obstacle(self, person: VolunteerReplica) -> str | None:
        """Return why a sign-up would be refused, by checking an unsaved one for each session."""
        for shift in self.sessions:
            row = SignUp(_id="", shift_id=shift["shift_id"], start=shift["start"], end=shift["end"])
            if unmet := self.requirements.unmet(person, row):
                return unmet[0]
            if rules.find_clash(person["busy"], row):
                return "busy"
        return None


def weekly_slots(shift: Shift, zone: tzinfo) -> set[str]:
    """Return the weekly slots that a shift overlaps, such as sat_morning."""
    weekdays = list(WEEKDAYS)
    parts = iter_day_parts(shift["start"], shift["end"], zone)
    return {f"{weekdays[day.weekday()]}_{part}" for day, part in parts}


def suggestion_reasons(
    person: VolunteerReplica, activity: Activity, recent_kinds: set[str]
) -> list[str]:
    """Explain why a person who passed the screening suits the shift.

    The screening has checked qualifications, teams, availability and clashes, so those reasons
    apply wherever there was something to check. ``recent_kinds`` are the kinds of activity that she
    attended in the past year.
    """
    reasons = {
        "qualified": activity["qualifications"],
        "team_member": activity["team_ids"],
        "available": person.get("availability"),
        "similar_activity": activity["kind"] in recent_kinds,
        "recently_active": recent_kinds and activity["kind"] not in recent_kinds,
        "same_organisation": person["organisation_path"].startswith(activity["organisation_path"]),
        "no_clash": True,
    }
    return [reason for reason, applies in reasons.items() if applies]


def suitability(reasons: list[str]) -> int:
    """Score a suggestion. Requirements add nothing, because everyone suggested meets them."""
    return sum(_WEIGHTS.get(reason, 0) for reason in reasons)
