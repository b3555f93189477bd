"""Rules for a guardian who signs up with their children.

A family is the sign-ups of one shift that share a ``guardian_id``, the guardian's own included.
They are accepted, waitlisted, promoted, moved and ended together. A child who joins a guardian
later gets the ``guardian_id`` alone: the child depends on the guardian, but not the reverse.
"""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from services.activities.core.programme.domain.records import Role
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain.originals import origin_ids
from services.activities.core.sign_ups.domain.questions import get_responses
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from shared.refusal import Conflict, Invalid, Refusal
from shared.time.births import age_of

MAX_CHILDREN = 5
MAX_NEW_CHILDREN = 4  # per guardian, until the office records their birth dates
ACCOMPANIED = "accompanied"
"""The roster flag of a child who is too young to come alone."""

GUARDIAN_STATUSES = {
    "accepted": ("accepted", "no_show"),
    "waitlisted": ("accepted", "waitlisted", "applied"),
    "applied": ("accepted", "waitlisted", "applied"),
}
"""The statuses that a guardian may have, by the status of a child who needs one."""


class NewChild(NamedTuple):
    """A child as named on the sign-up form."""

    name: str
    age: int


class ChildNameUnclear(Invalid):
    zh = "请只填写一个孩子的姓名，不要加年龄、电话或备注。"
    en = "Enter one child's name, without an age, a phone number or a remark."


class ChildNamedTwice(Invalid):
    zh = "“{name}”填写了两次。"
    en = "You have entered “{name}” twice."


class ChildAgeDiffers(Conflict):
    zh = "您已登记过{name}，登记的年龄是{age}周岁。如有误，请联系妇联干部更正。"
    en = "{name} is already linked to you, aged {age}. If that is wrong, ask a coordinator."


class GuardianNotAdult(Conflict):
    zh = "年满18周岁才能带孩子报名。如您已成年，请联系妇联干部补填出生日期。"
    en = "Only an adult can bring a child. If you are one, ask a coordinator to record your age."


class TooManyNewChildren(Conflict):
    zh = "您最多可自行登记{limit}个孩子，账号下最多共{total}个。如需再登记，请联系妇联干部。"
    en = (
        "You can add at most {limit} children yourself, and have {total} linked to your account "
        "in all. To add another, ask a coordinator."
    )


class TooManyChildrenOnShift(Invalid):
    zh = "一次最多带{limit}个孩子。"
    en = "You can bring at most {limit} children to a shift."


class NotYourChild(Invalid):
    zh = "只能为未满18周岁、且已由妇联干部关联到您账号的孩子报名。"
    en = "You can only sign up children under 18 whom a coordinator has linked to your account."


class FamilyTooLarge(Conflict):
    zh = "岗位“{role}”的名额（{places}个）少于家庭人数（{size}人）。"
    en = "“{role}” has fewer places in total ({places}) than your family needs ({size})."


class CourseIsIndividual(Conflict):
    zh = "培训课程须由学员本人单独报名，不能带孩子报名，也不能一次报多期。"
    en = "Each learner signs up for a course alone, without children, and for one course at a time."


class MemberRefused(Conflict):
    zh = "{name}不能参加，因此全家均未通过：{zh}"
    en = "{name} cannot take part, so nobody in the family has a place: {en}"

    @classmethod
    def because(cls, name: str, cause: Refusal) -> "MemberRefused":
        return cls(name=name, zh=cause.text("zh"), en=cause.text("en"))


class GuardianNotSignedUp(Conflict):
    zh = "{name}须由监护人陪同，但监护人没有该场次的名额。请先安排监护人，或由监护人带孩子报名。"
    en = (
        "{name} must come with a guardian, and no guardian has a place on this shift. "
        "Accept the guardian first, or ask them to sign up with the child."
    )


def find_own_child(
    child: NewChild, linked: Sequence[VolunteerReplica], today: date
) -> VolunteerReplica | None:
    """Return the guardian's child of this name, if she has one. Raises ChildAgeDiffers."""
    namesakes = [row for row in linked if row["name"].casefold() == child.name.casefold()]
    for row in namesakes:
        age = age_of(row, today)
        if age.youngest <= child.age <= age.oldest:
            return row
    if namesakes:
        raise ChildAgeDiffers(name=child.name, age=age_of(namesakes[0], today).label)
    return None


def is_guardian(row: SignUp) -> bool:
    """Return whether this is the sign-up of the guardian of a family."""
    return row.get("guardian_id") == row["volunteer_id"]


def needs_guardian(row: SignUp) -> bool:
    return ACCOMPANIED in row["marks"] and not is_guardian(row)


def guardian_fields(row: SignUp) -> SignUpChanges:
    """Return the fields that name a sign-up's guardian, if it has one."""
    if not row.get("guardian_id"):
        return {}
    return {"guardian_id": row["guardian_id"], "guardian_origin": row.get("guardian_origin")}


def answers_for(guardian: SignUp, child: SignUp) -> bool:
    """Return whether an edit of the guardian's responses also applies to the child's sign-up.

    It never replaces what the child or another guardian answered separately.
    """
    author = child.get("answered_by") or child["signed_up_by"]
    if author in (guardian["volunteer_id"], child.get("guardian_origin"), *origin_ids(guardian)):
        return True
    if author == child["volunteer_id"]:
        return False
    # A child whom an organiser added or moved may have no recorded author.
    responses = get_responses(child)
    is_shared = not any(responses.values()) or responses == get_responses(guardian)
    return is_shared and not child.get("answered_by")


def check_not_course(role: Role) -> None:
    """Raise CourseIsIndividual if the role is credited as training."""
    if get_credit_type(role) == TRAINING:
        raise CourseIsIndividual()


def check_role_fits(role: Role, size: int) -> None:
    """Refuse a family that could never be promoted. Raises FamilyTooLarge, CourseIsIndividual."""
    check_not_course(role)
    if size > role["places"]:
        raise FamilyTooLarge(role=role["name"], places=role["places"], size=size)
