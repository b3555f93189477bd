"""The worked example beside the rules, for those in force or for a proposed change."""

from collections.abc import Mapping
from datetime import date
from typing import Any, NamedTuple

from services.hours.context import Context
from services.hours.core.rules.domain.book import Row
from services.hours.core.rules.domain.example import (
    CHECK_IN,
    CHECK_OUT,
    SHIFT_END,
    SHIFT_START,
    work_example,
)
from services.hours.core.rules.domain.values import NEAREST, Rules
from shared.language.english import agree
from shared.pages import t
from shared.pages.words import minutes


class ExampleStep(NamedTuple):
    label: str
    amount: str


class Example(NamedTuple):
    """The example's card. ``comparison`` gives today's result if the rules are other ones."""

    story: str
    steps: list[ExampleStep]
    credited: str
    comparison: str
    notice: str


def load_example(
    organisation_id: str, day: date, changes: Mapping[str, Any], context: Context
) -> Example:
    """Work the example by the organisation's rules on ``day``, with valid ``changes`` made."""
    path = context.store.replicas.known_organisation(organisation_id)["path"]
    book = context.store.rules.book()
    current = work_example(book.rules_for(path, context.today)).credited
    if changes:
        book = book.with_row(Row("", organisation_id, day.isoformat(), changes, context.clock()))
    rules = book.rules_for(path, day)
    credited = work_example(rules).credited
    comparison = t("按现行规则计入{}。", "The current rules credit {}.").format(minutes(current))
    return Example(
        t(
            f"一位志愿者{_clock(CHECK_IN)}签到，{_clock(CHECK_OUT)}签退。",
            f"A volunteer checks in at {_clock(CHECK_IN)} and out at {_clock(CHECK_OUT)}.",
        ),
        _describe_steps(rules),
        minutes(credited),
        comparison if credited != current else "",
        _describe_notice(rules.notice_days),
    )


def _describe_steps(rules: Rules) -> list[ExampleStep]:
    worked = work_example(rules)
    shift = f"{_clock(SHIFT_START)}–{_clock(SHIFT_END)}"
    early = minutes(SHIFT_START - CHECK_IN)
    late = minutes(CHECK_OUT - SHIFT_END)
    limit = minutes(rules.day_limit)
    rounding = t("不足{}的部分舍去", "Rounded down to {}")
    if rules.rounding == NEAREST:
        rounding = t("按{}四舍五入", "Rounded to the nearest {}")
    steps = [
        ExampleStep(t(f"场次 {shift}", f"Shift {shift}"), minutes(worked.shift)),
        ExampleStep(t(f"提前{early}签到", f"Arrives {early} early"), _signed(worked.early)),
        ExampleStep(t(f"延后{late}签退", f"Leaves {late} late"), _signed(worked.late)),
    ]
    adjustments = (
        (t("扣除休息", "Break"), worked.rest),
        (rounding.format(minutes(rules.step)), worked.rounding),
        (t("路途时间", "Travel time"), worked.travel),
        (t(f"超出每日{limit}，待上级批准", f"Over {limit} a day; needs approval"), worked.held),
    )
    return steps + [ExampleStep(label, _signed(change)) for label, change in adjustments if change]


def _describe_notice(days: int) -> str:
    if not days:
        return t("无需公示，时长直接确认。", "The hours are final without public notice.")
    english = f"The hours are final after {days} working day[s] of public notice."
    return t(f"公示{days}个工作日，无人提出异议即确认。", agree(english, days))


def _signed(change: int) -> str:
    if not change:
        return t("不计入", "Not counted")
    return f"{'+' if change > 0 else '−'}{minutes(abs(change))}"


def _clock(minute: int) -> str:
    return f"{minute // 60:02d}:{minute % 60:02d}"
