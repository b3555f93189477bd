"""Read and write notes as a coordinator.

A note stays with the organisation for which it was written. Someone who moves, or is merged into a
profile elsewhere, therefore shows it only to the coordinators who are over both.
"""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import final_successor
from services.volunteers.core.records.domain.types import OfficeNote, Volunteer
from services.volunteers.membership.office_notes import domain
from services.volunteers.store import Store
from shared.security.auth import Identity

MayRead = Callable[[str], bool]
"""Tests the path of an organisation."""
_FIELDS = (
    "number",
    "sealed_notes",
    "office_notes",
    "organisation_id",
    "organisation_path",
    "merged_ids",
)


class ProfileNote(NamedTuple):
    volunteer_id: str
    number: str
    note: str


class Notes(NamedTuple):
    """A profile's note, and those of the duplicates merged into it, which an undo takes back."""

    note: str
    merged: list[ProfileNote]

    @property
    def whole(self) -> str:
        return "\n".join(filter(None, (*(other.note for other in self.merged), self.note)))


def as_coordinator(actor: Identity) -> MayRead:
    return lambda path: actor.reaches("coordinator", path)


def read_notes(person: Volunteer, may_read: MayRead, store: Store) -> Notes:
    """Return what the reader may see. The caller logs the access."""
    merged_ids = person.get("merged_ids")
    duplicates = store.people.find_many(merged_ids, *_FIELDS) if merged_ids else []
    merged = [
        ProfileNote(duplicate["_id"], duplicate["number"], domain.join_notes(notes))
        for duplicate in duplicates
        if (notes := _list_readable(duplicate, may_read, store))
    ]
    return Notes(domain.join_notes(_list_readable(person, may_read, store)), sorted(merged))


def open_profile(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Load a profile for its note, and log that. Raises UnknownVolunteer, OutOfScope."""
    person = context.store.people.get(volunteer_id)
    actor.must_reach("coordinator", person["organisation_path"])
    context.store.accesses.record(actor.volunteer_id, [volunteer_id], "details", context.clock())
    return person


def read_many(volunteer_ids: Sequence[str], *, actor: Identity, context: Context) -> dict[str, str]:
    """Return the notes by id, and log that. People outside the actor's scope are left out."""
    store = context.store
    may_read = as_coordinator(actor)
    notes = {
        person["_id"]: text
        for person in store.people.find_many(volunteer_ids, *_FIELDS)
        if may_read(person["organisation_path"])
        if (text := read_notes(person, may_read, store).whole)
    }
    store.accesses.record(actor.volunteer_id, list(notes), "list", context.clock())
    return notes


def write_note(volunteer_id: str, note: str, *, actor: Identity, context: Context) -> Volunteer:
    """Replace the note, or remove it with an empty text.

    Raises UnknownVolunteer, OutOfScope, AccountDeleted, NoteHasIdNumber.
    """
    store = context.store

    def work(session: ClientSession) -> Volunteer:
        person = store.people.get(volunteer_id, session)
        actor.must_reach("coordinator", person["organisation_path"])
        seen = _list_readable(person, as_coordinator(actor), store)
        opened = store.office_notes.opened(person)
        if not (changes := domain.rewrite(opened, seen, note)):
            return person
        sealed = store.office_notes.seal_changes(opened, changes)
        changed = store.people.change_silently(person, sealed, session)
        at = context.clock()
        store.accesses.record(actor.volunteer_id, [volunteer_id], "change", at, session)
        return changed

    return store.transaction(work)


def _list_readable(person: Volunteer, may_read: MayRead, store: Store) -> list[OfficeNote]:
    notes = store.office_notes.opened(person).get("office_notes", ())
    return [note for note in notes if may_read(_find_path(note, person, store))]


def _find_path(note: OfficeNote, person: Volunteer, store: Store) -> str:
    """Return where the note's organisation is today. After a merger, that is its successor."""
    if note["organisation_id"] == person["organisation_id"]:
        return person["organisation_path"]
    return final_successor(note["organisation_id"], store.organisations.get)["path"]
