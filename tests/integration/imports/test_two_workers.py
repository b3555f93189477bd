"""Imports survive workers that crash or process the same job concurrently.

``fruit`` is a minimal importer that stores each row in the collection ``fruit.rows``. With
``fruit.dies`` set, the worker is killed while writing. ``processing.run_next`` is one run of a
worker: it validates (examines) a waiting job, then writes its rows in batches. ``outcome(job)`` is
(state, accepted rows, duplicate rows, refused rows).
"""

from collections.abc import Sequence
from functools import partial
from typing import Any

import pytest

from shared.imports import jobs, processing, uploads
from shared.storage import mongo
from shared.storage.mongo import Db, Document
from tests.integration.imports.fruit import FruitImporter, SpoiledFruit, WorkerKilled, outcome


@pytest.fixture
def queued_job(database: Db, fruit: FruitImporter, clock: Any) -> Document:
    """A queued job of five rows."""
    text = "code,count\n" + "".join(f"F{n},{n}\n" for n in range(5))
    options = {"dry_run": False, "accept_valid": False}
    return uploads.start(
        fruit, ("a.csv", text.encode()), None, options, database=database, now=clock()
    )


@pytest.fixture
def small_batches(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(processing, "BATCH_SIZE", 2)


@pytest.mark.usefixtures("small_batches")
def test_crash_during_validation_leaves_the_job_queued(
    database: Db,
    fruit: FruitImporter,
    clock: Any,
    queued_job: Document,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def die(keys: Sequence[str]) -> set[str]:
        raise WorkerKilled

    with monkeypatch.context() as patch:
        patch.setattr(fruit, "known", die)
        with pytest.raises(WorkerKilled):
            processing.run_next(fruit, database=database, clock=clock)
    assert jobs.get(database, "fruit", queued_job["_id"])["state"] == "waiting"
    assert processing.run_next(fruit, database=database, clock=clock)
    assert fruit.rows.count_documents({}) == 5
    assert not processing.run_next(fruit, database=database, clock=clock)


@pytest.mark.usefixtures("small_batches")
def test_next_worker_finishes_a_validated_job(
    database: Db, fruit: FruitImporter, clock: Any, queued_job: Document
) -> None:
    """The worker dies while writing, after the uploaded file has been deleted."""
    fruit.dies = True
    with pytest.raises(WorkerKilled):
        processing.run_next(fruit, database=database, clock=clock)
    job = jobs.get(database, "fruit", queued_job["_id"])
    assert (job["state"], job["accepted"], fruit.rows.count_documents({})) == ("writing", 5, 0)
    assert "file" not in (database["imports"].find_one({}) or {})
    fruit.dies = False
    assert processing.run_next(fruit, database=database, clock=clock)
    assert outcome(jobs.get(database, "fruit", queued_job["_id"])) == ("done", 5, 0, 0)
    assert fruit.rows.count_documents({}) == 5
    assert database["imports_staged"].count_documents({}) == 0


@pytest.mark.usefixtures("small_batches")
def test_record_added_after_validation_counts_as_a_duplicate(
    database: Db, fruit: FruitImporter, clock: Any, queued_job: Document
) -> None:
    fruit.dies = True
    with pytest.raises(WorkerKilled):
        processing.run_next(fruit, database=database, clock=clock)
    fruit.rows.insert_one({"_id": "F3"})
    fruit.dies = False
    processing.run_next(fruit, database=database, clock=clock)
    assert outcome(jobs.get(database, "fruit", queued_job["_id"])) == ("done", 4, 1, 0)


@pytest.mark.usefixtures("small_batches")
@pytest.mark.parametrize("moment", ["examining", "writing"])
def test_two_workers_on_one_job_import_it_once(
    database: Db,
    fruit: FruitImporter,
    clock: Any,
    queued_job: Document,
    monkeypatch: pytest.MonkeyPatch,
    moment: str,
) -> None:
    """The second worker finishes the job while the first is at ``moment``."""
    slow, find_known = FruitImporter(database), fruit.known

    def meanwhile(*arguments: Any, then: Any) -> Any:
        with monkeypatch.context() as patch:
            patch.setattr(processing, "transaction", mongo.transaction)
            processing.run_next(fruit, database=database, clock=clock)
        return then(*arguments)

    if moment == "examining":
        monkeypatch.setattr(slow, "known", partial(meanwhile, then=find_known))
    else:
        monkeypatch.setattr(processing, "transaction", partial(meanwhile, then=mongo.transaction))
    assert processing.run_next(slow, database=database, clock=clock)
    assert fruit.rows.count_documents({}) == 5
    assert outcome(jobs.get(database, "fruit", queued_job["_id"])) == ("done", 5, 0, 0)
    assert database["imports_staged"].count_documents({}) == 0


@pytest.mark.usefixtures("small_batches")
def test_slow_worker_cannot_overturn_a_validated_job(
    database: Db,
    fruit: FruitImporter,
    clock: Any,
    queued_job: Document,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """One worker accepts the rows and dies; a slower one then finds them invalid."""
    slow, fruit.dies = FruitImporter(database), True

    def meanwhile(*_: Any) -> Any:
        if fruit.dies:
            with pytest.raises(WorkerKilled):
                processing.run_next(fruit, database=database, clock=clock)
            fruit.dies = False
        raise SpoiledFruit(field="count")

    monkeypatch.setattr(slow, "entry", meanwhile)
    processing.run_next(slow, database=database, clock=clock)
    assert outcome(jobs.get(database, "fruit", queued_job["_id"])) == ("writing", 5, 0, 0)
    processing.run_next(fruit, database=database, clock=clock)
    assert outcome(jobs.get(database, "fruit", queued_job["_id"])) == ("done", 5, 0, 0)
    assert fruit.rows.count_documents({}) == 5


def test_batch_that_times_out_is_halved(
    database: Db,
    fruit: FruitImporter,
    clock: Any,
    queued_job: Document,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    write, batch_sizes = fruit.write, []

    def fail_large_batches(records: Sequence[Document], job: Document, session: Any) -> None:
        batch_sizes.append(len(records))
        if len(records) > 2:
            raise mongo.Busy()
        write(records, job, session)

    monkeypatch.setattr(processing, "BATCH_SIZE", 8)
    monkeypatch.setattr(fruit, "write", fail_large_batches)
    assert processing.run_next(fruit, database=database, clock=clock)
    assert outcome(jobs.get(database, "fruit", queued_job["_id"])) == ("done", 5, 0, 0)
    assert batch_sizes == [5, 4, 2, 2, 1]
