"""An administrator confirms the server's time through the API or the status page."""

from datetime import timedelta
from functools import partial

from services.hours.consumers import handlers
from services.hours.health.operations import report_hold
from shared.messaging.batch import process_events
from shared.storage.clock_guard import ClockGuard
from shared.storage.outbox import unpack_events
from tests.contexts import context_of
from tests.integration.hours.matrix import OTHER

ADMINISTRATOR = [("administrator", "/")]


def check_clock(bank):
    return ClockGuard(
        bank.database, bank.clock, on_change=partial(report_hold, bank.database)
    ).check()


def test_confirmation_is_logged_and_ends_the_hold(bank, api, bearer):
    check_clock(bank)
    bank.clock.advance(days=400)
    assert not check_clock(bank)
    headers = bearer(OTHER, ADMINISTRATOR)
    assert api.get("/api/v1/clock", headers=headers).json["held"]

    def confirm(time):
        body = {"time": time.isoformat()}
        return api.post("/api/v1/clock/confirmations", json=body, headers=headers).status_code

    assert confirm(bank.clock.now - timedelta(days=400)) == 409
    assert bank.database.clock_confirmations.count_documents({}) == 0
    assert confirm(bank.clock.now - timedelta(minutes=1)) == 204
    [entry] = bank.database.clock_confirmations.find()
    assert (entry["by"], entry["at"]) == (OTHER, bank.clock.now)
    name = "hours.confirm_clock"
    process_events(name, handlers(context_of(bank.store))[name], unpack_events(entry["outbox"]))
    assert check_clock(bank)
    assert not api.get("/api/v1/clock", headers=headers).json["held"]


def test_form_from_before_another_jump_is_refused(bank, api, visitor):
    browser = visitor(api.application, OTHER, ADMINISTRATOR)
    browser.get("/office/health")
    form = browser.get("/hours/parts/clock").forms[0]
    bank.clock.advance(days=1)
    form.submit(status=409)
    assert bank.database.clock_confirmations.count_documents({}) == 0
    bank.clock.advance(days=-1)
    form.submit(status=303)
    assert bank.database.clock_confirmations.distinct("by") == [OTHER]
