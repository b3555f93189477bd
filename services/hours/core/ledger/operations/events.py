"""Build the hours service's ledger events for the outbox.

Thousands are built per second, so they are not validated individually; a test checks each kind
against its contract.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime, tzinfo
from functools import lru_cache
from typing import Any, NamedTuple

from services.hours.core.ledger.domain.explanations import explain_in_all_languages
from services.hours.core.ledger.domain.imported import IMPORT, ImportedJournal, imported_minutes
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import origin_field, origin_of
from services.hours.core.ledger.domain.times import to_local_time
from shared.contracts.envelope import Contract, Event, format_instant
from shared.contracts.hours import HoursCorrected, HoursCredited, StarReached
from shared.contracts.hours_imports import EarlierHoursCredited, EarlierHoursReversed
from shared.ids import id_from, new_id
from shared.json_types import JsonDict


def hours_credited_event(credit: Journal, zone: tzinfo, request_id: str) -> Event:
    """Build ``hours_credited`` for an attendance's first credit."""
    data = _journal_payload(credit, minutes_of(credit), zone)
    return build_event(HoursCredited, new_id(), credit["_id"], credit["at"], data, request_id)


def hours_corrected_event(
    journal: Journal, before: int, reason: str, zone: tzinfo, request_id: str
) -> Event:
    """Build ``hours_corrected`` for a credit that replaces ``before`` minutes, or a reversal."""
    minutes = minutes_of(journal) if journal["kind"] == "credit" else 0
    data = _journal_payload(journal, minutes, zone)
    data |= {"minutes_before": before, "reason": reason}
    if "merged_ids" in journal:
        data["merged_ids"] = journal["merged_ids"]
    return build_event(HoursCorrected, new_id(), journal["_id"], journal["at"], data, request_id)


def star_reached_event(
    volunteer_id: str, star: int, minutes: int, at: datetime, request_id: str
) -> Event:
    """Build ``star_reached``, with a deterministic id per volunteer and star."""
    event_id = id_from("star_reached", volunteer_id, str(star))
    data = {"volunteer_id": volunteer_id, "star": star, "minutes": minutes}
    return build_event(StarReached, event_id, volunteer_id, at, data, request_id)


class ImportPosting(NamedTuple):
    """One volunteer's credits, or reversals, from one import. They are published as one event."""

    journals: list[ImportedJournal]
    source: str
    request_id: str
    is_summarised: bool = False
    """The minutes only pass to or from another of her entries, so she gets no message."""


def group_import_postings(
    journals: Iterable[ImportedJournal], request_id: str, *, is_summarised: bool = False
) -> list[ImportPosting]:
    groups: defaultdict[tuple[str, ...], list[ImportedJournal]] = defaultdict(list)
    for journal in journals:
        key = (journal["kind"], journal["import_id"], origin_of(journal), journal["volunteer_id"])
        groups[key].append(journal)
    return [
        ImportPosting(rows, rows[0]["source"], request_id, is_summarised)
        for rows in groups.values()
    ]


def import_event(posting: ImportPosting, new_stars: Mapping[str, int], at: datetime) -> Event:
    """Build the event that announces the hours credited or reversed, and any new star rating."""
    first = posting.journals[0]
    person = first["volunteer_id"]
    data: JsonDict = {
        "import_id": first["import_id"],
        "volunteer_id": person,
        "organisation_id": first["organisation_id"],
        "organisation_path": first["organisation_path"],
        "source": posting.source,
        "minutes": abs(sum(map(imported_minutes, posting.journals))),
        "entries": [_import_entry(journal) for journal in posting.journals],
    }
    # Only a profile merge sets this. It lists the profiles whose certificates stay valid.
    if "merged_ids" in first:
        data["merged_ids"] = first["merged_ids"]
    if posting.is_summarised or not data["minutes"]:
        data["summarised"] = True
    contract: type[Contract]
    if first["kind"] == IMPORT:
        contract = EarlierHoursCredited
        data["star"] = new_stars.get(person)
    else:
        contract = EarlierHoursReversed
        data["reason"] = first["reason"]
    return build_event(contract, new_id(), person, at, data, posting.request_id)


def _import_entry(journal: ImportedJournal) -> JsonDict:
    entry: JsonDict = {
        "journal_id": journal["_id"],
        "date": journal["date"],
        "title": journal["title"],
        # The minutes that the row counts from now on, which are 0 after a reversal.
        "minutes": max(0, imported_minutes(journal)),
    }
    if journal.get("supplementary"):
        entry["supplementary"] = True
    if journal["kind"] == IMPORT and "overlap" in journal:
        entry["overlap_minutes"] = journal["overlap"]
    return entry


def _journal_payload(journal: Journal, minutes: int, zone: tzinfo) -> dict[str, Any]:
    return {
        "journal_id": journal["_id"],
        "attendance_id": journal["attendance_id"],
        "volunteer_id": journal["volunteer_id"],
        "activity_id": journal["activity_id"],
        "activity_title": journal["activity_title"],
        "shift_id": journal["shift_id"],
        "organisation_id": journal["organisation_id"],
        "organisation_path": journal["organisation_path"],
        "check_in_at": format_instant(journal["check_in_at"]),
        "check_out_at": format_instant(journal["check_out_at"]),
        "minutes": minutes,
        "explanation": explain_in_all_languages(journal, zone),
        "attendance_revision": journal["attendance_revision"],
        "kind": journal["activity_kind"],
        **origin_field(journal),
        "day": to_local_time(journal["day"], zone)[0].isoformat(),
        "void": journal["void"],
        **({"is_back_entry": True} if "evidence" in journal else {}),
        **({"has_overtime": True} if journal.get("has_overtime") else {}),
    }


@lru_cache(maxsize=16)
def _format_time(at: datetime) -> str:
    """Format the timestamp; cached because all events of a batch share it."""
    return format_instant(at)


def build_event(
    contract: type[Contract],
    event_id: str,
    subject: str,
    at: datetime,
    data: JsonDict,
    request_id: str,
) -> Event:
    return {
        "id": event_id,
        "source": "/hours",
        "type": contract.type,
        "specversion": "1.0",
        "time": _format_time(at),
        "subject": subject,
        "dataversion": contract.version,
        "requestid": request_id,
        "data": data,
    }
