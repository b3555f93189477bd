"""A city with a desk at three levels, for the tests of alerts and the public page."""

from datetime import UTC, datetime, timedelta

import bson

from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.casework.rights_desk.cases.incidents import INCIDENTS
from services.registers.settings import RegistersSettings
from services.registers.workspace.case_catalogue.cases import TIMED_TYPES
from shared.cases import CaseRepository
from shared.cases.deadline_job import DeadlineJob
from shared.storage.outbox import unpack_events
from tests.integration.registers import desks
from tests.support.contexts import make_context

MARKER = "机密标记"


class City:
    def __init__(self, store, clock):
        clock.now = datetime(2026, 9, 30, 18, tzinfo=UTC)  # 02:00 on National Day
        self.database, self.clock = store.database, clock
        self.context = make_context(store, clock, settings=RegistersSettings())
        desks.add_organisations(self.database)
        seats = {
            "town": desks.TOWN,
            "county": desks.COUNTY,
            "colleague": desks.COUNTY,
            "city": desks.CITY,
        }
        self.town, self.county, self.colleague, self.city = (
            desks.add_member(self.database, name.title(), desk) for name, desk in seats.items()
        )
        self.director = desks.add_person(self.database, "director", desks.VILLAGE, "organiser")
        self.requests = CaseRepository(HELP_REQUESTS, self.context)
        self.incidents = CaseRepository(INCIDENTS, self.context)
        self._seen = set()

    def job(self):
        return DeadlineJob(TIMED_TYPES, self.context, self.context.store.calendar)

    def wait(self, minutes):
        """Let time pass, and run the job as a restarted worker would."""
        self.clock.now += timedelta(minutes=minutes)
        self.job().run()

    def notified(self, kind="danger_reported"):
        """Name the recipients of the events published since the last call."""
        cases = [*self.database.incidents.find(), *self.database.help_requests.find()]
        events = [
            event
            for case in cases
            for event in unpack_events(case.get("outbox", []))
            if event["type"] == f"registers.{kind}" and event["id"] not in self._seen
        ]
        self._seen |= {event["id"] for event in events}
        return sorted(
            self.database.people.find_one(event["data"]["volunteer_id"])["name"].lower()
            for event in events
        )

    def stores(self, text):
        rows = (
            row
            for name in self.database.list_collection_names()
            for row in self.database[name].find()
        )
        return any(text.encode() in bson.encode(row) for row in rows)


def credentials(user):
    return user.volunteer_id, [(grant.role, grant.organisation_path) for grant in user.grants]
