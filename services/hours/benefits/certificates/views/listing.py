"""List a volunteer's own certificates, and the activities that a new one can include."""

from datetime import date
from typing import Any

from services.hours.benefits.certificates.domain.certificate import (
    Certificate,
    certificate_state,
    format_code,
)
from services.hours.benefits.certificates.domain.lines import (
    BACK_ENTRY,
    active_credits,
    certifiable_imports,
    first_imported_day,
    stated_period,
)
from services.hours.benefits.certificates.domain.period import MAX_YEARS, DateRange
from services.hours.context import Context
from services.hours.core.ledger.domain.imported import imported_minutes
from services.hours.core.ledger.domain.journals import imported_part, minutes_of
from services.hours.core.ledger.domain.times import to_local_time
from services.hours.core.ledger.views import clean_reasons, clean_records

_COPIED_FIELDS = (
    "language",
    "from",
    "to",
    "issued_on",
    "at",
    "issuer_id",
    "issuer",
    "minutes",
    "back_minutes",
    "left_out",
    "key_id",
)


def list_own_certificates(
    volunteer_id: str, cursor: str | None, limit: int, *, context: Context
) -> dict[str, Any]:
    """Return a page of the volunteer's certificates, newest first. Raises CursorInvalid."""
    page, next_cursor = context.store.certificates.issued.list_for_volunteer(
        context.store.replicas.profile_ids(volunteer_id), cursor, limit
    )
    return {
        "items": clean_reasons([summarise_certificate(row, context.url) for row in page], context),
        "next_cursor": next_cursor,
    }


def summarise_certificate(certificate: Certificate, url: str) -> dict[str, Any]:
    """Serialise a certificate for its holder's list; ``url`` is the site's base URL."""
    revoked = certificate["revoked"]
    return {
        "number": certificate["_id"],
        "code": format_code(certificate["code"]),
        "check_url": verification_url(certificate, url),
        **{name: certificate[name] for name in _COPIED_FIELDS},
        "served": stated_period(certificate),
        **imported_part(certificate),
        "state": certificate_state(certificate, None),
        "since": revoked["at"] if revoked else certificate["superseded_at"],
        "reason": revoked["reason"] if revoked else None,
    }


def verification_url(certificate: Certificate, url: str) -> str:
    """Return the verification URL for the QR code. Anyone who has it can view the certificate."""
    return f"{url.rstrip('/')}/certificates/{certificate['_id']}?c={certificate['code']}"


def activities_to_certify(
    volunteer_id: str, days: DateRange, today: date, *, context: Context
) -> list[dict[str, Any]]:
    """Return [{activity_id, title, first_day, day, minutes, back_entry}], newest first.

    ``day`` is the last date attended; ``back_entry`` is whether any time was back-entered. Raises
    CertificatePeriodInvalid. Each import follows as one choice, with its id and no ``day``.
    """
    imported = context.store.imported.active([volunteer_id])
    days.must_be_certifiable(today, has_imports=bool(imported))
    journals = context.store.certificates.credits.between(
        [volunteer_id], *days.around(context.zone)
    )
    activities: dict[str, dict[str, Any]] = {}
    for credit in clean_records(active_credits(journals, days, context.zone), context):
        key = credit["activity_id"]
        line = activities.setdefault(
            key, {"activity_id": key, "day": date.min, "minutes": 0, "back_entry": False}
        )
        line["title"] = credit["activity_title"]
        attended = to_local_time(credit["day"], context.zone)[0]
        line["first_day"] = min(line.get("first_day", attended), attended)
        line["day"] = max(line["day"], attended)
        line["minutes"] += minutes_of(credit)
        line["back_entry"] |= credit["checked_in_by"] == BACK_ENTRY
    for journal in clean_records(certifiable_imports(imported, days, context.zone), context):
        key = journal["import_id"]
        line = activities.setdefault(
            key, {"activity_id": key, "title": journal["source"], "day": None, "minutes": 0}
        )
        line["minutes"] += imported_minutes(journal)
    return sorted(activities.values(), key=lambda line: line["day"] or date.min, reverse=True)


def earliest_start(volunteer_id: str, *, context: Context) -> date:
    """Return the first day of a certificate that covers all the volunteer's hours.

    Without imported hours, a certificate covers at most ``MAX_YEARS``.
    """
    imported = context.store.imported.active([volunteer_id])
    return min([date(context.today.year - MAX_YEARS + 1, 1, 1), *map(first_imported_day, imported)])
