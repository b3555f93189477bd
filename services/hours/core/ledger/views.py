"""A volunteer's statement: total hours, star rating, hours by month, and each explained entry."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, tzinfo
from typing import Any, NamedTuple, TypedDict, TypeVar

from services.hours.context import Context
from services.hours.core.ledger.domain.account_types import Account
from services.hours.core.ledger.domain.explanations import explain
from services.hours.core.ledger.domain.imported import imported_minutes
from services.hours.core.ledger.domain.journal_types import Evidence, Journal
from services.hours.core.ledger.domain.journals import imported_part, minutes_of
from services.hours.core.ledger.store.totals import MonthTotal
from services.hours.core.rules.domain.stars import (
    current_star,
    has_custom_star_rules,
    star_for_minutes,
)
from services.hours.store import Store
from shared.pages.words import minutes, t
from shared.people.shared_names import name_for_volunteers
from shared.people.text_cleaner import TextCleaner, list_office_ids, list_texts
from shared.people.text_filter import TextFilter

Record = TypeVar("Record", bound=Mapping[str, Any])

_TYPED_FIELDS = ("activity_title", "role", "title", "content", "unit", "source")
_REASONS = ("reason", "finding", "explanation")

_MONTHS_A_YEAR = 12
_EARLIEST = 1990
_LATEST = 2200
_NO_HOURS = MonthTotal(_id="", minutes=0, back_minutes=0)

NOTICE = "notice"
HELD = "held"
FINAL = "final"

_REASON = re.compile("：|: ")
_DURATION = re.compile(r"(\d+) (?:分钟|minutes)|(\d+)(?= more )")
_STAFF_NUMBERS = re.compile(r"由 \w+ 补录，\w+ 批准|back-entered by \w+, approved by \w+")


def get_balance(volunteer_id: str, today: date, *, store: Store) -> dict[str, Any]:
    """Return the volunteer's totals, which are zero if they have no hours yet.

    ``back_minutes`` is the back-entered part. ``next_star`` is {star, minutes still needed}, or
    None at the top rating. ``may_apply_for`` is a rating reached but not yet granted, or None.
    Beside the check of the cached rules, takes one round trip unless star rules are customised.
    """
    account = store.accounts.find_for_volunteer(volunteer_id) or {"minutes": 0, "attendances": 0}
    star = get_star_rating(volunteer_id, account, today, store=store)
    next_star = None
    if star.reached < len(star.thresholds):
        missing = star.thresholds[star.reached] - account["minutes"]
        next_star = {"star": star.reached + 1, "minutes": missing}
    return {
        "volunteer_id": volunteer_id,
        "minutes": account["minutes"],
        "back_minutes": account.get("back_minutes", 0),
        **imported_part(account),
        "attendances": account["attendances"],
        "star": star.held,
        "next_star": next_star,
        "may_apply_for": star.reached if star.reached > star.held else None,
    }


class StarRating(NamedTuple):
    """The rating ``reached`` by hours and the rating ``held``, lower if it must be applied for."""

    held: int
    reached: int
    thresholds: tuple[int, ...]


def get_star_rating(
    volunteer_id: str, account: Account, today: date, *, store: Store
) -> StarRating:
    """Return the rating, querying the database only if star rules are customised."""
    book = store.rules.book()
    if not has_custom_star_rules(book):
        reached = star_for_minutes(account["minutes"], book.defaults.stars)
        return StarRating(reached, reached, book.defaults.stars)
    person = store.replicas.person(volunteer_id) or {"organisation_path": "/"}
    rules = book.rules_for(person["organisation_path"], today)
    reached = star_for_minutes(account["minutes"], rules.stars)
    on_application = rules.stars_on_application
    granted = store.star_applications.granted_star(volunteer_id) if on_application else 0
    return StarRating(
        current_star(account, reached, granted, on_application=on_application), reached, rules.stars
    )


class Month(NamedTuple):
    """A calendar month; ``number`` is 1 to 12."""

    year: int
    number: int

    @classmethod
    def from_datetime(cls, at: datetime) -> "Month":
        return cls(at.year, at.month)

    @classmethod
    def read(cls, text: str) -> "Month | None":
        """Parse "2026-05"; return None if it is malformed or out of range."""
        year, _, number = text.partition("-")
        if not (year.isascii() and year.isdigit() and number.isascii() and number.isdigit()):
            return None
        is_valid = len(year) == 4 and len(number) == 2 and 1 <= int(number) <= _MONTHS_A_YEAR
        return (
            cls(int(year), int(number)) if is_valid and _EARLIEST <= int(year) < _LATEST else None
        )

    def __str__(self) -> str:
        return f"{self.year}-{self.number:02d}"

    def plus(self, months: int) -> "Month":
        """Add a number of months, which may be negative."""
        year, number = divmod(self.year * _MONTHS_A_YEAR + self.number - 1 + months, _MONTHS_A_YEAR)
        return Month(year, number + 1)

    def begins(self, zone: tzinfo) -> datetime:
        return datetime(self.year, self.number, 1, tzinfo=zone)


def monthly_hours(
    volunteer_id: str, last: Month, count: int, *, context: Context
) -> list[dict[str, Any]]:
    """Return [{month, minutes, back_minutes, imported_minutes}] for the months up to ``last``.

    Months without hours are included. ``back_minutes`` is the back-entered part.
    """
    first = last.plus(1 - count)
    span = (first.begins(context.zone), last.plus(1).begins(context.zone))
    totals = {
        row["_id"]: row
        for row in context.store.volunteer_totals.months(volunteer_id, *span, context.zone.key)
    }
    imported: Counter[str] = Counter()
    for credit in context.store.imported.active([volunteer_id]):
        imported[(credit["date"] or "")[:7]] += imported_minutes(credit)
    months = [first.plus(step) for step in range(count)]
    return [
        {
            "month": month,
            "minutes": totals.get(str(month), _NO_HOURS)["minutes"] + imported[str(month)],
            "imported_minutes": imported[str(month)],
            "back_minutes": totals.get(str(month), _NO_HOURS)["back_minutes"],
        }
        for month in months
    ]


class NoticeState(NamedTuple):
    """A credit's notice state. ``until`` is the notice's end; None until the notice is opened."""

    state: str
    until: datetime | None = None


class StatementEntry(TypedDict):
    """A journal as pages and API responses receive it."""

    journal_id: str
    volunteer_id: str
    kind: str
    attendance_id: str
    activity_id: str
    activity_title: str
    activity_kind: str
    organisation_id: str
    shift_id: str
    role: str
    shift_start: datetime
    shift_end: datetime
    check_in_at: datetime
    check_out_at: datetime
    checked_in_by: str
    checked_out_by: str
    api_key: str | None
    reason: str | None
    at: datetime
    minutes: int  # negative for a reversal
    over_limit: int  # further minutes that the daily limit kept out of a credit
    back_entry: Evidence | None
    reverses: str | None
    rules_version: str
    state: str  # in the public notice
    notice_until: datetime | None
    explanation: str


def serialise_entry(
    journal: Journal, zone: tzinfo, language: str, progress: NoticeState | None = None
) -> StatementEntry:
    """Serialise a journal as a statement entry.

    ``progress`` is its public notice state, if it has one.
    """
    state, until = progress or NoticeState(FINAL)
    return {
        "journal_id": journal["_id"],
        "volunteer_id": journal["volunteer_id"],
        "kind": journal["kind"],
        "attendance_id": journal["attendance_id"],
        "activity_id": journal["activity_id"],
        "activity_title": journal["activity_title"],
        "activity_kind": journal["activity_kind"],
        "organisation_id": journal["organisation_id"],
        "shift_id": journal["shift_id"],
        "role": journal["role"],
        "shift_start": journal["shift_start"],
        "shift_end": journal["shift_end"],
        "check_in_at": journal["check_in_at"],
        "check_out_at": journal["check_out_at"],
        "checked_in_by": journal["checked_in_by"],
        "checked_out_by": journal["checked_out_by"],
        "api_key": journal.get("api_key"),
        "reason": journal["reason"],
        "at": journal["at"],
        "minutes": minutes_of(journal),
        "over_limit": journal.get("held", 0) if journal["kind"] == "credit" else 0,
        "back_entry": journal.get("evidence"),
        "reverses": journal.get("reverses"),
        "rules_version": journal["rules"]["version"],
        "state": state,
        "notice_until": until,
        "explanation": explain(journal, zone, language),
    }


def restate_durations(explanation: str) -> str:
    """Turn "计 480 分钟" into "计 8小时". A reason, which follows a colon, stays as written."""
    # The entry's own page names the two people.
    explanation = _STAFF_NUMBERS.sub(t("经批准补录", "back-entered with approval"), explanation)
    colon = _REASON.search(explanation)
    end = colon.start() if colon else len(explanation)
    return _DURATION.sub(_restate, explanation[:end]) + explanation[end:]


def _restate(match: re.Match[str]) -> str:
    if match[2]:  # "20 more" would be unclear after "8 h"
        return minutes(int(match[2]))
    count = int(match[1])
    return minutes(count) if count >= 60 else match[0]


def clean_records(
    records: Sequence[Record], context: Context, other_fields: Sequence[str] = ()
) -> list[Record]:
    """Return the records with their titles and other typed texts as a volunteer may read them.

    The ledger keeps them as typed, so a name that is left off later leaves earlier entries too.
    """
    titles = TextCleaner(lambda texts: _load_filter(texts, records, context).for_public)
    return clean_reasons(titles.clean([*records], (*_TYPED_FIELDS, *other_fields)), context)


def clean_reasons(records: list[Record], context: Context) -> list[Record]:
    """Hide protected names in the reasons for decisions. A number to call back stays."""
    reasons = TextCleaner(lambda texts: _load_filter(texts, records, context).for_participants)
    return reasons.clean(records, _REASONS)


def _load_filter(texts: Iterable[str], records: Sequence[Record], context: Context) -> TextFilter:
    if office_ids := list_office_ids(records):
        office_ids |= list_texts(records, ["activity_id"])
    return context.store.build_filter(texts, office_ids, context.today)


def name_people(volunteer_ids: Iterable[str], context: Context) -> dict[str, str]:
    """Return the names of staff, by id, as a volunteer may read them. Unknown ids are left out."""
    left_off_ids = context.store.left_off_names.ids()
    return {
        key: name_for_volunteers(person, left_off_ids)
        for key, person in context.store.replicas.people(volunteer_ids).items()
    }
