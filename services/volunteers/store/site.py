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

from services.volunteers.store.records import WITHOUT_OUTBOX, save
from shared.contracts.volunteers import SiteChanged
from shared.refusal import Changed
from shared.site import COLLECTION as COLLECTION
from shared.site import ID, TEXT_FIELDS
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, outbox_entry, outbox_index

INDEXES = [outbox_index()]
DEFAULTS: Document = {
    "_id": ID,
    **dict.fromkeys(TEXT_FIELDS, ""),
    "colour": "red",
    "privacy": "",
    "logo": None,
    "logo_version": "",
    "revision": 0,
}


class SiteSettings:
    """The site settings repository, which returns defaults until settings are saved."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def get(self, session: ClientSession | None = None) -> Document:
        return self._rows.find_one({"_id": ID}, WITHOUT_OUTBOX, session=session) or dict(DEFAULTS)

    def change(
        self,
        before: Document,
        changes: dict[str, Any],
        at: datetime,
        session: ClientSession | None = None,
    ) -> None:
        """Save with site_changed in one write. Raises Changed on a write conflict."""
        after = {**before, **changes, "revision": before["revision"] + 1}
        event = _build_event(after, at)
        if before["revision"]:
            save(self._rows, before, changes, [event], session)
            return
        try:
            self._rows.insert_one({**after, "outbox": [event]}, session=session)
        except DuplicateKeyError:
            raise Changed from None


def _build_event(site: Document, at: datetime) -> OutboxEntry:
    payload = {name: site[name] for name in (*TEXT_FIELDS, "logo", "logo_version", "revision")}
    return outbox_entry(SiteChanged, ID, {"site_id": ID, **payload}, at=at)
