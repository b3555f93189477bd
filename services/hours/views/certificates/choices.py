"""List the activities that a volunteer can choose to include in a certificate."""

from datetime import date
from typing import Any

from services.hours.context import Context
from services.hours.domain.certificates.imported_lines import certifiable_imports
from services.hours.domain.certificates.period import MAX_YEARS, DateRange
from services.hours.domain.certificates.service_lines import BACK_ENTRY, active_credits
from services.hours.domain.imported import imported_minutes
from services.hours.domain.journals import minutes_of
from services.hours.domain.times import to_local_time


def activities_to_certify(
    volunteer_id: str, days: DateRange, today: date, *, context: Context
) -> list[dict[str, Any]]:
    """Return [{activity_id, title, day, minutes, back_entry}], newest first.

    ``day`` is the last date attended; ``back_entry`` is whether any time was back-entered. Raises
    CertificatePeriodInvalid. Each import follows as one choice, with its id and no ``day``.
    """
    imported = context.store.imported.active([volunteer_id])
    days.must_be_certifiable(today, has_imports=bool(imported))
    journals = context.store.certificates.credits.between(volunteer_id, *days.around(context.zone))
    activities: dict[str, dict[str, Any]] = {}
    for credit in active_credits(journals, days, context.zone):
        key = credit["activity_id"]
        line = activities.setdefault(
            key, {"activity_id": key, "day": date.min, "minutes": 0, "back_entry": False}
        )
        line["title"] = credit["activity_title"]
        line["day"] = max(line["day"], to_local_time(credit["day"], context.zone)[0])
        line["minutes"] += minutes_of(credit)
        line["back_entry"] |= credit["checked_in_by"] == BACK_ENTRY
    for journal in certifiable_imports(imported, days, context.zone):
        key = journal["import_id"]
        line = activities.setdefault(
            key, {"activity_id": key, "title": journal["source"], "day": None, "minutes": 0}
        )
        line["minutes"] += imported_minutes(journal)
    return sorted(activities.values(), key=lambda line: line["day"] or date.min, reverse=True)


def start_of_imports(volunteer_id: str, *, context: Context) -> date | None:
    """Return a first day from which a certificate covers all imported hours, if there are any."""
    years = [
        int(credit["date"][:4]) if credit["date"] else credit["imported_at"].year - MAX_YEARS
        for credit in context.store.imported.active([volunteer_id])
    ]
    return date(min(years), 1, 1) if years else None
