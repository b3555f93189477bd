"""Close the example's guided tour as soon as somebody saves confidential text.

The tour signs anyone at this machine in without a password, and nothing shows whether an entry was
only a trial.
"""

from pathlib import Path

from flask import Flask, Response, g, request

from shared.cases.indexes import HISTORY
from shared.pages.tour_accounts import remove_tour
from shared.storage import data_keys
from shared.storage.mongo import Db


def guard_tour(app: Flask, database: Db, tour_file: Path) -> None:
    @app.before_request
    def count_before() -> None:
        if request.method not in ("GET", "HEAD") and tour_file.exists():
            g.confidential_entries = _count_entries(database)

    @app.after_request
    def close_after_entry(response: Response) -> Response:
        before = g.get("confidential_entries")
        if before is not None and _count_entries(database) != before:
            remove_tour(tour_file)
        return response


def _count_entries(database: Db) -> tuple[int, int]:
    """Count the confidential cases, by their keys, and the entries that people added to them."""
    additions = {"encrypted": {"$exists": True}, "by": {"$ne": "system"}}
    return (
        database[data_keys.COLLECTION].count_documents({}),
        database[HISTORY].count_documents(additions),
    )
