"""The log of who viewed or exported rosters, limited to the coordinator's organisations."""

from datetime import datetime
from typing import Any

from services.activities.store import Store
from shared.auth import Identity


def list_access_log(
    identity: Identity,
    by: str | None,
    since: datetime | None,
    cursor: str | None,
    limit: int,
    *,
    store: Store,
) -> dict[str, Any]:
    """Return a page of the log as {items, next_cursor}, newest first. Raises CursorInvalid."""
    page, next_cursor = store.access_log.page(
        identity.paths("coordinator"), by, since, cursor, limit
    )
    return {"items": [{"id": row["_id"], **row} for row in page], "next_cursor": next_cursor}
