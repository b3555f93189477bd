"""The sign-up buttons of an activity's page."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from services.activities.core.programme.domain.records import RoleView
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.sign_ups.views import ActivityDetails, ShiftDetails
from shared.pages.words import t, when


class Offer(NamedTuple):
    """A button that posts ``role_id`` to ``url``, or with ``is_link`` opens the form there."""

    label: str
    url: str
    role_id: str
    subject: str  # tells screen readers the role and time
    is_link: bool
    family_url: str  # the form for bringing children, if the button does not lead to it


@dataclass(frozen=True, slots=True)
class Offers:
    """The buttons for one caller.

    ``lesson_counts`` maps a learner's role id to the number of lessons that its button signs up
    for. In a course of six, the first upcoming lesson has 6 and the others have 0, so they get no
    button. A role that is not listed signs up for its own shift only.

    ``refusals`` maps a shift id to the reason why the caller cannot take it. ``can_name_children``
    means that she may add a new child on the form.
    """

    activity: ActivityDetails
    now: datetime
    has_questions: bool
    has_agreement: bool
    has_children: bool
    can_name_children: bool
    lesson_counts: Mapping[str, int]
    refusals: Mapping[str, str]

    @property
    def has_form(self) -> bool:
        return self.has_questions or self.has_agreement

    def list_all(self) -> list[Offer]:
        shifts = self.activity["shifts"]
        offers = (self.get(shift, role) for shift in shifts for role in shift["roles"])
        return [offer for offer in offers if offer]

    def get(self, shift: ShiftDetails, role: RoleView) -> Offer | None:
        lessons = self.lesson_counts.get(role["role_id"], 1)
        if not lessons or not self._is_open(shift):
            return None
        form_url = f"/activities/shifts/{shift['shift_id']}/form?role_id={role['role_id']}"
        post_url = f"/activities/{self.activity['activity_id']}/shifts/{shift['shift_id']}/sign-up"
        is_for_families = self.has_children and get_credit_type(role) != TRAINING
        return Offer(
            label=self._label(role, lessons),
            url=form_url if self.has_form else post_url,
            role_id=role["role_id"],
            subject=f"{role['name']} {when(shift['start'])}",
            is_link=self.has_form,
            family_url=form_url if is_for_families and not self.has_form else "",
        )

    def get_child_url(self, shift: ShiftDetails) -> str:
        """Return the form for naming a first child, or "" if the caller cannot use it."""
        if self.has_children or not (self.can_name_children and self._is_open(shift)):
            return ""
        # A guardian and a child need two places in one role, and families cannot join a course.
        fits = any(get_credit_type(row) != TRAINING and row["places"] > 1 for row in shift["roles"])
        return f"/activities/shifts/{shift['shift_id']}/form?child=1" if fits else ""

    def _is_open(self, shift: ShiftDetails) -> bool:
        opens_at = self.activity["opens_at"]
        closes_at = self.activity["closes_at"]
        return (
            self.activity["status"] == "published"
            and (opens_at is None or opens_at <= self.now)
            and (closes_at is None or self.now < closes_at)
            and shift["cancelled"] is None
            and not shift["begun"]
            # ``mine`` is the caller's own sign-up, and ``again`` whether she may make a new one.
            and (shift["mine"] is None or shift["mine"]["again"])
            and shift["shift_id"] not in self.refusals
        )

    def _label(self, role: RoleView, lessons: int) -> str:
        if lessons > 1:
            return t(f"报名全部 {lessons} 节课", f"Sign up for all {lessons} lessons")
        if self.has_questions:
            return t("填写报名表", "Fill in the sign-up form")
        if self.has_agreement:
            return t("阅读协议并报名", "Read and sign up")
        if self.activity["mode"] == "organiser_chooses":
            return t("申请", "Apply")
        return t("我要报名", "Sign up") if role["free"] else t("排队候补", "Join the waitlist")
