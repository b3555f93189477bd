"""Count each hour once where rows restate others: shared totals, running totals and balances.

For example, running totals of 2, 5 and 9 hours are services of 2, 3 and 4 hours. Each rule takes
some rows and returns its findings about them. A person's totals are compared from the oldest.
"""

from collections import Counter
from collections.abc import Sequence
from itertools import pairwise
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import YEAR, Amount
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)
from services.volunteers.imports.earlier_hours.operations.reading.workbook import Service
from shared.imports.questions import Question, answer
from shared.parsing.partial_dates import common_period

RUNNING = "running totals"
_DIFFERENCES = "differences"
_OPENING = "opening"
_YEARLY = "yearly"
_LAST = "last"
_OWN = "own"
_OPTIONS = (
    (
        _DIFFERENCES,
        "是从零起的累计数，按差额计入",
        "Running totals from zero: import the differences",
    ),
    (
        _OPENING,
        "是累计数，第一个数含以前的时长（不注明日期）",
        "Running totals whose first includes earlier hours: import that one undated",
    ),
    (_YEARLY, "是累计数，每年从零算起", "Running totals that restart each year"),
    (_LAST, "是总数，每人只取最后一个", "Totals: import only each person's last"),
    (_OWN, "是各自的时长，全部相加", "Separate amounts: add them all"),
)
RUNNING_RULES = tuple(option[0] for option in _OPTIONS)
"""The answers to the question RUNNING."""
_OPENING_TITLE = "往年累计"
Series = list[tuple[Service, Amount]]


class RowFinding(NamedTuple):
    """A rule's conclusion about one row."""

    service: Service
    amounts: list[Amount] | None = None
    """The amounts to import instead of the row's own, or None to keep those."""
    warning: str = ""
    """The key of a warning to show beside the row."""
    is_unassignable: bool = False
    """True if the row shares one total with the rows of other people."""


def group_by_total(services: Sequence[Service]) -> list[list[Service]]:
    """Group each row that has hours with the rows below it that share them."""
    groups: list[list[Service]] = []
    for service in services:
        first = groups[-1][0] if groups else None
        if service.own is not None or first is None or first.layout is not service.layout:
            groups.append([service])
            continue
        is_merged = bool(service.origin)
        if is_merged or (service.layout.headings_of("total") and service.person == first.person):
            groups[-1].append(service)
    return groups


def share_total(group: Sequence[Service]) -> list[RowFinding]:
    """Give a total that stands for several rows to the first, under what they have in common.

    One cell of 5 hours beside the rows for 2019-03-05 and 2019-03-12 becomes 5 hours in 2019-03.
    """
    first, *others = group
    if not (others and first.own):
        return []
    if len({service.person for service in group}) > 1:
        return [RowFinding(service, is_unassignable=True) for service in group]
    period = common_period([service.period for service in group])
    activities = dict.fromkeys(service.title for service in group if service.title)
    title = "、".join(activities)
    if len(title) > 200:
        title = ""
    amounts = [amount._replace(period=period, title=title) for amount in first.amounts]
    spans_years = not period and any(service.period for service in group)
    emptied = [RowFinding(service, amounts=[]) for service in others]
    return [*emptied, RowFinding(first, amounts, "spans_years" if spans_years else "")]


def resolve_running_totals(series: Series, rule: str) -> list[RowFinding]:
    """Replace one person's totals as the user's answer says. A row keeps its balances."""
    if rule == _OWN:
        return []
    if rule == _LAST:
        results = _last_only(series)
        warnings: list[RowFinding] = []
    else:
        results, warnings = _differences(series, rule)
    # A row with several columns of totals is in the series once for each.
    rows: dict[tuple[int, int], tuple[Service, list[Amount]]] = {}
    for (service, _), result in zip(series, results, strict=True):
        balances = [amount for amount in service.amounts if amount.is_balance]
        _, amounts = rows.setdefault((id(service.layout), service.number), (service, balances))
        amounts.append(result)
    return [RowFinding(service, amounts) for service, amounts in rows.values()] + warnings


def list_totals(services: Sequence[Service]) -> Series:
    """List a person's amounts that are called totals, oldest first."""
    series = [
        (service, amount)
        for service in services
        for amount in service.amounts
        if not amount.is_balance and (service.findings.is_cumulative or amount.column == "total")
    ]
    periods = [amount.period for _, amount in series]
    # The sort is stable, so turn a newest-first list round to get rows of one period in order.
    if periods and periods[0] > periods[-1]:
        series.reverse()
    return sorted(series, key=lambda pair: pair[1].period)


def may_be_running(people: Sequence[Series]) -> bool:
    """Judge by the numbers. A column that is only called a total needs more evidence.

    True makes the import ask the user, and False adds the amounts up. A plain total is questioned
    only if it repeats unchanged within a year, or rises at every step and there are at least two.
    """
    steps = [(item, other) for series in people for (_, item), (_, other) in pairwise(series)]
    rising = [item.minutes <= other.minutes for item, other in steps]
    within = [item.minutes <= other.minutes for item, other in steps if _is_same_year(item, other)]
    if any(service.findings.is_cumulative for series in people for service, _ in series):
        # Either two thirds of the steps hold or rise, or totals fall only when a year ends.
        return 3 * sum(rising) >= 2 * len(rising) or (bool(within) and all(within))
    is_repeated = all(
        item.minutes == other.minutes and _is_same_year(item, other) for item, other in steps
    )
    return is_repeated or (len(steps) > 1 and all(a.minutes < b.minutes for a, b in steps))


def _is_same_year(first: Amount, second: Amount) -> bool:
    return first.period[:YEAR] == second.period[:YEAR]


def _last_only(series: Series) -> list[Amount]:
    """Keep only the last total, dated by the period that contains the whole series."""
    amounts = [amount for _, amount in series]
    last = amounts[-1]._replace(period=common_period([item.period for item in amounts]), title="")
    return [*(amount._replace(minutes=0) for amount in amounts[:-1]), last]


def _differences(series: Series, rule: str) -> tuple[list[Amount], list[RowFinding]]:
    """Turn running totals into the hours of each step: 2, 5, 9 into 2, 3, 4.

    A total below an earlier one gives no hours, and the second list warns of its row.
    """
    results = []
    warnings = []
    previous = None
    highest = 0
    for service, amount in series:
        if previous and rule == _YEARLY and not _is_same_year(previous, amount):
            highest = 0
        if amount.minutes < highest:
            warnings.append(RowFinding(service, warning="running_differs"))
        results.append(amount._replace(minutes=max(amount.minutes - highest, 0)))
        previous = amount
        highest = max(highest, amount.minutes)
    if rule == _OPENING:
        results[0] = results[0]._replace(period="", title=_OPENING_TITLE, is_balance=True)
    return results, warnings


def ask_about_series(series: Series) -> Question:
    numbers = ", ".join(f"{amount.minutes / 60:g}" for _, amount in series[:5])
    return Question(
        RUNNING,
        f"同一人有多个总数或累计数，如 {numbers} 小时。这些数字应如何计算？",
        f"One person has several totals, such as {numbers} hours. What are these numbers?",
        [answer(RUNNING, *option) for option in _OPTIONS],
    )


def net_balances(services: Sequence[Service]) -> list[RowFinding]:
    """Reduce one person's balances brought forward by the earlier hours that the file lists.

    If the sheet for 2018 lists 10 hours, and the sheet for 2019 brings forward 12, only 2 are new.
    """
    findings = []
    earlier = 0
    # A balance that is repeated on each of a person's rows gets no further warning.
    seen = {0}
    for service in sorted(services, key=lambda service: service.period):
        amounts = service.amounts
        balance = sum(amount.minutes for amount in amounts if amount.is_balance)
        if balance and earlier:
            first, *_ = (amount for amount in amounts if amount.is_balance)
            excess = balance - earlier if balance - earlier > ROUNDING_MINUTES else 0
            served = [amount for amount in amounts if not amount.is_balance]
            amounts = [first._replace(minutes=excess), *served]
            differs = abs(balance - earlier) > ROUNDING_MINUTES and balance not in seen
            findings.append(RowFinding(service, amounts, "balance_differs" if differs else ""))
        seen.add(balance)
        earlier += sum(amount.minutes for amount in amounts)
    return findings


def check_running_totals(services: Sequence[Service]) -> list[RowFinding]:
    """Warn of one person's rows whose running total differs from what the amounts add up to."""
    if all(service.running is None for service in services):
        return []
    if services[0].period > services[-1].period:
        services = services[::-1]
    services = sorted(services, key=lambda service: service.period)
    totals: Counter[object] = Counter()
    for service in services:
        for scope in _scopes(service):
            totals[scope] += sum(amount.minutes for amount in service.amounts)
    findings = []
    sums: Counter[object] = Counter()
    offset = 0  # the last reported difference, so that the rows after it get no warning for it
    is_first = True
    for service in services:
        for scope in _scopes(service):
            sums[scope] += sum(amount.minutes for amount in service.amounts)
        if service.running is None:
            continue
        # The column may hold the row's own hours, or a scope's sum: so far, or in all.
        expected = [sums[None] + offset, service.served]
        expected += [of[scope] for of in (sums, totals) for scope in _scopes(service)]
        if all(abs(service.running - minutes) > ROUNDING_MINUTES for minutes in expected):
            offset = service.running - sums[None]
            warning = "earlier_balance" if is_first and offset > 0 else "running_differs"
            findings.append(RowFinding(service, warning=warning))
        is_first = False
    return findings


def _scopes(service: Service) -> tuple[object, ...]:
    """List the spans after which a running total may restart: none, a year or a table."""
    return None, service.period[:YEAR], id(service.layout)
