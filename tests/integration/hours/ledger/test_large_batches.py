"""Large batches update equal balances together, while their events are being built."""

import pytest
from pymongo.errors import OperationFailure

from services.hours.core.ledger.operations import posting
from services.hours.core.ledger.store.accounts import Accounts
from services.hours.core.rules.domain.values import Rules
from services.hours.settings import HoursSettings
from shared.messaging.outcomes import Hold
from shared.storage.mongo import without_snapshots
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import attendance


def shift(day, people, until="10:00"):
    return [
        attendance("09:00", until, name=f"{day}.{n}", volunteer_id=f"v{n}", day=day) for n in people
    ]


def test_only_existing_accounts_with_equal_changes_share_an_update(service):
    service = HoursService(
        service.database, HoursSettings(rules=Rules(stars=(150,))), service.clock
    )
    service.credit(*shift(0, range(10), "11:00"), *shift(0, range(10, 100)))
    service.database.command("profile", 2)
    service.credit(*shift(7, range(98)), *shift(7, [98, 99], "10:01"), *shift(7, range(100, 110)))
    service.database.command("profile", 0)
    shared = [
        row["nModified"]
        for row in without_snapshots(service.database).system.profile.find({"command.multi": True})
    ]
    service.database.system.profile.drop()
    assert sorted(shared) == [10, 88]
    assert [service.minutes(f"v{n}") for n in (0, 10, 98, 100)] == [180, 120, 121, 60]
    assert service.database["accounts"].count_documents({"star": 1}) == 10
    assert len(service.events("star_reached")) == 10
    assert len(service.events("hours_credited")) == 210
    service.verify_ledger()


@pytest.mark.parametrize("step", [(Accounts, "add"), (posting, "pack_events")])
def test_a_failure_in_either_concurrent_step_writes_nothing(service, monkeypatch, step):
    def fail(*_):
        raise OperationFailure("shutting down", code=91)

    with monkeypatch.context() as patch:
        patch.setattr(*step, fail)
        with pytest.raises(Hold):
            service.credit(*shift(0, range(100)))
    assert (service.journals(), service.minutes("v0")) == ([], 0)
    service.credit(*shift(0, range(100)))
    assert service.minutes("v0") == 60
    service.verify_ledger()
