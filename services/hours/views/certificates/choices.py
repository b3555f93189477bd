"""List the activities that a volunteer can choose to include in a certificate."""

from datetime import date
from typing import Any

from services.hours.context import Context
from services.hours.domain.certificates.period import DateRange
from services.hours.domain.certificates.service_lines import BACK_ENTRY, active_credits
from services.hours.domain.journals import minutes_of
from services.hours.domain.times import to_local_time


def activities_to_certify(
    volunteer_id: str, days: DateRange, today: date, *, context: Context
) -> list[dict[str, Any]]:
    """Return [{activity_id, title, day, minutes, back_entry}], newest first.

    ``day`` is the last date attended; ``back_entry`` is whether any time was back-entered. Raises
    CertificatePeriodInvalid.
    """
    days.must_be_certifiable(today)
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
    return sorted(activities.values(), key=lambda line: line["day"], reverse=True)
