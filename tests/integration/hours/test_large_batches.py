"""Large batches update equal balances together, while their events are being built."""

import pytest
from pymongo.errors import OperationFailure

from services.hours.ledger.operations import posting
from services.hours.ledger.store.accounts import Accounts
from services.hours.rules.domain.values import Rules
from services.hours.settings import HoursSettings
from shared.messaging.outcomes import Hold
from tests.integration.hours.conftest import Bank
from tests.unit.hours.attendances import attendance


def shift(day, people, until="10:00"):
    return [
        attendance("09:00", until, name=f"{day}.{n}", volunteer_id=f"v{n}", day=day) for n in people
    ]


def test_only_existing_accounts_with_equal_changes_share_an_update(bank):
    bank = Bank(bank.database, HoursSettings(rules=Rules(stars=(150,))), bank.clock)
    bank.hear(*shift(0, range(10), "11:00"), *shift(0, range(10, 100)))
    bank.database.command("profile", 2)
    bank.hear(*shift(7, range(98)), *shift(7, [98, 99], "10:01"), *shift(7, range(100, 110)))
    bank.database.command("profile", 0)
    shared = [
        row["nModified"] for row in bank.database.system.profile.find({"command.multi": True})
    ]
    bank.database.system.profile.drop()
    assert sorted(shared) == [10, 88]
    assert [bank.minutes(f"v{n}") for n in (0, 10, 98, 100)] == [180, 120, 121, 60]
    assert bank.database["accounts"].count_documents({"star": 1}) == 10
    assert len(bank.events("star_reached")) == 10
    assert len(bank.events("hours_credited")) == 210
    bank.recount()


@pytest.mark.parametrize("step", [(Accounts, "add"), (posting, "pack_events")])
def test_a_failure_in_either_concurrent_step_writes_nothing(bank, monkeypatch, step):
    def fail(*_):
        raise OperationFailure("shutting down", code=91)

    with monkeypatch.context() as patch:
        patch.setattr(*step, fail)
        with pytest.raises(Hold):
            bank.hear(*shift(0, range(100)))
    assert (bank.journals(), bank.minutes("v0")) == ([], 0)
    bank.hear(*shift(0, range(100)))
    assert bank.minutes("v0") == 60
    bank.recount()
