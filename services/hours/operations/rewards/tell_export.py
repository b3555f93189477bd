"""Record the progress of a running export, for display on its page."""

from services.hours.store import Store

EVERY = 1_000
"""Rows between progress updates."""


def tell_export(key: str, rows: int | None, *, store: Store) -> None:
    """Update the export log entry ``key``; ``rows`` is None once it has finished or failed."""
    if rows is None:
        store.people.export_made(key)
    elif rows % EVERY == 0:
        store.people.export_written(key, rows)
