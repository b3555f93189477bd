"""Filters, periods, limits and errors of the volunteer directory."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Literal, NamedTuple

from services.volunteers.core.records.domain.types import Volunteer
from shared.contracts.volunteer_background import ChoiceFilter
from shared.refusal import Conflict, Invalid
from shared.time.dates import add_months

PERIODS = ("this_month", "last_month", "this_year", "last_year")
VALIDITIES = ("valid", "expiring", "expired")
SORTS = ("name", "newest", "most_hours", "fewest_hours", "recent_service", "oldest_service")
MAX_STAR = 20  # the hour rules allow no more
EXPIRING_DAYS = 60
MAX_EXPORT_ROWS = 20_000
MAX_RECIPIENTS = 10_000
MESSAGES_PER_DAY = 3  # per recipient, from all senders

SkipReason = Literal["not_active", "opted_out", "limit_reached"]


class Period(NamedTuple):
    """An inclusive range of local dates."""

    first: date
    last: date


class RangeReversed(Invalid):
    zh = "结束日期不能早于开始日期，最大值不能小于最小值。请改正后再查询。"
    en = (
        "The end date cannot be before the start, nor a maximum below its minimum. Correct it "
        "and search again."
    )


class PeriodUnclear(Invalid):
    zh = "请选择一个统计期间，或同时填写开始和结束日期，两种方式只能选一种。"
    en = "Either choose a period, or enter both a start date and an end date."


class TooManyResults(Conflict):
    zh = "此操作一次最多{most}人，请缩小筛选范围。"
    en = "This action is limited to {most} people at a time. Narrow down the search."


class NoRecipients(Conflict):
    zh = "没有可接收的志愿者，消息没有发出。"
    en = "No one in this result can receive the message, so it was not sent."


class RecipientsChanged(Conflict):
    zh = "接收人数已变为{count}人，消息没有发出。请核对后再次发送。"
    en = "The number of recipients is now {count}, so nothing was sent. Check it and send again."


def resolve_period(
    name: str | None, first: str | None, last: str | None, today: date
) -> Period | None:
    """Return the named period or date range, or None for all time. Raises PeriodUnclear."""
    if first and last and not name:
        return Period(date.fromisoformat(first), date.fromisoformat(last))
    if first or last:
        raise PeriodUnclear(field="period")
    if name is None:
        return None
    length = 12 if name.endswith("year") else 1
    start = today.replace(month=1, day=1) if length == 12 else today.replace(day=1)
    if name.startswith("last"):
        start = add_months(start, -length)
    return Period(start, add_months(start, length) - timedelta(days=1))


def message_skip_reason(person: Volunteer, today: date) -> SkipReason | None:
    """Return why the volunteer may not be sent a group message today, or None."""
    if person["status"] != "active":
        return "not_active"
    if not person.get("accepts_messages", True):
        return "opted_out"
    received = person.get("messaged")
    if received and received["day"] == today.isoformat() and received["count"] >= MESSAGES_PER_DAY:
        return "limit_reached"
    return None


@dataclass(frozen=True, slots=True)
class QualificationFilter:
    name: str | None  # None matches any
    validity: str  # "valid", "expiring" (within EXPIRING_DAYS) or "expired"
    today: date


@dataclass(frozen=True, slots=True)
class FreeFilter:
    """Matches those who are not busy, and who stated either this time or no availability at all."""

    slot: str  # a weekly slot, or a weekday for any of its slots
    busy_ids: Sequence[str]


class StarRequirement(NamedTuple):
    """A star's requirement at ``path``, except in subtrees with their own rules."""

    path: str
    excluded_paths: Sequence[str]
    minutes: int
    awarded_ids: Sequence[str] | None  # the profiles that were awarded it; None if it is automatic


@dataclass(frozen=True, slots=True, kw_only=True)
class Search:
    """Volunteer search filters. ``paths`` are the subtrees that the caller may see."""

    paths: Sequence[str]
    organisation_path: str | None = None
    q: str | None = None  # part of a name, its pinyin or its initials
    phone_tail: str | None = None
    number: str | None = None
    status: str | None = None
    team_id: str | None = None
    unverified: bool = False  # has a placeholder instead of an ID document
    incomplete: bool = False  # also was entered or imported by name only
    unconfirmed_entry: bool = False  # with ``incomplete``: entered on site by an organiser
    age_unknown: bool = False  # no birth date, guardian or statement of adulthood
    provisional: bool = False
    # The people whose permissions are on hold until staff confirm them, as after a password reset.
    closed_power_ids: Sequence[str] = ()  # ``provisional`` matches these volunteers too
    sort: str = "name"
    cursor: str | None = None
    limit: int = 50
    volunteer_ids: Sequence[str] = ()
    skills: Sequence[str] = ()  # each must be part of a skill
    abilities_on: date | None = None
    """With a day, ``skills`` also match the qualifications valid then, and ``q`` matches both."""
    ability_names: Sequence[str] = ()
    """Stored names in the example data whose English translation matches ``q``."""
    qualification: QualificationFilter | None = None
    available: str | None = None  # a weekly slot, or a weekday for any of its slots
    free: FreeFilter | None = None
    born_after: date | None = None
    born_until: date | None = None
    background: Mapping[str, ChoiceFilter] = field(default_factory=dict)
    workplace: str | None = None  # a part of its name
    undecided: bool = False
    """Match instead those who may fit, but whose age or background is not known well enough."""
    period: Period | None = None  # applies to the minutes and to sorting by hours
    min_minutes: int = 0
    max_minutes: int | None = None
    last_service_from: str | None = None
    last_service_before: str | None = None
    inactive_since: datetime | None = None  # local midnight
    with_star: Sequence[StarRequirement] | None = None  # she meets one of these
    without_star: Sequence[StarRequirement] = ()  # and none of these

    @property
    def may_be_undecided(self) -> bool:
        return bool(self.born_after or self.born_until or self.background or self.workplace)
