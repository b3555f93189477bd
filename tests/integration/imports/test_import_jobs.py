"""Import jobs on a real MongoDB: atomicity, error reports and retries.

``fruit`` is a minimal importer that stores each row in the collection ``fruit.rows``. Its columns
are a required, secret code (编号), a count (数量) and a basket. It refuses a count of 13 as
spoiled.

``outcome(job)`` is (state, accepted rows, duplicate rows, refused rows). A job with an invalid row
ends as "refused" and writes nothing, unless ``accept_valid`` is set.
"""

from collections.abc import Callable, Sequence
from typing import Any

import pytest
from pymongo.errors import AutoReconnect

from shared.imports import jobs, processing, uploads
from shared.imports.store import quotes
from shared.refusal import Conflict, Invalid
from shared.storage.mongo import Busy, Db, Document
from tests.integration.imports.fruit import FruitImporter, outcome


@pytest.fixture
def run_import(database: Db, fruit: FruitImporter, clock: Any) -> Callable[..., Document]:
    """Return a function that imports a CSV text and returns the finished job."""

    def run(text: str, mapping: str | None = None, **options: bool) -> Document:
        job = uploads.start(
            fruit,
            ("fruit.csv", text.encode()),
            mapping.encode() if mapping else None,
            {"dry_run": False, "accept_valid": False, **options},
            database=database,
            now=clock(),
        )
        assert processing.run_next(fruit, database=database, clock=clock)
        return quotes.add_to(jobs.get(database, "fruit", job["_id"]), fruit, database, clock())

    return run


VALID = "编号,数量\nA-0001,1\nB-0002,2\n"
MIXED = "编号,数量,note\nA-0001,1,\n,2,\nC-0003,13,\nD-0004,many,\nA-0001,7,\nE-0005,1,x,y\n"


def test_valid_rows_are_imported_once(
    run_import: Callable[..., Document], fruit: FruitImporter
) -> None:
    assert outcome(run_import(VALID)) == ("done", 2, 0, 0)
    assert outcome(run_import(VALID)) == ("done", 0, 2, 0)
    job = run_import(VALID + "C-0003,3\n")
    assert (outcome(job), job["written"]) == (("done", 1, 2, 0), 1)
    assert fruit.rows.count_documents({}) == 3


def test_invalid_row_blocks_the_import_and_is_reported(
    run_import: Callable[..., Document], fruit: FruitImporter
) -> None:
    job = run_import(MIXED)
    assert outcome(job) == ("refused", 1, 0, 5)
    assert [(p["row"], p["column"], p["value"], p["en"]) for p in job["problems"]] == [
        (3, "编号", "", "This is required."),
        (4, "数量", "13", "It is spoiled."),
        (5, "数量", "many", "This value was not recognised. Enter a whole number, 0 or more."),
        (6, "", "", "This row duplicates row 2."),
        (7, "", "", "This row has more cells than the header. Check it for a stray comma."),
    ]
    assert job["ignored"] == ["note"]
    assert fruit.rows.count_documents({}) == 0


def test_valid_rows_are_imported_alone_on_request(
    run_import: Callable[..., Document], fruit: FruitImporter
) -> None:
    assert outcome(run_import(MIXED, accept_valid=True)) == ("done", 1, 0, 5)
    assert [row["_id"] for row in fruit.rows.find()] == ["A-0001"]


def test_a_dry_run_writes_nothing(
    run_import: Callable[..., Document], fruit: FruitImporter
) -> None:
    assert outcome(run_import(VALID, dry_run=True)) == ("done", 2, 0, 0)
    assert fruit.rows.count_documents({}) == 0


def test_rows_of_one_group_become_one_record_or_none(
    run_import: Callable[..., Document], fruit: FruitImporter
) -> None:
    fruit.group_by = "basket"
    text = "code,count,basket\nA,1,x\nB,2,y\nC,3,x\nD,1,\nE,13,y\n"
    assert outcome(run_import(text, accept_valid=True)) == ("done", 3, 0, 2)
    assert sorted(row["_id"] for row in fruit.rows.find()) == ["A+C", "D"]


def test_file_is_stored_encrypted_and_deleted_afterwards(
    run_import: Callable[..., Document], fruit: FruitImporter, database: Db, clock: Any
) -> None:
    options = {"dry_run": False, "accept_valid": False}
    uploads.start(fruit, ("a.csv", VALID.encode()), None, options, database=database, now=clock())
    stored = database[jobs.COLLECTION].find_one({})
    assert stored is not None
    assert b"A-0001" not in stored["file"]
    processing.run_next(fruit, database=database, clock=clock)
    stored = database[jobs.COLLECTION].find_one({})
    assert stored is not None
    assert not {"file", "mapping"} & stored.keys()


def test_secret_cells_and_long_numbers_are_masked(run_import: Callable[..., Document]) -> None:
    text = "code,count\nABCDEFGH12345,13\n1.2345E+17,1\nX,11010519491231002X\n"
    values = [problem["value"] for problem in run_import(text)["problems"]]
    assert values == ["13", "********17", "****************2X"]


def test_job_fails_after_the_maximum_attempts(
    database: Db, fruit: FruitImporter, clock: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    options = {"dry_run": False, "accept_valid": False}
    job = uploads.start(
        fruit, ("a.csv", VALID.encode()), None, options, database=database, now=clock()
    )

    def broken(data: bytes, job_id: str) -> bytes:
        raise RuntimeError("the key is gone")

    with monkeypatch.context() as patch:
        patch.setattr(fruit, "unseal", broken)
        for _ in range(processing.MAX_ATTEMPTS):
            with pytest.raises(RuntimeError):
                processing.run_next(fruit, database=database, clock=clock)
    processing.run_next(fruit, database=database, clock=clock)
    assert jobs.get(database, "fruit", job["_id"])["state"] == "failed"


def test_database_outage_does_not_count_as_an_attempt(
    database: Db, fruit: FruitImporter, clock: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    options = {"dry_run": False, "accept_valid": False}
    uploads.start(fruit, ("a.csv", VALID.encode()), None, options, database=database, now=clock())
    errors = [Busy(), AutoReconnect("away")] * processing.MAX_ATTEMPTS

    def fail(keys: Sequence[str]) -> set[str]:
        raise errors.pop()

    with monkeypatch.context() as patch:
        patch.setattr(fruit, "known", fail)
        while errors:
            with pytest.raises((Busy, AutoReconnect)):
                processing.run_next(fruit, database=database, clock=clock)
    assert processing.run_next(fruit, database=database, clock=clock)
    assert fruit.rows.count_documents({}) == 2


def test_unreadable_file_is_refused_without_creating_a_job(
    database: Db, fruit: FruitImporter, clock: Any
) -> None:
    for text, mapping in (("", None), ("x\n1\n", None), (VALID, b"[fields]\nweight = 'x'")):
        with pytest.raises((Invalid, Conflict)):
            uploads.start(fruit, ("a", text.encode()), mapping, {}, database=database, now=clock())
    assert database[jobs.COLLECTION].count_documents({}) == 0
