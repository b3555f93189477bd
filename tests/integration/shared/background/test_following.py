"""Work that follows changes runs after each of them, and in full whenever one may be missed."""

import pytest

from shared.background.following import ANY_FIELD, ChangeFeed
from shared.storage import change_stream
from shared.storage.mongo import transaction
from tests.support.databases import shared_client

ALL = "all"


class Worker:
    """A follower of the loans' lenders that has had its first run, and one of any other change."""

    def __init__(self, database):
        self.today = 1
        self.result = None
        self.calls = []
        feed = ChangeFeed(database, lambda: self.today)
        self._follower = feed.follow({"loans": ["lenders"]}, self._work, work_on=self._work_on)
        self.other_job = feed.follow({"loans": ANY_FIELD}, lambda: self.calls.append("other"))
        assert self.run() == [ALL]

    def run(self):
        self.calls = []
        self._follower()
        return self.calls

    def _work(self):
        self.calls.append(ALL)
        return self.result

    def _work_on(self, changes):
        self.calls += [change.record_id for change in changes]
        if isinstance(self.result, Exception):
            raise self.result


@pytest.fixture
def loans(make_database):
    rows = make_database("hours")["loans"]
    rows.insert_one({"_id": "a", "lenders": ["mei", "lan"], "title": "雨伞"})
    return rows


@pytest.fixture
def worker(loans):
    return Worker(loans.database)


@pytest.mark.parametrize(
    "update",
    [
        {"$set": {"lenders.1": "wu"}},
        {"$unset": {"lenders": ""}},
        {"$pop": {"lenders": 1}},
        [{"$set": {"lenders": {"$slice": ["$lenders", 1]}}}],
    ],
)
def test_each_kind_of_update_is_reported_once(worker, loans, update):
    assert worker.run() == []
    loans.update_one({}, update)
    assert worker.run() == ["a"]
    assert worker.run() == []


def test_a_transaction_is_reported_although_another_job_read_the_stream(worker, loans):
    def write(session):
        loans.insert_one({"_id": "b"}, session=session)
        loans.delete_one({"_id": "a"}, session=session)

    transaction(loans.database, write)
    worker.other_job()
    assert worker.run() == ["b", "a"]


def test_other_fields_and_outboxes_cause_no_work(worker, loans):
    worker.other_job()
    loans.update_one({}, {"$push": {"outbox": {"id": "e"}}})
    worker.calls = []
    worker.other_job()
    assert worker.calls == []
    loans.update_one({}, {"$set": {"title": "轮椅"}})
    worker.other_job()
    assert worker.calls == ["other"]
    assert worker.run() == []


def test_a_new_day_compares_everything_once(worker):
    worker.today += 1
    assert [worker.run(), worker.run()] == [[ALL], []]


def test_work_is_repeated_until_it_has_finished(worker):
    worker.today += 1
    worker.result = True
    assert worker.run() == [ALL]
    worker.result = False
    assert [worker.run(), worker.run()] == [[ALL], []]


def test_a_failure_loses_no_change(worker, loans):
    loans.insert_one({"_id": "b"})
    worker.result = ConnectionError()
    with pytest.raises(ConnectionError):
        worker.run()
    worker.result = None
    assert worker.run() == [ALL]


def test_a_flood_or_a_dropped_collection_compares_everything(worker, loans, monkeypatch):
    monkeypatch.setattr(change_stream, "MAX_CHANGES", 2)
    loans.insert_many({"_id": key} for key in "bcd")
    assert [worker.run(), worker.run()] == [[ALL], []]
    loans.drop()
    assert worker.run() == [ALL]


def test_a_stream_that_the_server_closed_resumes_where_it_was(worker, loans, mongo_uri):
    database = shared_client(mongo_uri)[loans.database.name]
    pipeline = [{"$currentOp": {"idleCursors": True}}, {"$match": {"type": "idleCursor"}}]
    [cursor] = [
        row for row in database.client.admin.aggregate(pipeline) if database.name in row["ns"]
    ]
    database.command("killCursors", "$cmd.aggregate", cursors=[cursor["cursor"]["cursorId"]])
    loans.insert_one({"_id": "b"})
    assert worker.run() == ["b"]
