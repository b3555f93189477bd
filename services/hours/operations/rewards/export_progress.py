"""Record the progress of a running export, for display on its page."""

from services.hours.store import Store

PROGRESS_INTERVAL = 1_000
"""Rows between progress updates."""


def record_export_progress(key: str, rows: int | None, *, store: Store) -> None:
    """Update the export log entry ``key``; ``rows`` is None once it has finished or failed."""
    if rows is None:
        store.people.finish_export(key)
    elif rows % PROGRESS_INTERVAL == 0:
        store.people.set_export_progress(key, rows)
