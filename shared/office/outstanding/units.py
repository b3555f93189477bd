"""Join the hours of each organisation directly below an office with the state of its recording."""

from collections.abc import Collection, Iterator, Sequence
from typing import Any, Literal, NamedTuple, TypedDict

from shared.language.english import agree
from shared.office.outstanding.backlogs import Backlog
from shared.office.outstanding.warning import describe_corrections, describe_shifts, format_hours
from shared.pages import t

FollowUp = Literal["", "remind", "reminded", "no_account"]
"""The way to chase an organisation. "" if it is her own, is closed or owes nothing yet."""


class UnitLine(TypedDict):
    """An organisation's figures, as the table prints them. ``change`` is since last month."""

    organisation_id: str
    name: str
    href: str
    overview_url: str
    people: int
    hours: str
    change: str
    is_listed: bool  # even if nothing is outstanding
    coordinators: list[str]  # their names
    follow_up: FollowUp
    invitation_url: str  # "" unless the caller may appoint a coordinator there


class TotalLine(TypedDict):
    people: int
    hours: str
    change: str


class UnitFigures(TypedDict):
    """The hours service's contribution to the table. ``lines`` has the most hours first."""

    lines: list[UnitLine]
    total: TotalLine
    hours_heading: str
    is_month: bool
    has_ended: bool
    notes: list[str]
    batches: Sequence[Sequence[Any]]  # each a Backlog, which JSON turns into a list
    reminder_url: str
    reminder_fields: dict[str, str]


class State(NamedTuple):
    """A badge in the column of states. ``href`` leads to the records behind it."""

    text: str
    tone: str
    href: str = ""


class UnitRow(NamedTuple):
    line: UnitLine
    states: list[State]
    review_url: str
    follow_up: FollowUp


def list_rows(
    figures: UnitFigures,
    shifts: Sequence[Backlog],
    batches: Sequence[Backlog],
    working_ids: Collection[str] | None,
    *,
    is_unchecked: bool,
) -> list[UnitRow]:
    """Return the table's rows. With ``is_unchecked``, the unconfirmed shifts are not known.

    ``working_ids`` are the units that recorded work other than hours, or None if that is not known.
    """
    shifts_by_unit = {backlog.organisation_id: backlog for backlog in shifts}
    batches_by_unit = {backlog.organisation_id: backlog for backlog in batches}
    rows = []
    for line in figures["lines"]:
        unconfirmed = shifts_by_unit.get(line["organisation_id"])
        waiting = batches_by_unit.get(line["organisation_id"])
        states = [*_describe_backlogs(unconfirmed, waiting)]
        if not (states or line["is_listed"]):
            continue
        has_worked = line["organisation_id"] in (working_ids or ())
        is_late = bool(unconfirmed) or not (line["people"] or waiting or has_worked)
        rows.append(
            UnitRow(
                line,
                states or [_describe_rest(line, figures, working_ids, is_unchecked=is_unchecked)],
                review_url=waiting.href if waiting and waiting.can_settle else "",
                follow_up=line["follow_up"] if is_late else "",
            )
        )
    return rows


def _describe_backlogs(unconfirmed: Backlog | None, waiting: Backlog | None) -> Iterator[State]:
    if unconfirmed:
        hours = format_hours(unconfirmed.minutes)
        text = describe_shifts(unconfirmed.total) + t(f"，最多{hours}小时", f", up to {hours} h")
        yield State(text, "warning", unconfirmed.href)
    if waiting and waiting.corrections == waiting.total:
        yield State(describe_corrections(waiting.total), "info", waiting.href)
    elif waiting:
        hours = format_hours(waiting.minutes)
        count = waiting.total
        english = agree(f"{count} [batch|batches] awaiting approval, {hours} h", count)
        yield State(t(f"{count}批待审核，{hours}小时", english), "info", waiting.href)


def _describe_rest(
    line: UnitLine, figures: UnitFigures, working_ids: Collection[str] | None, *, is_unchecked: bool
) -> State:
    """Return the state of an organisation of which nothing is known to be outstanding."""
    if is_unchecked:
        return State(t("暂无法核对", "Not checked"), "secondary")
    if not line["people"]:
        if working_ids is None:
            return State(t("没有志愿时长", "No volunteer hours"), "secondary")
        if line["organisation_id"] in working_ids:
            text = t("有工作记录，无志愿时长", "Work without volunteer hours")
            return State(text, "info", line["overview_url"])
        chinese = "本月没有记录" if figures["is_month"] else "本期没有记录"
        return State(t(chinese, "Nothing recorded"), "secondary")
    chinese = "已登记完" if figures["has_ended"] else "目前已登记完"
    return State(t(chinese, "Nothing outstanding"), "success")
