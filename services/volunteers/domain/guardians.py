"""Rules for linking a child to a guardian's account, which may then sign the child up.

Anyone can register with any name and phone number, so only a coordinator creates a link.
"""

from datetime import date

from services.volunteers.domain.records import Volunteer
from shared.dates import ADULT_AGE, age_on
from shared.refusal import Conflict, Forbidden

MAX_CHILDREN = 8  # their ids must fit the guardian's access token


class OwnGuardianLink(Forbidden):
    zh = "不能确认自己的监护关系，请由另一位管理员办理。"
    en = "You cannot confirm your own guardian link. Ask another coordinator."


class NotAChild(Conflict):
    zh = "只能为未满18周岁、状态正常的志愿者关联监护人。"
    en = "A guardian can only be linked to an active volunteer under 18."


class GuardianIneligible(Conflict):
    zh = "监护人须年满18周岁，且账号状态正常。"
    en = "A guardian must be 18 or over and have an active account."


class TooManyChildren(Conflict):
    zh = "一位监护人最多关联{limit}个孩子，请先解除不再需要的关联。"
    en = "A guardian can be linked to at most {limit} children. Remove a link first."


def is_minor(person: Volunteer, today: date) -> bool:
    return age_on(date.fromisoformat(person["birth_date"]), today) < ADULT_AGE


def check_link(child: Volunteer, guardian: Volunteer, linked_children: int, today: date) -> None:
    """Raise NotAChild, GuardianIneligible or TooManyChildren."""
    if child["status"] != "active" or not is_minor(child, today):
        raise NotAChild()
    if guardian["status"] != "active" or is_minor(guardian, today):
        raise GuardianIneligible()
    if linked_children >= MAX_CHILDREN:
        raise TooManyChildren(limit=MAX_CHILDREN)
