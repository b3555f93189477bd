"""The ``site`` collection: a single document with the site's name, branding and texts.

_id           "site"
name …        the published text fields defined in shared.site
privacy       str, the organisation's own privacy text; may be empty
logo          str, PNG in base64, or None; logo_version: str, a hash of the logo
revision, outbox
"""

from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.volunteers.store.records import HIDDEN, save
from shared.contracts.volunteers import SiteChanged
from shared.refusal import Changed
from shared.site import COLLECTION as COLLECTION
from shared.site import ID, TOLD
from shared.storage.mongo import Db, Document
from shared.storage.outbox import Fact, fact, outbox_index

INDEXES = [outbox_index()]
NEW: Document = {
    "_id": ID,
    **dict.fromkeys(TOLD, ""),
    "colour": "red",
    "privacy": "",
    "logo": None,
    "logo_version": "",
    "revision": 0,
}


class Sites:
    """The site settings repository, which returns defaults until settings are saved."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def get(self, session: ClientSession | None = None) -> Document:
        return self._rows.find_one({"_id": ID}, HIDDEN, session=session) or dict(NEW)

    def change(
        self,
        before: Document,
        changes: dict[str, Any],
        at: datetime,
        session: ClientSession | None = None,
    ) -> None:
        """Save with site_changed in one write. Raises Changed on a write conflict."""
        after = {**before, **changes, "revision": before["revision"] + 1}
        event = _event(after, at)
        if before["revision"]:
            save(self._rows, before, changes, [event], session)
            return
        try:
            self._rows.insert_one({**after, "outbox": [event]}, session=session)
        except DuplicateKeyError:
            raise Changed from None


def _event(site: Document, at: datetime) -> Fact:
    payload = {name: site[name] for name in (*TOLD, "logo", "logo_version", "revision")}
    return fact(SiteChanged, ID, {"site_id": ID, **payload}, at=at)
