"""Word the warning that a period's figures are incomplete."""

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from shared.language.english import agree
from shared.office.outstanding.backlogs import Backlog
from shared.pages import t
from shared.time.periods import last_day

_MAX_NAMED = 3
_CARRIED_BACKLOG = re.compile(r"(\w+):(\d{1,6}):(\d{1,9})", re.ASCII)


class Clause(NamedTuple):
    """A part of the warning, such as "柳岸镇妇联有13个班次未确认", and the page that settles it."""

    text: str
    href: str


class IncompleteFigures(NamedTuple):
    """The warning. ``is_unchecked`` means that a service has not responded.

    Only the activities service knows the unconfirmed shifts. So that another service's download
    can repeat the warning, the page adds ``carried_shifts`` to the form with the id ``form_id``.
    """

    headline: str
    clauses: list[Clause]
    is_unchecked: bool
    form_id: str
    carried_shifts: str
    is_printed: bool  # on a table of hours, but not on a bulletin or a report

    @property
    def text(self) -> str:
        """The warning without its links, or "" if nothing is outstanding."""
        if not self.clauses:
            return ""
        clauses = t("，", "; ").join(clause.text for clause in self.clauses)
        return t(f"{self.headline}{clauses}。", f"{self.headline} {clauses}.")


def build_warning(
    query: Mapping[str, str],
    shifts: Sequence[Backlog],
    batches: Sequence[Backlog],
    *,
    is_unchecked: bool,
) -> IncompleteFigures:
    """Word the warning for the organisation and the period in ``query``."""
    headline = _build_headline(date.fromisoformat(query["from"]), date.fromisoformat(query["to"]))
    clauses = [*_list_clauses(query["organisation_id"], shifts, batches)]
    carried = ",".join(f"{row.organisation_id}:{row.total}:{row.minutes}" for row in shifts)
    return IncompleteFigures(
        headline, clauses, is_unchecked, query.get("form", ""), carried, "printed" in query
    )


def read_carried_shifts(text: str, names: Mapping[str, str]) -> list[Backlog]:
    """Return the backlogs in ``carried_shifts`` of the organisations that have ``names``."""
    return [
        Backlog(key, names[key], int(total), int(minutes), href="", can_settle=False)
        for key, total, minutes in _CARRIED_BACKLOG.findall(text)
        if key in names
    ]


def format_hours(minutes: int) -> str:
    """Format minutes as hours with at most one decimal: 150 is "2.5", and 120 is "2"."""
    return f"{minutes / 60:,.1f}".removesuffix(".0")


def describe_shifts(count: int) -> str:
    return t(f"{count}个班次未确认", agree(f"{count} unconfirmed shift[s]", count))


def describe_corrections(count: int) -> str:
    return _describe_batches(count, count, can_settle=False)


def _build_headline(first: date, last: date) -> str:
    is_month = first.day == 1 and last == last_day(f"{first:%Y-%m}")
    if is_month:
        return t(f"{first.month}月的数据还不完整。", f"The figures for {first:%B} are incomplete.")
    return t("这段时间的数据还不完整。", "The figures for this period are incomplete.")


def _list_clauses(
    organisation_id: str, shifts: Sequence[Backlog], batches: Sequence[Backlog]
) -> Iterator[Clause]:
    """Yield a clause for each of the largest backlogs, and one for the rest of each kind.

    The organisation's own backlog needs no name, unless others are listed beside it.
    """
    names_all = any(row.organisation_id != organisation_id for row in (*shifts, *batches))

    def clause(backlog: Backlog, amount: str) -> Clause:
        name = backlog.name if names_all else ""
        if name and backlog.organisation_id == organisation_id:
            name = t(f"{name}（本级）", f"{name} itself")
        english = f"{name} has {amount}" if name else amount
        return Clause(t(f"{name}有{amount}", english), backlog.href)

    for backlog in shifts[:_MAX_NAMED]:
        hours = format_hours(backlog.minutes)
        worth = t(f"（最多{hours}小时）", f" (up to {hours} h)")
        yield clause(backlog, describe_shifts(backlog.total) + worth)
    if rest := shifts[_MAX_NAMED:]:
        yield _sum_rest(len(rest), describe_shifts(sum(row.total for row in rest)))
    for backlog in batches[:_MAX_NAMED]:
        amount = _describe_batches(
            backlog.total, backlog.corrections, can_settle=backlog.can_settle
        )
        yield clause(backlog, amount)
    if rest := batches[_MAX_NAMED:]:
        count = sum(row.total for row in rest)
        corrections = sum(row.corrections for row in rest)
        yield _sum_rest(len(rest), _describe_batches(count, corrections, can_settle=False))


def _describe_batches(count: int, corrections: int, *, can_settle: bool) -> str:
    """Word ``count`` waiting batches, of which some may be ``corrections``."""
    kinds = []
    if entries := count - corrections:
        english = agree(f"{entries} [batch|batches] of back-entries", entries)
        kinds.append(t(f"{entries}批补录", english))
    if corrections:
        kinds.append(t(f"{corrections}项更正", agree(f"{corrections} correction[s]", corrections)))
    batches = t("和", " and ").join(kinds)
    if can_settle and count == 1:  # of several, the caller may have submitted some herself
        return t(f"{batches}等您审核", f"{batches} awaiting your approval")
    return t(f"{batches}待审核", f"{batches} awaiting approval")


def _sum_rest(count: int, amount: str) -> Clause:
    others = agree(f"{count} more [organisation has|organisations have]", count)
    return Clause(t(f"另有{count}个单位共{amount}", f"{others} {amount}"), "")
