"""Helpers that test_powers.py shares with other test files."""

from services.registers.jobs import jobs
from services.volunteers.consumers import handlers
from services.volunteers.core.people.operations import list_powers
from shared.messaging.batch import process_events
from shared.storage.outbox import unpack_events
from tests.integration.registers.federation import reversed_twice


def replicated_powers(federation, person_id):
    """Publish, deliver every event so far twice and backwards, and return the person's powers."""
    next(job for job in jobs(federation.office.context) if job.name == "publish_powers").work()
    rows = federation.office.database.published_powers.find()
    events = unpack_events(entry for row in rows for entry in row["outbox"])
    volunteers, name = federation.volunteers_app, "volunteers.keep_powers"
    process_events(name, handlers(volunteers.context)[name], reversed_twice([*events]))
    powers = list_powers(volunteers.store.people.get(person_id), volunteers.store)
    return [(power["kind"], power["organisation_id"]) for power in powers]
