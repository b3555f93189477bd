"""Conditions of a decision, which may have changed since it was requested.

A flow has one function that yields the conditions that are unmet now. The decider's page and the
API show them, and the decision passes them to ``require`` within its transaction. Rejecting and
withdrawing never depend on them, so a request that cannot be granted can always be closed.

A ``person`` is a volunteer's profile or its replica, after following any merges.
"""

from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from typing import Any, NamedTuple

from shared.refusal import Conflict, Forbidden, Refusal


class Unmet(NamedTuple):
    """A condition that does not hold. Unless it ``blocks``, it is a warning for the decider."""

    reason: Refusal
    blocks: bool = True


class VolunteerSuspended(Forbidden):
    problem_type = "not-active"
    zh = "志愿者{number}已被停用。"
    en = "Volunteer {number} is suspended."


class VolunteerLeft(Forbidden):
    problem_type = "not-active"
    zh = "志愿者{number}已退出。"
    en = "Volunteer {number} has left."


class VolunteerDeceased(Forbidden):
    problem_type = "not-active"
    zh = "志愿者{number}已登记去世。"
    en = "Volunteer {number} is recorded as deceased."


class VolunteerErased(Forbidden):
    problem_type = "not-active"
    zh = "志愿者{number}的账号已注销。"
    en = "The account of volunteer {number} was deleted."


class DatedAfterDeath(Conflict):
    zh = "志愿者{number}已于{day:date}去世，不能登记此后的时长。"
    en = "Volunteer {number} died on {day:date}. Hours cannot be dated after that."


class DatedBeforeBirth(Conflict):
    zh = "服务日期早于志愿者{number}的出生日期，请核对这两个日期。"
    en = "This is dated before volunteer {number} was born. Check both dates."


def require(conditions: Iterable[Unmet]) -> None:
    """Raise the reason of the first condition that blocks."""
    for condition in conditions:
        if condition.blocks:
            raise condition.reason


def is_blocked(conditions: Iterable[Unmet]) -> bool:
    return any(condition.blocks for condition in conditions)


def distinct(groups: Iterable[Iterable[Unmet]]) -> list[Unmet]:
    """Join the conditions of several decisions, stating each reason once."""
    by_reason: dict[str, Unmet] = {}
    for condition in chain.from_iterable(groups):
        by_reason.setdefault(str(condition.reason), condition)
    return [*by_reason.values()]


def as_warnings(conditions: Iterable[Unmet]) -> Iterator[Unmet]:
    return (Unmet(condition.reason, blocks=False) for condition in conditions)


def status_conditions(person: Mapping[str, Any]) -> Iterator[Unmet]:
    """Yield the reason why the volunteer is not active, if there is one."""
    reasons: dict[str, type[Refusal]] = {
        "suspended": VolunteerSuspended,
        "left": VolunteerLeft,
        "deceased": VolunteerDeceased,
        "erased": VolunteerErased,
    }
    if reason := reasons.get(person.get("closed") or person.get("status", "")):
        yield Unmet(reason(number=person["number"]))


def lifetime_conditions(
    person: Mapping[str, Any], period: str, field: str | None = None
) -> Iterator[Unmet]:
    """Yield the reason why a period lies wholly outside the volunteer's life, if it does.

    ``period`` is "2019-03-05", "2019-03", "2019", or "" if it is not known. ``field`` is its input.
    """
    if (died_on := person.get("died_on")) and period > died_on:
        yield Unmet(DatedAfterDeath(field=field, number=person["number"], day=died_on))
    yield from birth_conditions(person, period, field)


def birth_conditions(
    person: Mapping[str, Any], period: str, field: str | None = None
) -> Iterator[Unmet]:
    """Yield the reason if a period ends before the birth.

    The birth date is cut to the period's precision, so "1980" does not precede "1980-02-01".
    """
    if period < (person.get("birth_date") or "")[: len(period)]:
        yield Unmet(DatedBeforeBirth(field=field, number=person["number"]))


def hours_conditions(person: Mapping[str, Any], period: str) -> Iterator[Unmet]:
    """Yield the conditions of crediting hours. Those served earlier count whatever the status."""
    outside_life = [*lifetime_conditions(person, period)]
    yield from outside_life
    if not any(isinstance(condition.reason, DatedAfterDeath) for condition in outside_life):
        yield from as_warnings(status_conditions(person))
