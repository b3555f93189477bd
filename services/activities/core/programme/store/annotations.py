"""Guard the updates that raise no revision and publish no event."""

from collections.abc import Set

from shared.storage.mongo import Document


def check_unpublished(update: Document, published: Set[str]) -> None:
    """Raise ValueError, which indicates a bug, if the update writes a ``published`` field."""
    names = {path.partition(".")[0] for fields in update.values() for path in fields}
    if touched := names & published:
        raise ValueError(f"an update without an event may not write {sorted(touched)}")
