"""Count each hour once where rows restate others: shared totals, running totals and balances.

For example, running totals of 2, 5 and 9 hours are services of 2, 3 and 4 hours. The rules store a
row's corrected amounts in ``findings.adjusted``, and those are imported instead of its cells.

A ``Service`` is one valid row, and its ``own`` are the amounts in its cells. A person's totals are
compared from the oldest.

A service's ``own`` is None if its duration is blank, and ``amounts`` includes the corrections so
far. ``origin`` is the row whose merged cell it shares, or 0. ``running`` is its cell in a column of
running totals. ``findings.is_cumulative`` says that the table calls its hours 累计, and
``findings.row_notes`` holds a warning's key by row number.
"""

from collections import Counter
from collections.abc import Sequence
from itertools import pairwise

from services.volunteers.earlier_hours.domain import YEAR, Amount
from services.volunteers.earlier_hours.operations.reading.stated_hours import ROUNDING_MINUTES
from services.volunteers.earlier_hours.operations.reading.workbook import Service, Workbook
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
_OPENING_TITLE = "往年累计"
Series = list[tuple[Service, Amount]]


def share_totals(workbook: Workbook) -> None:
    """File a total that stands for several rows under what those rows have in common.

    One cell of 5 hours beside the rows for 2019-03-05 and 2019-03-12 becomes 5 hours in 2019-03.
    """
    for group in _group_by_total(workbook.services()):
        if len(group) > 1 and group[0].own:
            _share_total(group)


def _group_by_total(services: Sequence[Service]) -> list[list[Service]]:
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


def _share_total(group: Sequence[Service]) -> None:
    """Give the total to the group's first row, unless the rows are those of several people."""
    first, *others = group
    findings = first.findings
    if len({service.person for service in group}) > 1:
        findings.unassignable |= {service.number for service in group}
        return
    period = common_period([service.period for service in group])
    activities = dict.fromkeys(service.title for service in group if service.title)
    title = "、".join(activities)
    if len(title) > 200:
        title = ""
    findings.adjusted |= {service.number: [] for service in others}
    findings.adjusted[first.number] = [
        amount._replace(period=period, title=title) for amount in first.amounts
    ]
    if not period and any(service.period for service in group):
        findings.row_notes[first.number] = "spans_years"


def resolve_running_totals(workbook: Workbook) -> None:
    """Ask whether totals without their own parts are running totals, and apply the answer."""
    people = [series for rows in workbook.by_person() if len(series := _series(rows)) > 1]
    if not people:
        return
    first_service, _ = people[0][0]
    layout = first_service.layout
    rule = layout.answers.get(RUNNING)
    if rule not in [option[0] for option in _OPTIONS]:
        if _may_be_running(people):
            layout.ask(_ask_about_series(people[0]))
        return
    if rule == _OWN:
        return
    for series in people:
        results = _last_only(series) if rule == _LAST else _differences(series, rule)
        for service, _ in series:
            service.findings.adjusted[service.number] = [a for a in service.amounts if a.is_balance]
        for (service, _), amount in zip(series, results, strict=True):
            service.findings.adjusted[service.number].append(amount)


def _series(services: Sequence[Service]) -> Series:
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


def _may_be_running(people: Sequence[Series]) -> bool:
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


def _differences(series: Series, rule: str | None) -> list[Amount]:
    """Turn running totals into the hours of each step: 2, 5, 9 into 2, 3, 4.

    A total below an earlier one gives no hours, and its row gets a warning.
    """
    results = []
    previous = None
    highest = 0
    for service, amount in series:
        if previous and rule == _YEARLY and not _is_same_year(previous, amount):
            highest = 0
        if amount.minutes < highest:
            service.findings.row_notes[service.number] = "running_differs"
        results.append(amount._replace(minutes=max(amount.minutes - highest, 0)))
        previous = amount
        highest = max(highest, amount.minutes)
    if rule == _OPENING:
        results[0] = results[0]._replace(period="", title=_OPENING_TITLE, is_balance=True)
    return results


def _ask_about_series(series: Series) -> Question:
    numbers = ", ".join(f"{amount.minutes / 60:g}" for _, amount in series[:5])
    return Question(
        RUNNING,
        f"同一人有多个总数或累计数，如 {numbers} 小时。这些数字应如何计算？",
        f"One person has several totals, such as {numbers} hours. What are these numbers?",
        [answer(RUNNING, *option) for option in _OPTIONS],
    )


def net_balances(workbook: Workbook) -> None:
    """Reduce a balance brought forward by the earlier hours that the file itself lists.

    If the sheet for 2018 lists 10 hours, and the sheet for 2019 brings forward 12, only 2 are new.
    """
    for services in workbook.by_person():
        earlier = 0
        # A balance that is repeated on each of a person's rows gets no further warning.
        seen = {0}
        for service in sorted(services, key=lambda service: service.period):
            balance = sum(amount.minutes for amount in service.amounts if amount.is_balance)
            if balance and earlier:
                first, *_ = (amount for amount in service.amounts if amount.is_balance)
                excess = balance - earlier if balance - earlier > ROUNDING_MINUTES else 0
                served = [amount for amount in service.amounts if not amount.is_balance]
                service.findings.adjusted[service.number] = [
                    first._replace(minutes=excess),
                    *served,
                ]
                if abs(balance - earlier) > ROUNDING_MINUTES and balance not in seen:
                    service.findings.row_notes[service.number] = "balance_differs"
            seen.add(balance)
            earlier += sum(amount.minutes for amount in service.amounts)


def check_running_totals(workbook: Workbook) -> None:
    """Note the rows whose running total says more, or less, than the amounts add up to."""
    for services in workbook.by_person():
        if all(service.running is None for service in services):
            continue
        if services[0].period > services[-1].period:
            services.reverse()
        services.sort(key=lambda service: service.period)
        totals: Counter[object] = Counter()
        for service in services:
            for scope in _scopes(service):
                totals[scope] += sum(amount.minutes for amount in service.amounts)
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
                kind = "earlier_balance" if is_first and offset > 0 else "running_differs"
                service.findings.row_notes[service.number] = kind
            is_first = False


def _scopes(service: Service) -> tuple[object, ...]:
    """List the spans after which a running total may restart: none, a year or a table."""
    return None, service.period[:YEAR], id(service.layout)
