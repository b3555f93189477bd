"""An administrator confirms the server's time through the API or the status page.

After the clock jumps, workers pause their periodic jobs (a "hold") until the time is confirmed.
``check_clock`` runs a worker's check and returns whether the jobs may run. OTHER is the
administrator's user id.
"""

from datetime import timedelta
from functools import partial

from services.hours.consumers import handlers
from services.hours.workspace.health.operations import report_hold
from shared.messaging.batch import process_events
from shared.storage.clock_guard import ClockGuard
from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import OTHER
from tests.support.contexts import make_context

ADMINISTRATOR = [("administrator", "/")]


def check_clock(service):
    return ClockGuard(
        service.database, service.clock, on_change=partial(report_hold, service.database)
    ).check()


def test_confirmation_is_logged_and_resumes_the_periodic_jobs(service, api, bearer):
    check_clock(service)
    service.clock.advance(days=400)
    assert not check_clock(service)
    headers = bearer(OTHER, ADMINISTRATOR)
    assert api.get("/api/v1/clock", headers=headers).json["held"]

    def confirm(time):
        body = {"time": time.isoformat()}
        return api.post("/api/v1/clock/confirmations", json=body, headers=headers).status_code

    assert confirm(service.clock.now - timedelta(days=400)) == 409
    assert service.database.clock_confirmations.count_documents({}) == 0
    assert confirm(service.clock.now - timedelta(minutes=1)) == 204
    [entry] = service.database.clock_confirmations.find()
    assert (entry["by"], entry["at"]) == (OTHER, service.clock.now)
    name = "hours.confirm_clock"
    process_events(
        name, handlers(make_context(service.store))[name], unpack_events(entry["outbox"])
    )
    assert check_clock(service)
    assert not api.get("/api/v1/clock", headers=headers).json["held"]


def test_form_opened_before_a_clock_jump_is_refused(service, api, visitor):
    browser = visitor(api.application, OTHER, ADMINISTRATOR)
    browser.get("/office/health")
    form = browser.get("/hours/parts/clock").forms[0]
    service.clock.advance(days=1)
    form.submit(status=409)
    assert service.database.clock_confirmations.count_documents({}) == 0
    service.clock.advance(days=-1)
    form.submit(status=303)
    assert service.database.clock_confirmations.distinct("by") == [OTHER]
