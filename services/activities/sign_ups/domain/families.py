"""Rules for a guardian who signs up with their children.

A family is the sign-ups of one shift that share a ``guardian_id``, the guardian's own included.
They are accepted, waitlisted, promoted, moved and ended together.
"""

from services.activities.programme.domain.records import Role
from services.activities.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.sign_ups.domain.records import SignUp
from shared.refusal import Conflict, Invalid, Refusal

MAX_CHILDREN = 5


class NotYourChild(Invalid):
    zh = "只能为未满18周岁、且已由管理员关联到您账号的孩子报名。"
    en = "You can only sign up children under 18 whom a coordinator has linked to your account."


class FamilyTooLarge(Conflict):
    zh = "岗位“{role}”的名额（{places}个）少于家庭人数（{size}人）。"
    en = "“{role}” has fewer places in total ({places}) than your family needs ({size})."


class CourseIsIndividual(Conflict):
    zh = "课程须由学员逐人、逐期报名。"
    en = "Learners sign up individually, for one course at a time."


class MemberRefused(Conflict):
    """Raised when one member cannot take part, and so nobody in the family can."""

    zh = "{name}不能参加，因此全家均未录取：{zh}"
    en = "{name} cannot take part, so nobody in the family has a place: {en}"

    @classmethod
    def because(cls, name: str, cause: Refusal) -> "MemberRefused":
        return cls(name=name, zh=cause.text("zh"), en=cause.text("en"))


class GuardianNotSignedUp(Conflict):
    zh = "监护人的报名已变更，不能单独录取孩子。请监护人重新报名，或使用“登记人员”。"
    en = "The guardian's sign-up has changed. Ask the family to sign up again, or use Add people."


def is_guardian(row: SignUp) -> bool:
    """Return whether this is the guardian's sign-up, also after their record was merged."""
    return row.get("guardian_id") in (row["volunteer_id"], row.get("merged_from", ""))


def check_not_course(role: Role) -> None:
    """Raises CourseIsIndividual."""
    if get_credit_type(role) == TRAINING:
        raise CourseIsIndividual()


def check_role_fits(role: Role, size: int) -> None:
    """Refuse a family that could never be promoted. Raises FamilyTooLarge, CourseIsIndividual."""
    check_not_course(role)
    if size > role["places"]:
        raise FamilyTooLarge(role=role["name"], places=role["places"], size=size)
