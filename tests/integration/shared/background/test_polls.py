"""The frequent jobs that start senders and processes read no record that is not due.

The simulated county runs none of them, so tests/simulation/test_frequent_jobs.py leaves them out.
"""

from datetime import timedelta

import pytest

from services.notifications.channels.domain.channels import ALERT_KINDS, EMAIL
from services.notifications.channels.store import deliveries
from shared.storage import archives
from shared.storage.indexes import sync_indexes
from tests.support.database_commands import count_examined
from tests.support.moments import START

SOON = START + timedelta(minutes=1)
LANE_FIELDS = {
    "alerts": {"kind": min(ALERT_KINDS)},
    "codes": {"kind": "code", "until": SOON},
    "notices": {"kind": "reminder"},
}


@pytest.mark.parametrize("lane", LANE_FIELDS)
def test_a_sender_reads_no_delivery_that_was_sent_or_is_due_later(make_database, lane):
    database = make_database("notifications")
    sync_indexes(database, {deliveries.COLLECTION: deliveries.INDEXES})
    states = ({"state": "sent", "settled_at": START}, {"state": "waiting", "due_at": SOON})
    database[deliveries.COLLECTION].insert_many(LANE_FIELDS[lane] | state for state in states * 20)
    queue = deliveries.Deliveries(database, EMAIL)

    def poll():
        assert not queue.any_due(START, lane=lane)
        assert not queue.lease(START, SOON, 10, lane=lane)

    assert count_examined(database, poll).documents == 0


def test_the_archiver_is_not_started_by_reading_every_package(make_database):
    database = make_database("activities")
    sync_indexes(database, {archives.PACKAGES: archives.INDEXES[archives.PACKAGES]})
    packages = (
        {"state": "expired", "has_files": False, "expires_at": START},
        {"state": "ready", "has_files": True, "expires_at": SOON},
    )
    database[archives.PACKAGES].insert_many(dict(package) for package in packages * 20)
    store = archives.ArchiveStore(database)

    assert count_examined(database, lambda: store.has_work(START)).documents == 0
    assert [store.has_work(START), store.has_work(SOON)] == [False, True]
