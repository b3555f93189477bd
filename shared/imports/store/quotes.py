"""Keep the results of a job that quote its file out of the job's own document.

A file that is only previewed, checked or refused may be the wrong one, and any note in a file may
be private. These results are therefore a part of the job's review, which is encrypted and deleted
after a day. Only an import's totals, and its encrypted error report and edits, stay in its job.
"""

from datetime import datetime

from shared.imports.importer import Importer
from shared.imports.store import reports, reviews
from shared.storage.format import Migration, Progress
from shared.storage.mongo import Db, Document

PART = "quotes"
_LISTS = ("problems", "ignored", "left_out", "unused_text", "defaults", "edits")
_FIELDS = (*_LISTS, "summary")
_NOTES = ("unused_text", "left_out", "defaults")


def empty_lists() -> Document:
    return {name: [] for name in _LISTS}


def split_off(outcome: Document, *, is_imported: bool) -> Document:
    """Remove from an outcome, and return, the results that its job must not store."""
    names = _NOTES if is_imported else _FIELDS
    quotes = {name: outcome.pop(name) for name in names if outcome.get(name)}
    outcome |= {name: [] for name in quotes if name in _LISTS}
    return quotes


def add_to(job: Document, importer: Importer, database: Db, now: datetime) -> Document:
    """Return a job with its quotes, unless they have expired."""
    quotes: Document = reviews.read(database, importer, job, PART, now) or {}
    if "left_out" in quotes:  # the job lists the rows that changed while they were written
        quotes["left_out"] += job["left_out"]
    return job | reports.read(job, importer) | quotes


def quotes_migration(version: int, collection: str) -> Migration:
    """Build a service's migration. A pending preview keeps its quotes until it expires."""

    def work(database: Db, _: Progress) -> None:
        closed = {"kept_until": None, "state": {"$nin": ["waiting", "writing"]}}
        not_imported = {"$or": [{"dry_run": True}, {"state": {"$ne": "done"}}]}
        update = {"$set": empty_lists(), "$unset": {"summary": ""}}
        database[collection].update_many(closed | not_imported, update)
        database[collection].update_many(closed, {"$set": {name: [] for name in _NOTES}})

    return Migration(version, "closed imports no longer quote their files", work)
