"""Say in one line which figures an activity on a form will add to."""

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from enum import StrEnum

from shared.contracts.activity_fields import CLASS, SUPPORT_VISIT
from shared.pages import t
from shared.parsing.activity_titles import is_attended
from shared.parsing.numbers import YUAN, head_count_in, number_in


class FormKind(StrEnum):
    """The forms that show the line. Only a held activity's form has its numbers."""

    HELD = "held"
    PUBLISH = "publish"
    START_NOW = "now"
    DUTY = "duty"


def describe_count(
    form_kind: FormKind,
    value: Callable[[str], str],
    *,
    shifts: int = 1,
    learners: int = 0,
    has_learner_role: bool = False,
) -> str:
    """Describe the figures. ``value`` reads the form, whose list names ``learners`` people."""
    if form_kind is FormKind.DUTY:
        return t("值班天数（有人到岗的才算）", "duty days, once somebody has attended")
    nature = value("nature")
    if not nature:
        return t("请先选择这是什么活动", "choose what kind of activity it is")
    guests = int(head_count_in(value("guests")) or 0)
    if nature == CLASS:
        if form_kind is FormKind.HELD:
            parts = _describe_held_class(_count_days(value), guests, learners)
        else:
            parts = _describe_coming_class(has_learner_role or form_kind is FormKind.START_NOW)
    else:
        yuan = number_in(value("fen"), YUAN)
        parts = _describe_activity(value("title"), nature, max(shifts, 1), guests, yuan)
    return t("，", ", ").join(parts)


def _count_days(value: Callable[[str], str]) -> int:
    try:
        return (date.fromisoformat(value("last_day")) - date.fromisoformat(value("day"))).days + 1
    except ValueError:
        return 1


def _describe_held_class(days: int, guests: int, learners: int) -> list[str]:
    parts = [t("培训1期", "1 class")]
    if days > 1:
        parts = [t(f"培训1期（{days}天）", f"1 class of {days} days")]
    if total := guests + learners:
        parts.append(t(f"参训{total}人次", f"learners: {total}"))
    if learners:
        parts.append(t("名单上的人是学员，不计时长", "the list names learners, who get no hours"))
    return parts


def _describe_coming_class(has_learner_role: bool) -> list[str]:
    people = t("报名的人是志愿者，计时长", "those who sign up are volunteers, and get hours")
    if has_learner_role:
        people = t("参加的人是学员，不计时长", "those who join are learners, and get no hours")
    return [t("培训1期", "1 class"), people]


def _describe_activity(
    title: str, nature: str, shifts: int, guests: int, yuan: Decimal | None
) -> list[str]:
    parts = [t(f"活动{shifts}场", "1 activity" if shifts == 1 else f"{shifts} activities")]
    if nature == SUPPORT_VISIT:
        visited = t(f"慰问{guests}人次", f"people visited: {guests}")
        parts.append(visited if guests else t("并入慰问合计", "in the total of visits"))
        if yuan:
            parts.append(t(f"慰问金{yuan:f}元", f"¥{yuan:f} given"))
    elif guests and is_attended(title, nature):
        parts.append(t(f"{guests}人次参加", f"people who attended: {guests}"))
    elif guests:
        parts.append(t(f"服务群众{guests}人次", f"people reached: {guests}"))
    return parts
