"""Migrations bring data to the current format, and resume after an interruption.

A format is a version of a service's stored data, with the steps that lead to it: FIRST, SECOND and
THIRD stand for three releases. ``find_incompatibility`` returns why a release cannot start on the
database, or None. ``plan`` lists the pending steps. ``check_migration`` is the check that tests run
on a step: it interrupts and repeats it, and returns the migrated documents.
"""

import threading
import time
from collections.abc import Callable

import pytest

from shared.storage import format as formats
from shared.storage import kernel
from shared.storage.format import (
    Format,
    Migration,
    Progress,
    Unfit,
    describe_pending,
    find_incompatibility,
    migrate,
    rewrite,
)
from shared.storage.mongo import Db
from tests.support.migrations import check_migration

FIRST = Format({})


def split_names(database: Db, progress: Progress) -> None:
    """Split each name into a family name and a given name."""
    rewrite(
        database["people"],
        {"name": {"$exists": True}},
        lambda one: {"$set": {"family": one["name"][0]}, "$unset": {"name": ""}},
        progress,
    )


def add_count_field(database: Db, _: Progress) -> None:
    database["people"].update_many({"count": {"$exists": False}}, {"$set": {"count": 0}})


SECOND = Format({}, (Migration(2, "names have parts", split_names),))
THIRD = Format({}, (*SECOND.steps, Migration(3, "people are counted", add_count_field)))


@pytest.fixture
def database(make_database: Callable[[str], Db]) -> Db:
    """A database as the first release left it."""
    db = make_database("volunteers")
    db["people"].insert_many([{"_id": n, "name": name} for n, name in enumerate("王李张")])
    return db


def test_unversioned_data_counts_as_format_one_and_gets_all_steps(database: Db) -> None:
    assert find_incompatibility(database, FIRST) is None
    assert "run `kindhours migrate`" in (find_incompatibility(database, THIRD) or "")
    expected = ["format 2: names have parts", "format 3: people are counted"]
    assert describe_pending(database, THIRD) == expected
    progress: list[str] = []
    migrate(database, THIRD, tell=progress.append)
    assert progress == expected
    assert database["people"].find_one({"_id": 0}) == {"_id": 0, "family": "王", "count": 0}
    assert find_incompatibility(database, THIRD) is None
    assert describe_pending(database, THIRD) == []


def test_a_new_database_starts_at_the_current_format(database: Db) -> None:
    for name in database.list_collection_names():
        database.drop_collection(name)
    assert find_incompatibility(database, THIRD)
    assert describe_pending(database, THIRD) == []
    migrate(database, THIRD)
    assert find_incompatibility(database, THIRD) is None


def test_an_interrupted_migration_resumes(database: Db) -> None:
    def dies(_: Db, __: Progress) -> None:
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        migrate(database, Format({}, (*SECOND.steps, Migration(3, "", dies))))
    assert "being migrated to format 3" in (find_incompatibility(database, THIRD) or "")
    assert "being migrated" not in (find_incompatibility(database, SECOND) or "")
    assert describe_pending(database, THIRD) == ["format 3: people are counted"]
    migrate(database, THIRD)
    assert find_incompatibility(database, THIRD) is None


def test_an_earlier_release_refuses_the_data_of_a_newer_one(database: Db) -> None:
    migrate(database, THIRD)
    for refuse in (migrate, describe_pending):
        with pytest.raises(
            Unfit, match="has format 3, made by a newer release; this one supports 2"
        ):
            refuse(database, SECOND)
    assert "newer release" in (find_incompatibility(database, SECOND) or "")


def test_no_service_starts_on_a_partly_restored_database(database: Db) -> None:
    database["format"].insert_one({"_id": "restore"})
    assert "partly restored" in (find_incompatibility(database, FIRST) or "")
    with pytest.raises(Unfit, match="partly restored"):
        migrate(database, SECOND)
    database["format"].delete_one({"_id": "restore"})
    assert find_incompatibility(database, FIRST) is None


def test_a_migration_waits_for_workers_of_the_earlier_release(
    database: Db, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(formats, "_STOP_TIMEOUT_SECONDS", 0)
    kernel.record_heartbeat(database, "volunteers.worker", {})
    with pytest.raises(Unfit, match=r"volunteers\.worker of the earlier release is running"):
        migrate(database, SECOND)
    assert find_incompatibility(database, FIRST) is None  # which goes on
    assert database["people"].count_documents({"name": {"$exists": True}}) == 3
    kernel.remove_heartbeat(database, "volunteers.worker")
    migrate(database, SECOND)
    assert find_incompatibility(database, SECOND) is None


def test_concurrent_migrations_run_each_step_once(database: Db) -> None:
    steps_run: list[str] = []

    def slow(_: Db, __: Progress) -> None:
        time.sleep(0.3)

    target = Format({}, (Migration(2, "slow", slow),))
    both = [
        threading.Thread(target=migrate, args=(database, target), kwargs={"tell": steps_run.append})
        for _ in range(2)
    ]
    for future in both:
        future.start()
    for future in both:
        future.join()
    assert steps_run == ["format 2: slow"]
    assert find_incompatibility(database, target) is None


def test_steps_are_numbered_without_a_gap() -> None:
    with pytest.raises(ValueError, match="numbered"):
        Format({}, (Migration(3, "", add_count_field),))


def test_the_migration_check_returns_the_migrated_documents(database: Db) -> None:
    before = {"people": [{"_id": n, "name": name} for n, name in enumerate("王李")]}
    after = check_migration(database, SECOND.steps[0], before)
    assert after == {"people": [{"_id": 0, "family": "王"}, {"_id": 1, "family": "李"}]}


def test_the_migration_check_detects_a_step_that_is_not_repeatable(database: Db) -> None:
    def add(found: Db, _: Progress) -> None:
        found["people"].update_many({}, {"$inc": {"n": 1}})

    with pytest.raises(AssertionError, match="a rerun changes"):
        check_migration(database, Migration(2, "", add), {"people": [{"_id": 1}]})


def test_rewrite_refuses_an_update_that_leaves_the_document_matching(database: Db) -> None:
    with pytest.raises(ValueError, match="still matches"):
        rewrite(database["people"], {}, lambda _: {"$set": {"a": 1}}, lambda *_: None)
