"""The collection ``monitored_indicators``."""

from pymongo.client_session import ClientSession

from shared.storage.mongo import Db, Document
from shared.storage.rows import indexes_by

COLLECTION = "monitored_indicators"
INDEXES = {COLLECTION: indexes_by("organisation_id")}


def list_monitored(
    database: Db, organisation_id: str, session: ClientSession | None = None
) -> list[Document]:
    """List an organisation's valid records as they were added, with each area's together."""
    query = {"organisation_id": organisation_id, "status": "open"}
    rows = [*database[COLLECTION].find(query, session=session).sort([("at", 1), ("_id", 1)])]
    areas = [*dict.fromkeys(row["area"] for row in rows)]
    return sorted(rows, key=lambda row: areas.index(row["area"]))
