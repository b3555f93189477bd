"""Delete a register's saved column layout."""

from services.registers.context import Context
from shared.security.auth import Identity


def delete_layout(key: str, *, by: Identity, context: Context) -> None:
    """Delete the layout, if it exists. Raises OutOfScope."""
    if layout := context.store.layouts.get(key):
        home = context.store.replicas.known_organisation(layout["organisation_id"])
        by.must_reach("organiser", home["path"])
        context.store.layouts.delete(key)
