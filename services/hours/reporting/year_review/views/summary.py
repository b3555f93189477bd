"""Sum up one volunteer's calendar year."""

from collections import Counter
from dataclasses import dataclass

from services.hours.context import Context
from services.hours.core.ledger.domain.imported import imported_minutes
from services.hours.core.ledger.views import Month, get_balance, monthly_hours
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.refusal import Invalid

FIRST_YEAR = 1990


class NoSuchYear(Invalid):
    zh = "请选择{first}年至今年之间的年份。"
    en = "Choose a year from {first} to this year."


@dataclass(frozen=True, slots=True)
class YearReview:
    year: int
    minutes: int
    imported_minutes: int  # the part that was imported with a date in this year
    months: tuple[int, ...]  # minutes; imported hours without a month are in none
    activities: int
    favourite_kind: str | None  # the category with the most minutes
    star: int  # the rating held today


def get_year_review(volunteer_id: str, year: int | None, context: Context) -> YearReview:
    """Return the totals of a year, by default this one. Raises NoSuchYear.

    Care visits and imported hours add to the hours only, never to activities or categories.
    """
    store = context.store
    today = context.today
    year = today.year if year is None else year
    if not FIRST_YEAR <= year <= today.year:
        raise NoSuchYear(field="year", first=FIRST_YEAR)
    span = (Month(year, 1).begins(context.zone), Month(year + 1, 1).begins(context.zone))
    rows = list(store.volunteer_totals.activities(volunteer_id, *span))
    attended = [
        row for row in rows if row["minutes"] > 0 and row["_id"]["activity"] != VISIT_ACTIVITY_ID
    ]
    kinds: Counter[str] = Counter()
    for row in attended:
        kinds[row["_id"]["kind"]] += row["minutes"]
    imported = sum(
        imported_minutes(credit)
        for credit in store.imported.active([volunteer_id])
        if (credit["date"] or "").startswith(str(year))
    )
    months = monthly_hours(volunteer_id, Month(year, 12), 12, context=context)
    return YearReview(
        year=year,
        minutes=sum(row["minutes"] for row in rows) + imported,
        imported_minutes=imported,
        months=tuple(month["minutes"] for month in months),
        activities=len({row["_id"]["activity"] for row in attended}),
        favourite_kind=max(sorted(filter(None, kinds)), key=kinds.__getitem__, default=None),
        star=get_balance(volunteer_id, today, store=store)["star"],
    )
