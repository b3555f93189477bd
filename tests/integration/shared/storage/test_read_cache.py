"""The read cache saves queries, and never shows a request older data than MongoDB had at its start.

``elsewhere`` is a connection of its own, used outside the reader's scope, as another process's is.
"""

import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextvars import Context

import pytest
from flask_smorest import Blueprint
from pymongo import ReplaceOne, UpdateOne
from pymongo.errors import DuplicateKeyError

from shared.background.jobs import Job, JobRunner
from shared.messaging.batch import Handler, ReceivedEvent, process_received
from shared.replicas.volunteers import Replicas
from shared.storage import cache_version, cached_collections, read_cache, transactions
from shared.storage.batching import Batcher
from shared.storage.format import Format, migrate
from shared.storage.mongo import Busy, connect, one_snapshot, transaction, without_snapshots
from shared.storage.read_cache import cacheable, cached_reads
from shared.web import allow
from shared.web.app import create_app
from tests.support.database_commands import count_queries, record_commands

TOWN = {"_id": "town", "name": "东镇", "path": "/town/"}
RENAME = {"$set": {"name": "新镇"}}
RENAMED = TOWN | RENAME["$set"]
VILLAGE = {"_id": "village", "name": "山村", "path": "/town/village/"}
WRITES = {
    "insert_one": lambda rows: rows.insert_one(dict(VILLAGE)),
    "insert_many": lambda rows: rows.insert_many(dict(row) for row in [VILLAGE]),
    "replace_one": lambda rows: rows.replace_one({"_id": "town"}, RENAMED),
    "update_one": lambda rows: rows.update_one({"_id": "town"}, RENAME),
    "upsert": lambda rows: rows.update_one({"_id": "village"}, RENAME, upsert=True),
    "update_many": lambda rows: rows.update_many({}, RENAME),
    "delete_one": lambda rows: rows.delete_one({"_id": "town"}),
    "delete_many": lambda rows: rows.delete_many({}),
    "bulk_write": lambda rows: rows.bulk_write([UpdateOne({"_id": "town"}, RENAME)]),
    "bulk upsert": lambda rows: rows.bulk_write([ReplaceOne({"_id": "village"}, {}, upsert=True)]),
    "find_one_and_update": lambda rows: rows.find_one_and_update({"_id": "town"}, RENAME),
    "find and upsert": lambda rows: rows.find_one_and_update({"_id": "new"}, RENAME, upsert=True),
    "find_one_and_replace": lambda rows: rows.find_one_and_replace({"_id": "town"}, RENAMED),
    "find_one_and_delete": lambda rows: rows.find_one_and_delete({"_id": "town"}),
    "drop": lambda rows: rows.drop(),
    "with options": lambda rows: rows.with_options().update_many({}, RENAME),
    "without snapshots": lambda rows: without_snapshots(rows.database)[rows.name].delete_many({}),
    "get_collection": lambda rows: rows.database.get_collection(rows.name).delete_many({}),
    "transaction": lambda rows: transaction(
        rows.database, lambda session: rows.update_many({}, RENAME, session=session)
    ),
}


@pytest.fixture
def settings(make_settings):
    return make_settings("hours")


@pytest.fixture
def database(settings):
    database = connect(settings)
    database["organisations"].insert_one(dict(TOWN))
    yield database
    database.client.close()


@pytest.fixture
def elsewhere(settings):
    """A function that applies ``work`` to a collection as another process would."""
    other = connect(settings)
    yield lambda work, name="organisations": Context().run(work, other[name])
    other.client.close()


def rename(rows):
    rows.update_one({"_id": "town"}, RENAME)


def town_name(database):
    return database["organisations"].find_one({"_id": "town"})["name"]


def read_in_every_way(database):
    rows = database["organisations"]
    return [
        rows.find_one({"_id": "town"}),
        rows.find_one({"name": "东镇"}, ["path"]),
        rows.find({"_id": {"$in": ["village", "town", "new", "town"]}}).to_list(),
        rows.find({"_id": {"$in": ["town"]}}, {"_id": 0}).to_list(),
        list(rows.find({}, ["name"]).sort("_id", -1).limit(5)),
        list(rows.find({}, ["name"]).sort("_id", -1).skip(1)),
        rows.distinct("name"),
        rows.count_documents({}),
    ]


def in_request(work, *arguments):
    with cached_reads():
        return work(*arguments)


def test_a_later_request_reads_only_the_version(database):
    assert in_request(read_in_every_way, database) == read_in_every_way(database)
    assert count_queries(database, lambda: in_request(read_in_every_way, database)) == 1
    assert in_request(read_in_every_way, database) == read_in_every_way(database)


@pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)
def test_the_next_request_sees_any_write(database, elsewhere, write):
    before = in_request(read_in_every_way, database)
    elsewhere(write)
    assert in_request(read_in_every_way, database) == read_in_every_way(database) != before


def test_the_next_request_sees_a_write_of_another_process(database, settings):
    script = (
        "import sys; from shared.settings import Settings; from shared.storage.mongo import connect"
        "\ndatabase = connect(Settings('hours', sys.argv[1], sys.argv[2], '', '', ''))"
        "\ndatabase['organisations'].update_many({}, {'$set': {'name': 'merged'}})"
    )
    assert in_request(town_name, database) == "东镇"
    subprocess.run([sys.executable, "-c", script, settings.mongo_uri, database.name], check=True)
    assert in_request(town_name, database) == "merged"


def test_each_request_batch_and_job_checks_the_version_once(database, elsewhere, settings, clock):
    names = []

    def read_twice(*_):
        names.extend([town_name(database), town_name(database)])

    routes = Blueprint("town", __name__)
    routes.get("/town")(allow("public")(lambda: read_twice() or {}))
    app = create_app(settings, title="Test", blueprints=[routes], database=database, clock=clock)
    entry_points = (
        lambda: app.test_client().get("/town"),
        lambda: process_received(Handler(read_twice), [ReceivedEvent({}, None)]),
        JobRunner(Job("read", 1, read_twice, on_any_clock=True), lambda: True, None).run_once,
    )
    for number, run in enumerate(entry_points):
        run()
        assert count_queries(database, run) == 1
        elsewhere(lambda rows, name=number: rows.update_many({}, {"$set": {"name": name}}))
        run()
        assert names[-2:] == [number, number]


def test_a_scope_that_has_written_sees_what_others_committed_before(database, elsewhere):
    """So whoever takes a lock and then reads is not told what was true before the lock."""
    with cached_reads():
        assert town_name(database) == "东镇"
        elsewhere(rename)
        database["leases"].insert_one({"_id": "lock"})
        assert town_name(database) == "新镇"


def test_a_failed_write_also_ends_what_a_scope_knows(database, elsewhere):
    with cached_reads():
        assert database["people"].find_one({"_id": "mei"}) is None
        elsewhere(lambda rows: rows.insert_one({"_id": "mei"}), "people")
        with pytest.raises(DuplicateKeyError):
            database["people"].insert_one({"_id": "mei"})
        assert database["people"].find_one({"_id": "mei"}) == {"_id": "mei"}


def test_a_transaction_checks_the_version_again(database, elsewhere):
    with cached_reads():
        assert town_name(database) == "东镇"
        elsewhere(rename)
        assert transaction(database, lambda _: town_name(database)) == "新镇"


def test_a_transaction_reads_again_after_taking_its_lock(database, elsewhere):
    def work(session):
        before = town_name(database)
        elsewhere(rename)
        database["leases"].insert_one({"_id": "lock"}, session=session)
        return before, town_name(database)

    assert transaction(database, work) == ("东镇", "新镇")


def test_a_transaction_sees_its_own_write_and_others_see_it_after_the_commit(database):
    rows = database["organisations"]

    def work(session):
        rows.update_one({"_id": "town"}, RENAME, session=session)
        return rows.find_one({"_id": "town"}, session=session)["name"], town_name(database)

    with cached_reads():
        assert town_name(database) == "东镇"
        assert transaction(database, work) == ("新镇", "东镇")
        assert town_name(database) == "新镇"


def test_a_transaction_that_is_rolled_back_leaves_nothing_in_the_cache(database):
    rows = database["organisations"]

    def work(session):
        rows.update_one({"_id": "town"}, RENAME, session=session)
        assert rows.distinct("name", session=session) == ["新镇"]
        raise LookupError

    with cached_reads():
        with pytest.raises(LookupError):
            transaction(database, work)
        assert rows.distinct("name") == ["东镇"]


def test_a_slow_reader_leaves_no_outdated_reply_to_later_requests(database, elsewhere):
    def names():
        return [row["name"] for row in database["organisations"].find({})]

    with cached_reads():
        documents = database["organisations"].find({})
        assert next(documents) == TOWN
        elsewhere(rename)
        assert Context().run(in_request, names) == ["新镇"]
        assert list(documents) == []  # only now does the slow reader store its reply
    assert in_request(names) == ["新镇"]


def test_a_loop_that_writes_reads_every_batch_of_its_query(database):
    rows = database["organisations"]
    rows.insert_many({"_id": str(number)} for number in range(5))
    with cached_reads():
        for row in rows.find({}).batch_size(2):
            rows.update_one({"_id": row["_id"]}, RENAME)
        assert [row["name"] for row in rows.find({}).batch_size(2)] == ["新镇"] * 6


def test_a_write_whose_token_cannot_be_stored_does_not_happen(database, monkeypatch):
    def die(*_):
        raise SystemExit

    monkeypatch.setattr(cache_version, "record_change", die)
    with pytest.raises(SystemExit):
        rename(database["organisations"])
    assert town_name(database) == "东镇"


def test_a_write_that_changes_nothing_keeps_the_version(database):
    state = {"organisation_id": "town", "revision": 1, "name": "东镇"}
    replica = Replicas(database).kept["organisations"]
    replica.keep([state])
    version = cache_version.load(database).tokens
    replica.keep([state])
    replica.rows.update_one({"_id": "unknown"}, RENAME)
    assert cache_version.load(database).tokens == version


def test_concurrent_writers_all_succeed(database):
    def count(_):
        database["organisations"].update_one({"_id": "town"}, {"$inc": {"count": 1}})
        database["site"].update_one({"_id": "site"}, {"$inc": {"count": 1}}, upsert=True)
        return in_request(database["site"].find_one, {"_id": "site"})

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(count, range(20)))
    assert in_request(database["organisations"].find_one, {"_id": "town"})["count"] == 20
    assert in_request(database["site"].find_one, {"_id": "site"})["count"] == 20


def test_a_restore_and_its_migration_end_every_cache(database):
    """A restore loads the backup's version, and may be read while other documents are missing."""
    unwatched = database.client[database.name]["organisations"]
    unwatched.delete_many({})
    assert in_request(database["organisations"].find_one, {"_id": "town"}) is None
    unwatched.insert_one(dict(TOWN))
    migrate(database, Format({}))
    assert in_request(town_name, database) == "东镇"


def test_a_version_is_never_used_twice(database):
    """A counter would repeat itself when changes follow a restore of older data."""
    unwatched = database.client[database.name]
    backup = cache_version.load(database).tokens
    rename(database["organisations"])
    assert in_request(town_name, database) == "新镇"
    for name, token in backup.items():
        unwatched[cache_version.COLLECTION].replace_one({"_id": name}, {"token": token})
    database["organisations"].update_one({"_id": "town"}, {"$set": {"name": "西镇"}})
    assert in_request(town_name, database) == "西镇"


def test_nothing_is_kept_without_a_version(database):
    unwatched = database.client[database.name]
    unwatched[cache_version.COLLECTION].delete_many({})
    assert in_request(town_name, database) == "东镇"
    rename(unwatched["organisations"])
    assert in_request(town_name, database) == "新镇"


def test_a_change_by_hand_is_seen_when_the_replies_are_too_old(database, monkeypatch):
    assert in_request(town_name, database) == "东镇"
    rename(database.client[database.name]["organisations"])
    monkeypatch.setattr(cached_collections, "_MAX_AGE_SECONDS", -1)
    assert in_request(town_name, database) == "新镇"


def test_a_long_scope_checks_the_version_again(database, elsewhere, monkeypatch):
    with cached_reads():
        assert town_name(database) == "东镇"
        elsewhere(rename)
        monkeypatch.setattr(read_cache, "SCOPE_SECONDS", -1)
        assert town_name(database) == "新镇"


def test_a_snapshot_sees_its_own_moment_whatever_others_have_cached(database, elsewhere):
    with cached_reads():
        assert database["organisations"].count_documents({}) == 1  # this request has the version
        earlier_request = read_cache.current_scope.get()
        with one_snapshot(database):
            elsewhere(rename)
            assert Context().run(_in_scope, earlier_request, town_name, database) == "新镇"
            assert town_name(database) == "东镇"
        assert town_name(database) == "新镇"


def _in_scope(scope, work, *arguments):
    read_cache.current_scope.set(scope)
    return work(*arguments)


def test_a_group_commit_does_not_use_what_a_caller_read_before(database, elsewhere):
    def process(calls):
        return [(town_name(database), call.run(town_name, database)) for call in calls]

    with cached_reads():
        assert town_name(database) == "东镇"
        elsewhere(rename)
        assert Batcher().submit("key", None, process) == ("新镇", "新镇")


def test_a_caller_sees_what_the_leader_of_her_batch_wrote(database, monkeypatch):
    batcher = Batcher()
    monkeypatch.setattr("shared.storage.batching._GATHER_SIZE", 2)
    monkeypatch.setattr("shared.storage.batching._GATHER_SECONDS", 60)
    batcher._crowded_until["key"] = float("inf")  # the leader waits for a second caller

    def process(calls):
        rename(database["organisations"])
        return [len(calls)] * len(calls)

    with ThreadPoolExecutor(1) as pool, cached_reads():
        assert town_name(database) == "东镇"
        leader = pool.submit(batcher.submit, "key", None, process)
        while "key" not in batcher._queues:
            time.sleep(0.01)
        assert batcher.submit("key", None, process) == leader.result() == 2
        assert town_name(database) == "新镇"


def test_a_request_reads_each_person_once_and_the_next_reads_her_again(database, elsewhere):
    people = Replicas(database, people=("name",))
    database["people"].insert_many({"_id": key, "name": key} for key in ("mei", "lan"))

    def read():
        both = people.people(["mei", "lan", "nobody"])
        assert [people.person("mei"), people.person("nobody")] == [both["mei"], None]
        return people.person("lan")["name"]

    assert count_queries(database, lambda: in_request(read)) == 1
    elsewhere(lambda rows: rows.update_one({"_id": "lan"}, RENAME), "people")
    assert in_request(read) == "新镇"


def test_a_lookup_runs_once_until_the_scope_writes(database):
    name_of = cacheable(town_name)
    with cached_reads():
        assert name_of(database) == "东镇"
        rename(database["organisations"])
        assert name_of(database) == "新镇"
    count = cacheable(lambda store: store["shifts"].count_documents({}))
    assert (
        count_queries(database, lambda: in_request(lambda: count(database) + count(database))) == 1
    )


def test_a_caller_cannot_change_what_others_read(database):
    for _ in range(2):
        in_request(database["organisations"].find_one, {"_id": "town"})["name"] = "changed"
        in_request(lambda: next(database["organisations"].find({})))["name"] = "changed"
    assert in_request(read_in_every_way, database) == read_in_every_way(database)


@pytest.mark.parametrize("name", ["organisations", "people"])
def test_a_query_can_be_used_as_a_cursor(database, name):
    database["people"].insert_one(dict(TOWN))
    with cached_reads():
        for _ in range(2):
            with database[name].find({"name": "东镇"}, batch_size=1) as rows:
                assert list(rows) == [TOWN]
        assert database[name].find({}).sort("name")[0] == TOWN
        assert database[name].find({}).distinct("name") == ["东镇"]


def test_a_search_for_people_is_repeated_within_a_request(database, elsewhere):
    with cached_reads():
        assert database["people"].find_one({"name": "林梅"}) is None
        elsewhere(lambda rows: rows.insert_one({"_id": "mei", "name": "林梅"}), "people")
        assert database["people"].count_documents({"name": "林梅"}) == 1
        assert database["people"].find_one({"name": "林梅"})["_id"] == "mei"


def test_a_reply_that_was_read_in_part_is_not_kept(database):
    rows = database["organisations"]
    rows.insert_one(dict(VILLAGE))
    in_request(lambda: next(rows.find({})))
    assert len(in_request(lambda: rows.find({}).to_list())) == 2


def test_the_cache_is_bounded_in_a_city(database):
    rows = database["organisations"]
    ids = [f"{number:024x}" for number in range(3_000)]
    rows.insert_many({"_id": key, "name": "村" * 100, "path": f"/town/{key}/"} for key in ids)
    for limit in range(2_990, 3_000):  # each reply has more than a megabyte
        assert len(in_request(lambda n=limit: rows.find({}, limit=n).to_list())) == limit
        replies = cached_collections.process_replies["hours", "organisations"]
        assert 0 < sum(len(reply) for _, reply in replies.items()) <= read_cache.MAX_BYTES


def test_a_reply_beyond_the_limit_is_returned_whole(database, monkeypatch):
    monkeypatch.setattr(read_cache, "MAX_BYTES", 10)
    database["organisations"].insert_one(dict(VILLAGE))
    for _ in range(2):
        assert in_request(read_in_every_way, database) == read_in_every_way(database)
    assert cached_collections.process_replies["hours", "organisations"].items() == []


CACHED_QUERIES = {
    "by id": lambda rows: rows.find_one({"_id": "town"}),
    "search": lambda rows: rows.find({"name": "东镇"}).to_list(),
    "distinct": lambda rows: rows.distinct("name"),
    "count": lambda rows: rows.count_documents({}),
}


@pytest.mark.parametrize("query", CACHED_QUERIES.values(), ids=CACHED_QUERIES)
def test_a_cached_query_asks_for_data_no_older_than_its_token(database, settings, query):
    before_token = cache_version.load(database).read_at
    with (
        record_commands(settings.mongo_uri, database.name, "hours") as (recorded, commands),
        cached_reads(),
    ):
        assert query(recorded["organisations"])
        assert commands.sent[-1]["readConcern"]["afterClusterTime"] >= before_token


def test_a_write_to_a_cached_collection_gives_up_like_any_transaction(database, monkeypatch):
    monkeypatch.setitem(transactions.transaction.__kwdefaults__, "patience", 0.05)
    with database.client.start_session() as blocker, blocker.start_transaction():
        database["organisations"].update_one({"_id": "town"}, RENAME, session=blocker)
        with pytest.raises(Busy):
            database["organisations"].delete_one({"_id": "town"})
