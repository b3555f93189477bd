"""The ``site`` collection with the name and branding, and ``setup`` with the set-up links.

The installation's document in ``site``:

_id           "site"
name …        the published text fields defined in shared.replicas.site
privacy       str, the organisation's own privacy text; may be empty
logo          str, PNG in base64, or None; logo_version: str, a hash of the logo
hidden_areas  the areas left out of the office menu; optional
revision, outbox

A branch may have a document there under its own id. It holds BRANCH_FIELDS and sms_code_limit, each
None unless set. Revision 0 means not yet stored.

The documents in ``setup``:

a link        _id: SHA-256 of its token; expires_at
completion    _id: "completed"; administrator_id; at
checklist     _id: "checklist"; is_open; skipped: {step: bool}. Without it, Today shows none
"""

import hashlib
import secrets
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX, save
from services.volunteers.core.sms_budget.domain import DEFAULT_LIMIT
from shared.contracts.volunteers import BranchSiteChanged, SiteChanged
from shared.people.mentions import Person, replace_person
from shared.refusal import Changed
from shared.replicas.site import BRANCH_FIELDS, COLLECTION, ID, PUBLISHED_FIELDS, TEXT_FIELDS
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, outbox_entry, outbox_index
from shared.storage.read_cache import cacheable
from shared.storage.repeats import command_id_field

INDEXES = [outbox_index()]
DEFAULTS: Document = {
    "_id": ID,
    **dict.fromkeys(TEXT_FIELDS, ""),
    "colour": "red",
    "privacy": "",
    "logo": None,
    "logo_version": "",
    "hidden_areas": [],
    "sms_code_limit": DEFAULT_LIMIT,
    "revision": 0,
}

SETUP = "setup"
LINK_HOURS = 24
_COMPLETED = "completed"
_CHECKLIST = "checklist"


def empty_branch(branch_id: str) -> Document:
    """Return the record of a branch that inherits everything."""
    return {"_id": branch_id, **dict.fromkeys((*BRANCH_FIELDS, "sms_code_limit")), "revision": 0}


class SiteSettings:
    """The site settings repository, which returns defaults until settings are saved."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def get(self, session: ClientSession | None = None) -> Document:
        return DEFAULTS | (self._rows.find_one({"_id": ID}, WITHOUT_OUTBOX, session=session) or {})

    def get_branch(self, branch_id: str) -> Document:
        return self._rows.find_one({"_id": branch_id}, WITHOUT_OUTBOX) or empty_branch(branch_id)

    def get_all(self) -> dict[str, Document]:
        """Return the site's record and the stored ones of branches by id, without their logos."""
        records = {row["_id"]: row for row in self._rows.find({}, WITHOUT_OUTBOX | {"logo": 0})}
        return records | {ID: DEFAULTS | records.get(ID, {})}

    def change(
        self,
        before: Document,
        changes: dict[str, Any],
        at: datetime,
        session: ClientSession | None = None,
    ) -> None:
        """Save with the event in one write. Raises Changed on a write conflict."""
        after = {**before, **changes, "revision": before["revision"] + 1}
        event = _build_event(after, at)
        if before["revision"]:
            save(self._rows, before, changes, [event], session)
            return
        try:
            self._rows.insert_one(
                {**after, **command_id_field(), "outbox": [event]}, session=session
            )
        except DuplicateKeyError:
            raise Changed from None

    def remove_from_contacts(self, person: Person, at: datetime, session: ClientSession) -> None:
        """Take a person's mobile number and name out of the site's and branches' contact details.

        Details without her number stay, because the name alone may be a namesake's.
        Details that have no number left are emptied, so that a branch shows the site's again.
        """
        query = {"contact": {"$nin": [None, ""]}}
        for row in self._rows.find(query, WITHOUT_OUTBOX, session=session).to_list():
            rest = replace_person(row["contact"], person, None)
            if rest == replace_person(row["contact"], {"name": person["name"]}, None):
                continue
            unset = DEFAULTS if row["_id"] == ID else empty_branch(row["_id"])
            contact = rest.strip() if any(map(str.isdecimal, rest)) else unset["contact"]
            self.change(unset | row, {"contact": contact}, at, session)


def _build_event(site: Document, at: datetime) -> OutboxEntry:
    key = site["_id"]
    fields = PUBLISHED_FIELDS if key == ID else BRANCH_FIELDS
    payload = {"site_id": key, **{name: site[name] for name in (*fields, "revision")}}
    return outbox_entry(SiteChanged if key == ID else BranchSiteChanged, key, payload, at=at)


class Setup:
    """Set-up state. Tokens are stored as hashes, so a backup holds no usable link."""

    def __init__(self, database: Db) -> None:
        self._rows = database[SETUP]

    def add_link(self, public_url: str, at: datetime) -> str:
        """Create a link and return its URL. Earlier links stay valid until they expire."""
        token = secrets.token_urlsafe(24)
        self._rows.delete_many({"expires_at": {"$lte": at}})
        self._rows.insert_one({"_id": _hash(token), "expires_at": at + timedelta(hours=LINK_HOURS)})
        return f"{public_url.rstrip('/')}/setup?token={token}"

    def is_valid(self, token: str, at: datetime, session: ClientSession | None = None) -> bool:
        query = {"_id": _hash(token), "expires_at": {"$gt": at}}
        return self._rows.find_one(query, session=session) is not None

    def revoke_links(self, session: ClientSession | None = None) -> None:
        self._rows.delete_many({"expires_at": {"$exists": True}}, session=session)

    def complete(self, administrator_id: str, at: datetime, session: ClientSession) -> None:
        self.revoke_links(session)
        record = {"administrator_id": administrator_id, "at": at}
        self._rows.replace_one({"_id": _COMPLETED}, record, upsert=True, session=session)

    def completed_by(self, session: ClientSession | None = None) -> str | None:
        """Return the id of the administrator whom the set-up page created, if it was used."""
        record = self._rows.find_one({"_id": _COMPLETED}, session=session)
        return record["administrator_id"] if record else None

    @cacheable
    def get_checklist(self) -> tuple[bool, list[str]]:
        """Return whether Today shows the first-day checklist, and its skipped steps."""
        record = self._rows.find_one({"_id": _CHECKLIST}) or {}
        skipped = [key for key, is_skipped in record.get("skipped", {}).items() if is_skipped]
        return record.get("is_open", False), skipped

    def change_checklist(
        self,
        *,
        is_open: bool | None,
        skipped: Mapping[str, bool],
        session: ClientSession | None = None,
    ) -> None:
        changes = {f"skipped.{key}": is_skipped for key, is_skipped in skipped.items()}
        if is_open is not None:
            changes["is_open"] = is_open
        if changes:
            self._rows.update_one(
                {"_id": _CHECKLIST}, {"$set": changes}, upsert=True, session=session
            )


def _hash(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()
