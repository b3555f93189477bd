"""Encrypt the office's note on a volunteer, with the fingerprints of its imported lines.

Both are stored together in her record's ``sealed_notes``. They are encrypted with a data key, so a
key rotation rewrites no note. A migration has no keys, so a job encrypts notes that are in clear.
"""

import json
from collections.abc import Callable
from typing import Final, cast

from services.volunteers.core.people.store.people import COLLECTION
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from shared.security.keyring import decrypt, encrypt
from shared.storage.data_keys import DataKeys
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable
from shared.storage.scans import scan

_KEY = "people/office-notes"
_FIELDS: Final = ("office_notes", "imported_remarks")
_PROJECTION = dict.fromkeys((*_FIELDS, "sealed_notes"), 1)


class OfficeNotes:
    """The ``sealed_notes`` of the ``people`` collection."""

    def __init__(self, database: Db, data_keys: DataKeys) -> None:
        self._people = database[COLLECTION]
        self._data_keys = data_keys

    def opened(self, person: Volunteer) -> Volunteer:
        """Return the record with ``office_notes`` and ``imported_remarks`` in clear."""
        record = dict(person)
        record.pop("sealed_notes", None)
        if sealed := person.get("sealed_notes"):
            record |= json.loads(decrypt(self._load_key(), sealed, _label(person)))
        return cast(Volunteer, record)

    def sealed(self, person: Volunteer) -> Volunteer:
        """Return a new record, whose notes are in clear, as it is stored."""
        record = {name: value for name, value in person.items() if name not in _FIELDS}
        if "office_notes" in person:
            record["sealed_notes"] = self._encrypt(person)
        return cast(Volunteer, record)

    def seal_changes(self, person: Volunteer, changes: VolunteerChanges) -> VolunteerChanges:
        """Return the update that stores these changes to an opened record's notes."""
        return {"sealed_notes": self._encrypt({**person, **changes})}

    def seal_clear(self) -> int:
        """Encrypt the notes that are stored in clear, and return their count."""
        people = scan(self._people, {"office_notes.organisation_id": {"$gt": ""}}, _PROJECTION)
        return sum(self._replace(row, self.opened(cast(Volunteer, row))) for row in people)

    def redact(self, redact_notes: Callable[[Volunteer], Volunteer]) -> bool:
        """Rewrite every note for an erasure. Return False if one was edited meanwhile."""
        is_complete = True
        for row in scan(self._people, {"sealed_notes": {"$exists": True}}, _PROJECTION):
            person = self.opened(cast(Volunteer, row))
            if (redacted := redact_notes(person)) != person:
                is_complete &= self._replace(row, redacted)
        return is_complete

    def _replace(self, stored: Document, person: Volunteer) -> bool:
        unchanged = {name: stored.get(name) for name in ("_id", *_PROJECTION)}
        update = {
            "$set": {"sealed_notes": self._encrypt(person)},
            "$unset": dict.fromkeys(_FIELDS, ""),
        }
        return bool(self._people.update_one(unchanged, update).matched_count)

    def _encrypt(self, person: Volunteer) -> bytes:
        content = {name: person[name] for name in _FIELDS if name in person}
        return encrypt(self._load_key(), json.dumps(content).encode(), _label(person))

    @cacheable
    def _load_key(self) -> bytes:
        return self._data_keys.get_many([_KEY]).get(_KEY) or self._data_keys.get_or_create(_KEY)


def _label(person: Volunteer) -> str:
    return f"people/{person['_id']}/notes"
