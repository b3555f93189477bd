"""MongoDB round trips: at most 0.03 per new credit in a batch, and one for a balance."""

import pytest
from pymongo import MongoClient

from services.hours.ledger.views.balance import get_balance
from services.hours.public_notices.operations import open_new_notices
from shared.storage.mongo import Document
from tests.conftest import SettableClock
from tests.database_commands import Commands
from tests.integration.hours.service import HoursService
from tests.unit.hours.attendances import attendance


@pytest.fixture
def commands() -> Commands:
    return Commands()


@pytest.fixture
def counted_service(
    service: HoursService, mongo_uri: str, clock: SettableClock, commands: Commands
) -> HoursService:
    client: MongoClient[Document] = MongoClient(
        mongo_uri, tz_aware=True, w="majority", event_listeners=[commands]
    )
    counted = HoursService(client[service.database.name], service.settings, clock)
    counted.store.rules.book()  # one more round trip every few seconds, however many credits
    return counted


ONE_ROUND = ["find", "find", "update", "insert", "commitTransaction"]


def test_a_batch_of_200_takes_five_round_trips(
    counted_service: HoursService, commands: Commands
) -> None:
    history = [attendance(name=f"{n}", volunteer_id=f"v{n}", day=n % 3) for n in range(200)]
    commands.names.clear()
    counted_service.credit(*history)
    assert commands.names == ONE_ROUND
    more = [
        attendance(name=f"b{n}", volunteer_id=f"v{n}", day=10, shift_id="b") for n in range(198)
    ]
    commands.names.clear()
    counted_service.credit(*more, *history[:2])
    assert commands.names == ONE_ROUND, "duplicates add no round trip"
    assert len(commands.names) / 198 <= 0.03


def test_batch_of_duplicates_only_reads(counted_service: HoursService, commands: Commands) -> None:
    history = [attendance(name=f"{n}", volunteer_id=f"v{n}") for n in range(50)]
    counted_service.credit(*history)
    commands.names.clear()
    counted_service.credit(*history)
    assert commands.names == ["find", "commitTransaction"]


def test_balance_takes_one_round_trip(
    counted_service: HoursService, commands: Commands, clock: SettableClock
) -> None:
    counted_service.credit(attendance(volunteer_id="v"))
    commands.names.clear()
    assert get_balance("v", clock().date(), store=counted_service.store)["attendances"] == 1
    assert commands.names == ["find"]


def test_batch_of_corrections_takes_eight_round_trips(
    counted_service: HoursService, commands: Commands
) -> None:
    history = [attendance(name=f"{n}", volunteer_id=f"v{n}") for n in range(200)]
    counted_service.credit(*history)
    commands.names.clear()
    counted_service.credit(*({**data, "revision": 2} for data in history))
    assert len(commands.names) == 8
    counted_service.verify_ledger()


def test_twelve_batches_go_on_public_notice_in_fewer_than_twelve_round_trips(
    counted_service, commands
):
    """Each batch of credits gets one public notice, and the job opens many at once."""
    for number in range(12):
        counted_service.credit(attendance(name=f"{number}", volunteer_id=f"v{number}"))
    commands.names.clear()
    assert open_new_notices(context=counted_service.context) == 12
    assert len(commands.names) <= 10
    assert counted_service.database["notices"].count_documents({}) == 12
    assert open_new_notices(context=counted_service.context) == 0
