"""An idle worker notices every write, either by its first query or on the change stream."""

import pytest
from pymongo import MongoClient

from deploy.local.embedded import temporary_mongo
from shared.storage import change_stream


@pytest.mark.slow
def test_a_write_that_is_not_yet_committed_when_the_stream_opens_wakes_the_worker(monkeypatch):
    """With a journal, an unconfirmed write is invisible to queries until the next flush."""
    monkeypatch.setattr(change_stream, "_WAIT_MILLISECONDS", 500)
    with (
        temporary_mongo(durable=True) as uri,
        MongoClient(uri, w=1, readConcernLevel="majority") as client,
    ):
        for number in range(30):
            client.test.records.insert_one({"_id": number})
            with change_stream.watch_writes(client.test) as wait_for_write:
                is_visible = client.test.records.find_one({"_id": number})
                assert is_visible or any(wait_for_write() for _ in range(20)), number
