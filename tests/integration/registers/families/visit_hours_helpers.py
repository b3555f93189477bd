"""Helpers that test_visit_hours.py shares with other test files."""

from shared.storage import outbox


def read_outbox_events(database, collection):
    rows = outbox.pending(database, collection, 100)
    return [*outbox.unpack_events([entry for row in rows for entry in row["outbox"]])]
