"""The local MongoDB stays readable while the example's creation switches its journal waits."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from threading import Event

import pytest
from pymongo import MongoClient
from pymongo.errors import OperationFailure
from pymongo.read_concern import ReadConcern

from deploy.local import mongo
from deploy.local.mongo_only import run_mongo_only
from shared.storage import cache_version

pytestmark = pytest.mark.system


def test_snapshot_reads_work_at_once_after_each_switch(tmp_path: Path) -> None:
    """Without a committed snapshot, such a read fails. A retry could hide that."""
    with (
        run_mongo_only(tmp_path) as uri,
        MongoClient(uri, w="majority", retryReads=False) as client,
    ):
        people = client.test.get_collection("people", read_concern=ReadConcern("snapshot"))
        people.insert_one({"_id": "陈晓兰"})
        with mongo.without_journal_waits(uri):
            assert people.find_one() == {"_id": "陈晓兰"}
        assert people.find_one() == {"_id": "陈晓兰"}
        config = client.admin.command("replSetGetConfig")["config"]
        assert config["writeConcernMajorityJournalDefault"]


def test_cache_tokens_that_are_read_during_a_switch_have_a_usable_time(tmp_path: Path) -> None:
    """A process asks for data after that time in every query, for as long as it keeps a token."""
    with (
        run_mongo_only(tmp_path) as uri,
        MongoClient(uri, w="majority", readConcernLevel="majority") as client,
        ThreadPoolExecutor() as pool,
    ):
        cache_version.renew(client.test)
        has_ended = Event()

        def collect_times() -> set:
            times = set()
            while not has_ended.is_set():
                with suppress(OperationFailure):  # a read may fail, as long as nothing is kept
                    if (version := cache_version.load(client.test)).tokens:
                        times.add(version.read_at)
            return times

        readers = [pool.submit(collect_times) for _ in range(4)]
        try:
            for _ in range(20):
                with mongo.without_journal_waits(uri):
                    pass
        finally:
            has_ended.set()
        times = set().union(*(reader.result() for reader in readers))
        assert times
        for read_at in times:
            with client.start_session() as session:
                session.advance_operation_time(read_at)
                assert client.test[cache_version.COLLECTION].find_one(session=session)
