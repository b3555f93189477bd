"""A completed import's error report and edits are encrypted, and an erasure still reaches them."""

import pytest

from services.volunteers.jobs import jobs as list_jobs
from shared.contracts.notifications import NotificationsDataProcessed
from shared.imports import jobs
from tests.integration.imports.installation import Installation
from tests.support.moments import START
from tests.support.settable_clock import SettableClock
from tests.unit.notifications.events import event

pytestmark = pytest.mark.slow

TABLE = "姓名,性别,出生日期,同意\n李玫,女,1970-01-01,是\n周兰,女,暂住娘家,是\n钱芳,女,问李梅,是\n"


@pytest.fixture(scope="module")
def installation(settings_for):
    services = Installation(settings_for, SettableClock(START))
    yield services
    services.close()


@pytest.fixture
def office(installation, bearer, clock):
    installation.clock.now = clock()
    installation.reset(bearer)
    return installation


def import_with_errors(office):
    job = office.run_import("volunteers", TABLE, {"cells": {"A2": "李梅"}}, accept_valid=True)
    assert (job["state"], job["accepted"], job["refused"]) == ("done", 1, 2)
    return job


def read_values(office, job):
    return [problem["value"] for problem in office.finish("volunteers", job["id"])["problems"]]


def read_stored(office):
    return str([*office.database("volunteers")[jobs.COLLECTION].find()])


def test_the_report_and_the_edits_are_not_stored_in_clear(office):
    job = import_with_errors(office)
    assert read_values(office, job) == ["暂住娘家", "问李梅"]
    assert not any(text in read_stored(office) for text in ("娘家", "李梅"))


def test_an_erasure_removes_her_from_the_report_and_keeps_the_rest(office):
    job = import_with_errors(office)
    context = office.contexts["volunteers"]
    her = context.store.database["people"].find_one({"name": "李梅"})
    body = {"number": her["number"], "received": "in_person"}
    request = office.call("volunteers", "POST", f"volunteers/{her['_id']}/erasure", json=body).json
    office.work()
    stored = context.store.database["data_requests"].find_one()
    assert stored, request
    reply = {"request_id": stored["_id"], "retained": 0}
    office.deliver([event(NotificationsDataProcessed, **reply)])
    assert read_values(office, job) == ["暂住娘家", "问***"]


def test_the_worker_encrypts_the_report_of_an_earlier_release(office):
    job = import_with_errors(office)
    earlier = {"$set": {"problems": job["problems"]}, "$unset": {"report": ""}}
    office.database("volunteers")[jobs.COLLECTION].update_one({"_id": job["id"]}, earlier)
    scheduled = {row.name: row for row in list_jobs(office.contexts["volunteers"])}
    scheduled["seal_import_reports"].work()
    assert "娘家" not in read_stored(office)
    assert read_values(office, job) == ["暂住娘家", "问李梅"]
