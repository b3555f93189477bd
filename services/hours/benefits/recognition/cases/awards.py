"""Handle events about awards: send a nominee's hours and training, or record a winner's honour.

The registers service runs the award rounds and publishes both events.
"""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial

from services.hours.benefits.recognition.cases.honours import HONOURS, honour_event_data
from services.hours.benefits.recognition.domain import AlreadyRevoked, is_counted
from services.hours.context import Context
from services.hours.core.ledger.views import get_balance
from shared.cases import SYSTEM, CaseChange, CaseRepository, Record
from shared.contracts.envelope import Event
from shared.contracts.hours_rewards import HonourYearCorrected, ServiceSummarised
from shared.contracts.registers_awards import HonourDecided
from shared.messaging.outcomes import Hold
from shared.replicas.merges import Merge
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry

_LISTED_TRAININGS = 10


def handle_award_events(events: Sequence[Event], *, context: Context) -> None:
    """Handle each event once. Raises Hold (retry later) while a volunteer is not known here."""
    for event in events:
        (_record_honour if event["type"] == HonourDecided.type else _summarise)(event, context)


def _record_honour(event: Event, context: Context) -> None:
    data = event["data"]
    honours = CaseRepository(HONOURS, context)
    _get_person(data["volunteer_id"], context)
    values = {name: data[name] for name in ("volunteer_id", "title", "date", "unit", "level")}
    values |= {name: data.get(name) for name in ("for_year", "organisation_id")}
    # A revocation's event repeats the honour, so it can be handled before the award's.
    honours.create(values, by=SYSTEM, case_id=data["honour_id"])
    # If the winner's profile is a merged duplicate, move the new honour to the kept profile.
    context.store.merges.follow([data["volunteer_id"]])
    if data.get("year_correction"):
        honours.update(data["honour_id"], partial(_correct_year, data), by=SYSTEM)
    if reason := data["revocation_reason"]:
        with suppress(AlreadyRevoked):
            honours.apply(data["honour_id"], "revoke", {"reason": reason}, by=SYSTEM)


def _correct_year(decision: Record, change: CaseChange) -> None:
    """Move the honour to its round's corrected year, unless a later correction came first."""
    honour = change.record
    number = decision["year_correction"]
    if number > honour.get("year_correction", 0):
        honour |= {"for_year": decision["for_year"], "year_correction": number}
        change.publish(HonourYearCorrected, **honour_event_data(honour), year_correction=number)


def _summarise(event: Event, context: Context) -> None:
    """Publish the total hours and training of a nominee, or of a nominated group's members."""
    request = event["data"]
    store = context.store
    # ``holder`` is the profile that a duplicate was merged into, or else the person's own.
    ids = {Merge.from_person(_get_person(key, context)).holder for key in request["volunteer_ids"]}
    balances = [get_balance(key, context.today, store=store) for key in ids]
    trainings = [row for row in store.trainings.of_volunteers(ids) if is_counted(row)]
    # Only a single nominee has a star rating, a gender and a date of birth.
    person = _get_person(min(ids), context) if len(ids) == 1 else {}
    summary = {
        "nomination_id": request["nomination_id"],
        # The request's sequence number, by which the registers service ignores an outdated reply.
        "request": request["request"],
        "minutes": sum(balance["minutes"] for balance in balances),
        "training_minutes": sum(row["minutes"] for row in trainings),
        # The last distinct titles. ``training_minutes`` covers all the records.
        "trainings": [*dict.fromkeys(row["title"] for row in trainings)][-_LISTED_TRAININGS:],
        "star": balances[0]["star"] if person else None,
        "sex": person.get("sex") or None,
        "birth_date": person.get("birth_date") or None,
    }
    entry = outbox_entry(ServiceSummarised, request["nomination_id"], summary, at=context.clock())
    store.reply_once(event["id"], entry)


def _get_person(volunteer_id: str, context: Context) -> Document:
    if person := context.store.replicas.person(volunteer_id):
        return person
    raise Hold(f"volunteer {volunteer_id} is not known yet")
