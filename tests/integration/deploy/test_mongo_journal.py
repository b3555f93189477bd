"""The local MongoDB stays readable while the example's creation switches its journal waits."""

from pathlib import Path

import pytest
from pymongo import MongoClient
from pymongo.read_concern import ReadConcern

from deploy.local import mongo
from deploy.local.mongo_only import run_mongo_only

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
