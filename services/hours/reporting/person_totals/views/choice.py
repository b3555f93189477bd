"""Choose the period and scope of a table of hours by person, and check access and size."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.core.access.views import COORDINATOR, get_authorised_organisation
from services.hours.core.ledger.domain.account_types import IssuedTotal
from services.hours.reporting.person_totals.domain.periods import (
    is_month,
    parse_period,
    year_so_far,
)
from services.hours.reporting.person_totals.domain.table import (
    MAX_ATTENDANCES,
    Scope,
    TableTooLong,
)
from services.hours.reporting.person_totals.domain.tree import is_local
from shared.security.auth import Identity
from shared.time.periods import likely_months

MAX_UNREQUESTED_ATTENDANCES = 50_000
"""A larger table, such as a city's, would delay every visit to Totals by seconds."""


class TableDeferred(Exception):
    """The table for ``days`` is slow to read, and the user has not asked for it."""

    def __init__(self, days: DateRange) -> None:
        super().__init__()
        self.days = days


class TableChoice(NamedTuple):
    """A table that the caller may read."""

    organisation: Mapping[str, Any]
    days: DateRange
    scope: Scope


def choose_table(
    organisation_id: str,
    days: DateRange | None,
    scope: Scope | None,
    *,
    by: Identity,
    context: Context,
    may_defer: bool = False,
    is_by_unit: bool = False,
) -> TableChoice:
    """Check access and size, and fill in the defaults: the month being reported, and the scope.

    A village's default scope is "members", because its town hosts most activities. Raises
    NoSuchOrganisation, OutOfScope, TableTooLong. With ``may_defer`` and no ``days``, a large table
    raises TableDeferred. A month's totals ``is_by_unit`` are never too large.
    """
    store = context.store
    organisation = get_authorised_organisation(organisation_id, COORDINATOR, by, store=store)
    scope = scope or ("members" if is_local(organisation) else "hosted")
    hosts = [row["_id"] for row in store.replicas.outline([organisation["path"]])]
    # Members also serve at the levels above, so hours there count when choosing the month.
    above = organisation["path"].strip("/").split("/") if scope == "members" else []
    is_any_size = is_by_unit and is_in_series(days, scope)
    if days is None:
        days, totals = _choose_month([*hosts, *above], context)
        # The hours of the levels above say nothing about the size of a village's table.
        may_defer = may_defer and not above
    else:
        totals = [] if is_any_size else _read_months(hosts, days, context)
        may_defer = False
    if not is_any_size:
        _check_size(totals, days, may_defer=may_defer)
    return TableChoice(organisation, days, scope)


def is_in_series(days: DateRange | None, scope: Scope) -> bool:
    """Return whether the units' totals are stored. Without ``days``, a month will be chosen."""
    return scope == "hosted" and (days is None or is_month(days))


def _choose_month(hosts: Sequence[str], context: Context) -> tuple[DateRange, list[IssuedTotal]]:
    """Return the likelier month, unless only the other has hours, and the totals by month."""
    months = likely_months(context.today)
    both = DateRange(parse_period(min(months)).first, parse_period(max(months)).last)
    totals = _read_months(hosts, DateRange(both.first.replace(month=1), both.last), context)
    with_hours = {row["_id"] for row in totals if row["minutes"]}
    days = parse_period(next((month for month in months if month in with_hours), months[0]))
    return days, totals


def _first_month(days: DateRange) -> str:
    """Return the first month that a table reads, for its period or for its year so far."""
    return f"{min(days.first, year_so_far(days).first):%Y-%m}"


def _read_months(hosts: Sequence[str], days: DateRange, context: Context) -> list[IssuedTotal]:
    """Return the hosts' totals for each month. A row's ``_id`` is its month, "2026-05"."""
    accounts = context.store.accounts
    return list(accounts.issued_totals(hosts, _first_month(days), f"{days.last:%Y-%m}", "month"))


def _count_attendances(totals: Sequence[IssuedTotal], days: DateRange) -> int:
    read = [row for row in totals if _first_month(days) <= row["_id"] <= f"{days.last:%Y-%m}"]
    return sum(row["attendances"] for row in read)


def _check_size(totals: Sequence[IssuedTotal], days: DateRange, *, may_defer: bool) -> None:
    attendances = _count_attendances(totals, days)
    if attendances > MAX_ATTENDANCES:
        raise TableTooLong(limit=f"{MAX_ATTENDANCES:,}")
    if may_defer and attendances > MAX_UNREQUESTED_ATTENDANCES:
        raise TableDeferred(days)
