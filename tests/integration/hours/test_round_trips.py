"""What a batch costs MongoDB, counted: at most 0.03 commands a credit; and a balance."""

import pytest
from pymongo import MongoClient

from services.hours.ledger.views.balance import get_balance
from services.hours.notices.operations import open_new_notices
from shared.storage.mongo import Document
from tests.conftest import SettableClock
from tests.database_commands import Commands
from tests.integration.hours.conftest import Bank
from tests.unit.hours.attendances import attendance


@pytest.fixture
def counter() -> Commands:
    return Commands()


@pytest.fixture
def counted_bank(bank: Bank, mongo_uri: str, clock: SettableClock, counter: Commands) -> Bank:
    client: MongoClient[Document] = MongoClient(
        mongo_uri, tz_aware=True, w="majority", event_listeners=[counter]
    )
    found = Bank(client[bank.database.name], bank.settings, clock)
    found.store.rules.book()  # one more round trip every few seconds, however many credits
    return found


ONE_ROUND = ["find", "find", "update", "insert", "commitTransaction"]


def test_a_batch_of_200_takes_five_round_trips(counted_bank: Bank, counter: Commands) -> None:
    told = [attendance(name=f"{n}", volunteer_id=f"v{n}", day=n % 3) for n in range(200)]
    counter.names.clear()
    counted_bank.hear(*told)
    assert counter.names == ONE_ROUND
    more = [
        attendance(name=f"b{n}", volunteer_id=f"v{n}", day=10, shift_id="b") for n in range(198)
    ]
    counter.names.clear()
    counted_bank.hear(*more, *told[:2])
    assert counter.names == ONE_ROUND, "repeats cost nothing more"
    assert len(counter.names) / 198 <= 0.03


def test_a_batch_of_repeats_only_reads(counted_bank: Bank, counter: Commands) -> None:
    told = [attendance(name=f"{n}", volunteer_id=f"v{n}") for n in range(50)]
    counted_bank.hear(*told)
    counter.names.clear()
    counted_bank.hear(*told)
    assert counter.names == ["find", "commitTransaction"]


def test_a_balance_takes_one(counted_bank: Bank, counter: Commands, clock: SettableClock) -> None:
    counted_bank.hear(attendance(volunteer_id="v"))
    counter.names.clear()
    assert get_balance("v", clock().date(), store=counted_bank.store)["attendances"] == 1
    assert counter.names == ["find"]


def test_corrections_and_overlaps_take_a_few_more(counted_bank: Bank, counter: Commands) -> None:
    told = [attendance(name=f"{n}", volunteer_id=f"v{n}") for n in range(200)]
    counted_bank.hear(*told)
    counter.names.clear()
    counted_bank.hear(*({**one, "revision": 2} for one in told))
    assert len(counter.names) == 8
    counted_bank.recount()


def test_small_blocks_share_the_round_trips_of_opening_notices(counted_bank, counter):
    for number in range(12):
        counted_bank.hear(attendance(name=f"{number}", volunteer_id=f"v{number}"))
    counter.names.clear()
    assert open_new_notices(context=counted_bank.context) == 12
    assert len(counter.names) <= 10
    assert counted_bank.database["notices"].count_documents({}) == 12
    assert open_new_notices(context=counted_bank.context) == 0
