"""Helpers that test_import_hours.py shares with other test files."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial

import pytest

from deploy.verify import imported, imported_overlaps, ledger
from deploy.verify.chain import check_hash_chains
from deploy.verify.readers import Databases
from services.volunteers.imports.earlier_hours.operations import crediting
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.spreadsheets import write_csv
from shared.storage.outbox import unpack_events
from tests.integration.hours import conftest as hours
from tests.integration.hours.service import HoursService, organisation
from tests.integration.hours.service import person as person_data
from tests.integration.imports.conftest import VOLUNTEER_SETTINGS, ImportClient
from tests.integration.imports.lists import HEADER, TOWN, person_row
from tests.support.contexts import make_context
from tests.support.pages import open_browser

hours_database, service = hours.hours_database, hours.service
shared_app, app = hours.shared_app, hours.app
SHEN, LI = "沈桂香,13800000002", "李梅,13800000004"
HEADINGS = "姓名,手机号,服务日期,活动名称,服务时长\n"
TABLE = f"{HEADINGS}{SHEN},2019-03-05,敬老探访,2.5\n{SHEN},2012,,120\n{SHEN},,,10\n{LI},2026-05,,3"


@dataclass
class Services:
    """The volunteers and hours services, with the test as their bus."""

    imports: ImportClient
    hours: HoursService
    bearer: Callable
    people: list[dict]

    def coordinator(self, volunteer_id="d" * 24):
        return self.bearer(volunteer_id, [("coordinator", f"/{TOWN}/")])

    def upload(self, table=TABLE, **form):
        return self.imports.run_import(table, **{"source": "志愿汇", **form})

    def upload_once(self, table, **form):
        return self.imports.run_once(table, **{"source": "志愿汇", **form})

    def decide(self, job, action="approve", by="d" * 24):
        """Approve, reject or reverse the import as coordinator ``by``; return the response."""
        path = f"{self.imports.path}/{job['id']}/{action}"
        body = None if action == "approve" else {"reason": "表格有误"}
        return self.imports.client.post(path, json=body, headers=self.coordinator(by))

    def apply(self, job, action="approve", by="d" * 24):
        """Decide, run the worker, deliver its events, and return the import's approval record."""
        response = self.decide(job, action, by)
        assert response.status_code in (200, 202), response.text
        self.imports.work()
        self.deliver()
        return self.imports.get(f"{job['id']}/approval").json

    def events(self):
        groups = self.imports.store.database["earlier_hours"].find()
        return [event for group in groups for event in unpack_events(group.get("outbox", ()))]

    def deliver(self, events=None, name="hours.post_earlier_hours"):
        """Deliver the events twice; by default, replay all there have been."""
        events = 2 * (events or self.events())
        assert process_events(name, self.hours.handlers[name], events) == [Done()] * len(events)

    def balances(self):
        return [self.hours.minutes(person["_id"]) for person in self.people[:2]]

    def faults(self):
        """Return the invariants that ``kindhours verify`` finds violated.

        I1 means that approved rows are missing from the ledger, I3 that the amounts differ.
        """
        databases = Databases(self.imports.store.database, None, self.hours.database, None, None)
        checks = (
            imported.check_imports_posted,
            imported.check_imports_counted_once,
            imported_overlaps.check_imported_times,
            imported.check_imports_approved,
            ledger.check_no_double_counting,
            ledger.check_zero_sums,
            ledger.check_balances,
            check_hash_chains,
        )
        self.hours.verify_ledger()
        return {finding.invariant for check in checks for finding in check(databases)}


@pytest.fixture
def services(volunteers, service, bearer, clock):
    namesakes = [person_row(index, 姓名="王芳", 手机号="13800000006") for index in (6, 8)]
    volunteers.run_import(
        write_csv(HEADER, [person_row(2, 姓名="沈桂香"), person_row(4, 姓名="李梅"), *namesakes])
    )
    people = list(volunteers.store.database["people"].find().sort("_id"))
    service.replicate(OrganisationChanged, organisation("幸福镇", f"/{TOWN}/"))
    service.replicate(
        VolunteerRegistered, *(person_data(person["_id"], f"/{TOWN}/") for person in people)
    )
    work = partial(
        crediting.import_hours, context=make_context(volunteers.store, clock, VOLUNTEER_SETTINGS)
    )
    return Services(replace(volunteers, name="hours", work=work), service, bearer, people)


def browse(app, headers):
    return open_browser(app, headers["Authorization"].removeprefix("Bearer "))
