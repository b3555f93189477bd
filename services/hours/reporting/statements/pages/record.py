"""The cards that the volunteers service includes in a volunteer's record, by tab."""

from collections import Counter
from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from flask import Response, request

from services.hours.benefits.certificates.views.listing import list_own_certificates
from services.hours.benefits.recognition.cases import RECORDS
from services.hours.benefits.recognition.cases.records import list_records
from services.hours.context import Context
from services.hours.core.access.views import authorise_read
from services.hours.core.held_hours.pages import list_hold_notices
from services.hours.core.ledger.domain.imported import imported_minutes
from services.hours.core.ledger.views import Month, StatementEntry, get_balance, monthly_hours
from services.hours.core.time_credits.views import read_wallet
from services.hours.reporting.statements.views import read_statement
from shared.pages import Pages, fragment, t
from shared.pages.charts import Series
from shared.pages.words import minutes, stars
from shared.time.dates import year_in_review
from shared.web import allow, current
from shared.web.problems import language

_OVERVIEW_ROWS = 3
_PREVIEW_ROWS = 5
_RECORD_ROWS = 50
_MONTHS = 12


class EntryRow(NamedTuple):
    href: str
    entry: StatementEntry


class YearComparison(NamedTuple):
    """The hours of the year in review against the year before's up to the same month."""

    label: str
    minutes: int
    change: int
    note: str
    months: list[str]
    series: list[Series]


def pages(context: Context) -> Pages:
    """Build the fragment. Without a known ``?tab=`` it holds the cards of all tabs."""
    routes = Pages("record_cards", __name__, url_prefix="/hours")
    loaders = {"overview": _load_overview, "hours": _load_hours, "honours": _load_honours}

    @routes.get("/parts/people/<string:volunteer_id>")
    @allow("coordinator")
    def show_cards(volunteer_id: str) -> Response:
        authorise_read(volunteer_id, current(), context=context)
        tab = request.args.get("tab", "")
        tabs = [tab] if tab in loaders else list(loaders)
        balance = get_balance(volunteer_id, context.today, store=context.store)
        values: dict[str, Any] = {}
        for name in tabs:
            values |= loaders[name](volunteer_id, context)
        return fragment(
            "statements/person_part.html",
            tabs=tabs,
            volunteer_id=volunteer_id,
            balance=balance,
            next_star=_describe_next_star(balance),
            **values,
        )

    return routes


def entry_rows(
    entries: Sequence[StatementEntry], volunteer_id: str, context: Context
) -> list[EntryRow]:
    """Link credits to their correction page, unless they are the caller's or another office's.

    Reversals of 0 minutes are left out.
    """
    is_own = volunteer_id == current().volunteer_id
    correctable_ids = set() if is_own else list_managed_organisations(entries, context)
    rows = []
    for entry in entries:
        is_reversal = entry["kind"] == "reversal"
        if entry["minutes"] or not is_reversal:
            can_correct = entry["organisation_id"] in correctable_ids
            folder = "/office/hours/lines" if can_correct and not is_reversal else "/hours"
            rows.append(EntryRow(f"{folder}/{entry['journal_id']}", entry))
    return rows


def list_managed_organisations(entries: Sequence[StatementEntry], context: Context) -> set[str]:
    """Return the ids of the entries' organisations that the caller coordinates."""
    organisations = context.store.replicas.organisations(
        {row["organisation_id"] for row in entries}
    )
    caller = current()
    return {key for key, row in organisations.items() if caller.reaches("coordinator", row["path"])}


def _list_latest(volunteer_id: str, limit: int, context: Context) -> list[EntryRow]:
    statement = read_statement(volunteer_id, None, limit, context=context, language=language())
    return entry_rows(statement["items"], volunteer_id, context)


def _load_overview(volunteer_id: str, context: Context) -> dict[str, Any]:
    return {
        "rows": _list_latest(volunteer_id, _OVERVIEW_ROWS, context),
        "year": compare_years(volunteer_id, context),
        "holds": list_hold_notices(volunteer_id, context),
        "can_release": True,
    }


def _load_hours(volunteer_id: str, context: Context) -> dict[str, Any]:
    page = (volunteer_id, None, _PREVIEW_ROWS)
    store = context.store
    return {
        "rows": _list_latest(volunteer_id, _PREVIEW_ROWS, context),
        "wallet": read_wallet(volunteer_id, context.today, store=store),
        "corrections": store.corrections.list_for_volunteer(*page)[0],
        "certificates": list_own_certificates(*page, context=context)["items"],
    }


def _load_honours(volunteer_id: str, context: Context) -> dict[str, Any]:
    return {
        name: list_records(kind, volunteer_id, None, _RECORD_ROWS, by=current(), context=context)
        for name, kind in RECORDS.items()
    }


def _describe_next_star(balance: dict[str, Any]) -> str:
    if not balance["next_star"]:
        return t("已达到最高星级标准", "Enough for the highest star rating")
    star = balance["next_star"]["star"]
    missing = minutes(balance["next_star"]["minutes"])
    return t(f"距{stars(star)}还差 {missing}", f"{missing} to a {stars(star)} rating")


def compare_years(volunteer_id: str, context: Context) -> YearComparison:
    """Compare the year in review, or this year if the volunteer had no hours in that one."""
    today = context.today
    rows = monthly_hours(volunteer_id, Month(today.year, _MONTHS), 3 * _MONTHS, context=context)
    # 36 months, which end with December of this year. Keep the two years that are compared.
    totals = [row["minutes"] for row in rows]
    undated = _sum_year_only_imports(volunteer_id, context)
    has_served_last_year = any(totals[_MONTHS : 2 * _MONTHS]) or undated[today.year - 1]
    if year_in_review(today) < today.year and has_served_last_year:
        last_day = date(today.year - 1, 12, 31)
        label = t(f"{last_day.year}年", f"In {last_day.year}")
        totals = totals[: 2 * _MONTHS]
    else:
        last_day = today
        label = t("今年", "This year")
        totals = totals[_MONTHS:]
    before = sum(totals[: last_day.month])
    now = sum(totals[_MONTHS:]) + undated[last_day.year]
    year = last_day.year - 1
    if undated[year] and last_day.month < _MONTHS:
        # Nobody knows how much of that year's hours had been served by this month.
        whole = minutes(sum(totals[:_MONTHS]) + undated[year])
        change = 0
        note = t(f"{year}年全年{whole}", f"{whole} in all of {year}")
    else:
        before += undated[year]
        change = now - before
        note = _describe_change(change, last_day) if now or before else ""
    firsts = [date(last_day.year, number, 1) for number in range(1, _MONTHS + 1)]
    return YearComparison(
        label,
        now,
        change,
        note,
        [t(f"{first.month}月", f"{first:%b}") for first in firsts],
        [
            _series(last_day.year - 1, totals[:_MONTHS], _MONTHS),
            _series(last_day.year, totals[_MONTHS:], last_day.month),
        ],
    )


def _sum_year_only_imports(volunteer_id: str, context: Context) -> Counter[int]:
    """Return by year the minutes that were imported without a month."""
    totals = Counter[int]()
    for credit in context.store.imported.active([volunteer_id]):
        if (year := credit["date"] or "").isdecimal():
            totals[int(year)] += imported_minutes(credit)
    return totals


def _describe_change(change: int, last_day: date) -> str:
    amount = minutes(abs(change))
    zh = f"（截至{last_day.month}月底）"
    en = f"by the end of {last_day:%B} {last_day.year - 1}"
    if change > 0:
        return t(f"同比增加{amount}{zh}", f"{amount} more than {en}")
    if change < 0:
        return t(f"同比减少{amount}{zh}", f"{amount} less than {en}")
    return t(f"同比持平{zh}", f"The same as {en}")


def _series(year: int, totals: Sequence[int], months_begun: int) -> Series:
    hours = [total / 60 if index < months_begun else None for index, total in enumerate(totals)]
    return Series(str(year), hours, [minutes(total) for total in totals])
