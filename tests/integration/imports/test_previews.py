"""An import is previewed first and confirmed later, using the previewed file.

``fruit`` is a minimal importer that stores each row in the collection ``fruit.rows``. The second
row of ``MIXED`` lacks its required code. ``outcome(job)`` is (state, accepted rows, duplicate rows,
refused rows). ``previews.decide`` confirms a preview, and ``previews.work`` runs the worker and
returns the job.
"""

import zlib
from typing import Any

import pytest

from shared.imports import jobs, processing, uploads
from shared.imports.choices import Choices
from shared.imports.store import quotes, remembered
from shared.refusal import NotFound
from shared.storage.mongo import Db, Document
from tests.integration.imports.fruit import FruitImporter, outcome
from tests.support.piles import pile_up

VALID = "编号,数量\nA-0001,1\nB-0002,2\n"
MIXED = "编号,数量\nA-0001,1\n,2\n"


class Previews:
    """Previews and confirms imports, and runs the worker."""

    def __init__(self, fruit: FruitImporter, database: Db, clock: Any) -> None:
        self.fruit, self.database, self.clock = fruit, database, clock

    def preview(self, text: str, path: str = "/a/") -> Document:
        options = {"dry_run": True, "accept_valid": False, "preview": True}
        file = ("fruit.csv", text.encode())
        job = uploads.start(
            self.fruit,
            file,
            None,
            {**options, "organisation_path": path},
            database=self.database,
            now=self.clock(),
        )
        return self.work(job["_id"])

    def decide(self, job: Document, accept_valid: bool = False) -> Document:
        return jobs.confirm_preview(
            job["_id"], accept_valid, "me", name="fruit", database=self.database, now=self.clock()
        )

    def work(self, job_id: str) -> Document:
        while processing.run_next(self.fruit, database=self.database, clock=self.clock):
            pass
        job = self.database[jobs.COLLECTION].find_one({"_id": job_id})
        assert job
        return quotes.add_to(job, self.fruit, self.database, self.clock())


@pytest.fixture
def previews(fruit: FruitImporter, database: Db, clock: Any) -> Previews:
    return Previews(fruit, database, clock)


def test_nothing_is_imported_until_the_preview_is_confirmed(
    previews: Previews, fruit: FruitImporter
) -> None:
    job = previews.preview(VALID)
    assert outcome(job) == ("done", 2, 0, 0)
    assert fruit.rows.count_documents({}) == 0
    assert previews.decide(job)["state"] == "waiting"
    job = previews.work(job["_id"])
    assert outcome(job) == ("done", 2, 0, 0)
    assert fruit.rows.count_documents({}) == 2
    assert "file" not in job
    assert job["decided_by"] == "me"


def test_confirming_twice_imports_once(previews: Previews, fruit: FruitImporter) -> None:
    job = previews.preview(VALID)
    previews.decide(job)
    assert previews.decide(job)["state"] == "waiting"
    previews.work(job["_id"])
    assert previews.decide(job)["state"] == "done"
    assert fruit.rows.count_documents({}) == 2


def test_valid_rows_can_be_confirmed_alone(previews: Previews, fruit: FruitImporter) -> None:
    job = previews.preview(MIXED)
    assert outcome(job) == ("refused", 1, 0, 1)
    previews.decide(job, accept_valid=True)
    assert outcome(previews.work(job["_id"])) == ("done", 1, 0, 1)
    assert fruit.rows.count_documents({}) == 1


def test_results_that_changed_since_they_were_seen_are_previewed_again(
    previews: Previews, fruit: FruitImporter, database: Db
) -> None:
    fruit.rows.insert_one({"_id": "A-0001"})
    job, now = previews.preview(VALID), previews.clock()
    fruit.rows.delete_many({})
    jobs.confirm_preview(job["_id"], False, "me", name="fruit", database=database, now=now, seen=1)
    job = previews.work(job["_id"])
    assert (outcome(job), job["outdated"]) == (("done", 2, 0, 0), True)
    assert fruit.rows.count_documents({}) == 0
    previews.decide(job)
    assert previews.work(job["_id"])["written"] == 2


def test_confidential_choices_are_remembered_encrypted(
    fruit: FruitImporter, database: Db, clock: Any
) -> None:
    fruit.confidential, choices = True, Choices({"箱号": "basket"})
    remembered.remember(
        database, fruit, "layout", choices | Choices(constants={"count": "1"}), clock()
    )
    assert remembered.recall(database, fruit, "layout") == choices
    with pytest.raises(zlib.error):
        zlib.decompress(database[remembered.COLLECTION].distinct("choices")[0])


def test_unfinished_preview_cannot_be_confirmed(
    previews: Previews, fruit: FruitImporter, database: Db
) -> None:
    options = {"dry_run": True, "accept_valid": False, "preview": True}
    file = ("fruit.csv", VALID.encode())
    job = uploads.start(fruit, file, None, options, database=database, now=previews.clock())
    with pytest.raises(jobs.StillExamined):
        previews.decide(job)
    assert outcome(previews.work(job["_id"])) == ("done", 2, 0, 0)
    assert fruit.rows.count_documents({}) == 0


def test_preview_file_is_deleted_after_a_day(previews: Previews) -> None:
    job = previews.preview(VALID)
    assert "file" in job
    previews.clock.advance(hours=25)
    with pytest.raises(jobs.PreviewGone):
        previews.decide(job)
    assert "file" not in previews.work(job["_id"])
    with pytest.raises(jobs.PreviewGone):
        previews.decide(job)
    with pytest.raises(NotFound):
        previews.decide({"_id": "elsewhere"})


def test_job_list_is_limited_to_the_callers_subtrees(previews: Previews, database: Db) -> None:
    in_scope, other = previews.preview(VALID, "/a/b/"), previews.preview(VALID, "/ab/")
    listed, _ = jobs.page_recent(database, "fruit", ["/a/"], None)
    assert [job["_id"] for job in listed] == [in_scope["_id"]]
    assert jobs.page_recent(database, "fruit", [], None) == ([], None)
    everything, _ = jobs.page_recent(database, "fruit", ["/"], None)
    assert {job["_id"] for job in everything} == {in_scope["_id"], other["_id"]}
    assert "file" not in everything[0]


def test_every_job_is_on_some_page(previews: Previews, database: Db) -> None:
    previews.preview(VALID)
    pile_up(database[jobs.COLLECTION], {}, 24)
    first, cursor = jobs.page_recent(database, "fruit", ["/"], None)
    second, end = jobs.page_recent(database, "fruit", ["/"], cursor)
    assert (len({job["_id"] for job in (*first, *second)}), end) == (25, None)
