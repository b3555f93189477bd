"""The ledger's round trips: at most 0.03 per new credit in a batch, and one for a balance.

Beside them, a batch checks once whether its cached rules are current.
"""

import pytest
from pymongo import MongoClient

from services.hours.core.ledger.views import get_balance
from services.hours.oversight.public_notices.operations import open_new_notices
from shared.storage import cache_version
from shared.storage.cached_collections import ServiceDatabase
from shared.storage.mongo import Document
from tests.integration.hours.service import HoursService
from tests.support.database_commands import Commands
from tests.support.settable_clock import SettableClock
from tests.unit.hours.attendances import attendance


class LedgerCommands(Commands):
    """Counts the checks of the cache's version apart from the other commands."""

    version_checks = 0

    def started(self, event):
        if event.command.get("find") == cache_version.COLLECTION:
            self.version_checks += 1
        else:
            super().started(event)


@pytest.fixture
def commands() -> Commands:
    return LedgerCommands()


@pytest.fixture
def counted_service(
    service: HoursService, mongo_uri: str, clock: SettableClock, commands: Commands
) -> HoursService:
    client: MongoClient[Document] = MongoClient(
        mongo_uri, tz_aware=True, w="majority", event_listeners=[commands]
    )
    database = ServiceDatabase(client, service.database.name, "hours")
    cache_version.renew(database)
    counted = HoursService(database, service.settings, clock)
    counted.store.rules.book()
    counted.store.calendar.days()
    return counted


ONE_ROUND = ["find", "find", "update", "insert", "commitTransaction"]


def test_a_batch_of_200_takes_five_round_trips(
    counted_service: HoursService, commands: Commands
) -> None:
    history = [attendance(name=f"{n}", volunteer_id=f"v{n}", day=n % 3) for n in range(200)]
    commands.names.clear()
    commands.version_checks = 0
    counted_service.credit(*history)
    assert commands.names == ONE_ROUND
    assert commands.version_checks == 1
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
