"""Delete one of the caller's saved roster views."""

from services.activities.store import Store


def delete_roster_view(view_id: str, owner: str, *, store: Store) -> None:
    """Delete the view. Do nothing if it is missing or belongs to someone else."""
    store.roster_views.delete(owner, view_id)
