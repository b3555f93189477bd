"""Copy the credited hours and course passes that the directory shows and filters by.

A profile's ``service`` holds the total of its credits and the last date.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime, tzinfo
from functools import partial

from services.volunteers.context import Context
from services.volunteers.core.people.domain.attributes import (
    Credit,
)
from shared.contracts.activities_courses import CoursePassed
from shared.contracts.envelope import Event
from shared.contracts.hours_imports import EarlierHoursCredited, EarlierHoursReversed
from shared.contracts.hours_rewards import TrainingReinstated, TrainingRevoked
from shared.contracts.volunteers import ProfilesMerged, ProfilesSeparated
from shared.replicas.credits import is_passed_on, pair_replacements

_CREDITS_PER_TRANSACTION = 500


def replicate_service(events: Sequence[Event], *, context: Context) -> None:
    """Apply the events. The latest state wins, so order and duplicates do not matter."""
    store = context.store
    records = context.store.service_records
    states: list[Credit] = []
    for event in pair_replacements(events):
        if event["type"] == CoursePassed.type:
            store.transaction(partial(records.save_pass, event["data"]))
        elif event["type"] in (ProfilesMerged.type, ProfilesSeparated.type):
            # Move the replicated records to the profile that now holds them.
            store.merges.follow([event["data"]["volunteer_id"]])
        elif event["type"] in (TrainingRevoked.type, TrainingReinstated.type):
            revoked = event["type"] == TrainingRevoked.type
            store.transaction(partial(records.save_decision, event["data"], revoked=revoked))
        elif event["type"] in (EarlierHoursCredited.type, EarlierHoursReversed.type):
            states += _imported_credits(event)
        elif not is_passed_on(event):
            states.append(_attendance_credit(event, context.zone))
    for start in range(0, len(states), _CREDITS_PER_TRANSACTION):
        batch = states[start : start + _CREDITS_PER_TRANSACTION]
        store.transaction(partial(records.save_credits, batch))


def _attendance_credit(event: Event, zone: tzinfo) -> Credit:
    """Date the credit by its local check-in day, as certificates do."""
    data = event["data"]
    day = datetime.fromisoformat(data["check_in_at"]).astimezone(zone).date()
    return {
        "_id": data["attendance_id"],
        "volunteer_id": data["volunteer_id"],
        "journal_id": data["journal_id"],
        "day": day.isoformat(),
        "minutes": data["minutes"],
        "imported": False,
    }


def _imported_credits(event: Event) -> Iterator[Credit]:
    data = event["data"]
    for entry in data["entries"]:
        credit: Credit = {
            # A journal id is "<entry id>-<number>", so a reversal replaces its credit here.
            "_id": entry["journal_id"].rpartition("-")[0],
            "volunteer_id": data["volunteer_id"],
            "journal_id": entry["journal_id"],
            "day": entry["date"],
            "minutes": entry["minutes"],
            "imported": True,
        }
        if minutes := entry.get("overlap_minutes"):
            credit["overlap"] = {"import_id": data["import_id"], "minutes": minutes}
        yield credit
