"""The demo moves its clock only once a correction has made its way back to the ledger."""

import pytest

from deploy.demo.ledger import is_ledger_current
from shared.messaging.batch import Handler
from shared.messaging.outcomes import Hold
from tests.integration.activities.back_entries.overtime import ask, attend
from tests.integration.activities.back_entries.town import at


def keep_in_flight(_batch):
    raise Hold("the worker is slow")


@pytest.mark.parametrize("slow", ["activities.accept_correction", "hours.credit_attendance"])
def test_the_ledger_is_not_current_while_a_worker_has_a_correction(town, monkeypatch, slow):
    town.appoint(town.sun)
    attend(town, town.fang, at(31, 16), at(31, 17))
    request = ask(town, town.fang, at(31, 16), at(31, 16, 40), has_overtime=False)
    handlers = town.county.system.handlers
    assert slow in handlers
    assert is_ledger_current(town.county.db)

    with monkeypatch.context() as patch:
        patch.setitem(handlers, slow, Handler(keep_in_flight))
        town.call(f"POST {request}/check", finding="属实")
        verdict = {"decision": "accept", "reason": "属实"}
        town.county.call(town.sun, f"POST {request}/decide", **verdict)
        town.county.bus.deliver_all()
        assert (town.minutes(town.fang), is_ledger_current(town.county.db)) == (60, False)

    town.settle()
    assert (town.minutes(town.fang), is_ledger_current(town.county.db)) == (40, True)
