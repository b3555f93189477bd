"""An activity's nature: service, a talk, a class, a support visit (慰问), a meeting or culture.

Staff state it, and figures follow it. An activity with lessons is always a class. A day of a duty
is counted as such, and so is always service.
"""

from collections.abc import Callable, Sequence

from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.records import Activity, Role, Shift
from services.activities.core.programme.domain.role_credits import (
    NOTHING,
    TRAINING,
    get_credit_type,
)
from shared.contracts.activity_fields import CLASS, SERVICE_WORK
from shared.parsing.activity_titles import suggest_nature
from shared.refusal import Invalid

LEARNER_ROLE = "学员"


class HasLearnerRole(Invalid):
    zh = "有学员岗位（计入类型为“培训”）的活动只能记为培训班。"
    en = "An activity with a role that counts as training can only be a class."


class HasTrainees(Invalid):
    zh = "“{title}”的学员已有培训记录，只能记为培训班。如果不是培训，请作废后重新补录。"
    en = (
        "“{title}” has given its trainees a training record, so it can only be a class. If it was "
        "none, void it and log it again."
    )


class DutyIsService(Invalid):
    zh = "值班按值班天数统计，不能改为其他类型。"
    en = "A duty counts in duty days, and cannot count as anything else."


def decide_nature(activity: Activity, stated: str | None) -> str:
    """Return the nature to store. If none was ``stated``, the title and category suggest it.

    Raises HasLearnerRole, DutyIsService.
    """
    if lessons(activity):
        if stated not in (None, CLASS):
            raise HasLearnerRole(field="nature")
        return CLASS
    if "duty_id" in activity:
        if stated not in (None, SERVICE_WORK):
            raise DutyIsService(field="nature")
        return SERVICE_WORK
    return stated or suggest_nature(activity["title"], activity["kind"]) or SERVICE_WORK


def fit_roles(shifts: Sequence[Shift], nature: str, new_id: Callable[[], str]) -> list[Shift]:
    """Return the shifts of a logged activity with a role for learners only if it is a class."""
    fitted: list[Shift] = []
    for shift in shifts:
        roles = [role for role in shift["roles"] if get_credit_type(role) != TRAINING]
        if nature == CLASS:
            learners: Role = {
                "role_id": new_id(),
                "name": LEARNER_ROLE,
                "places": 0,
                "gives": TRAINING,
            }
            has_role = len(roles) < len(shift["roles"]) or any(
                role["name"] == LEARNER_ROLE for role in roles
            )
            roles = shift["roles"] if has_role else [*roles, learners]
        elif not roles:  # a shift needs a role, and those who came have earned no hours
            roles = [{**role, "gives": NOTHING} for role in shift["roles"]]
        fitted.append({**shift, "roles": roles})
    return fitted
