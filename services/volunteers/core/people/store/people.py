"""The ``people`` collection: one document per volunteer, each with an embedded outbox.

records/domain/types.py describes the fields, and indexes.py holds the indexes. Two merged profiles
may swap their volunteer numbers; see people/domain/numbers.py.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime
from typing import NamedTuple, cast

from pymongo import DESCENDING, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.collection import Collection
from pymongo.errors import DuplicateKeyError

from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.organisations.store.queries import (
    WITHOUT_OUTBOX,
    build_save,
    save,
    starts_with,
    with_event,
)
from services.volunteers.core.people.domain.erasure import check_change_allowed
from services.volunteers.core.people.domain.inheritance import adopt_edited
from services.volunteers.core.people.domain.payloads import event_payload
from services.volunteers.core.people.domain.roles import RoleNotYours
from services.volunteers.core.people.domain.search import (
    Search,
)
from services.volunteers.core.people.domain.volunteers import (
    AlreadyRegistered,
    home_changes,
    status_reason,
)
from services.volunteers.core.people.store import search
from services.volunteers.core.people.store.date_ranges import prepare_search
from services.volunteers.core.records.domain.types import (
    EncryptedIdentity,
    SearchFields,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.core.records.store.spelling import name_search_fields
from shared.contracts.volunteer_fields import MAX_LINKED_CHILDREN
from shared.contracts.volunteers import VolunteerChanged, VolunteerRegistered
from shared.parsing.phones import national_digits
from shared.people.directory import Directory
from shared.people.shared_text import batch_possible_names
from shared.people.team_periods import match_members
from shared.refusal import Changed, NotFound
from shared.replicas.volunteers import number_variants
from shared.storage import paging
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import push_command_id
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees

COLLECTION = "people"


class UnknownVolunteer(NotFound):
    zh = "该志愿者不存在。"
    en = "Volunteer not found."


class NumberTaken(Exception):
    """Raised when a generated volunteer number is already in use."""


class SameCommand(Exception):
    """Raised when a retried command has already inserted its record."""


_DUPLICATE_ERRORS: dict[str, type[Exception]] = {
    "identity.indexes": AlreadyRegistered,
    "number": NumberTaken,
    "_id": SameCommand,
}


class _Save(NamedTuple):
    """The arguments of ``build_save``."""

    person: Volunteer
    changes: VolunteerChanges
    events: Sequence[OutboxEntry]


class People:
    """The volunteer repository, which also maintains the derived search fields.

    ``before_staff_change`` receives the session and the id before a role holder is changed. The
    store uses it to record that person's void staff invitations, which the change could revive.
    """

    def __init__(
        self,
        database: Db,
        before_staff_change: Callable[[ClientSession | None, str], None] | None = None,
        before_staff_leaves: Callable[[Volunteer, datetime, ClientSession], None] | None = None,
    ) -> None:
        self._before_staff_change = before_staff_change
        self._before_staff_leaves = before_staff_leaves
        self.collection = cast(Collection[Volunteer], database[COLLECTION])
        self._documents = database[COLLECTION]

    # By id

    def get(self, volunteer_id: str, session: ClientSession | None = None) -> Volunteer:
        """Return the volunteer without the outbox. Raises UnknownVolunteer."""
        person = self.collection.find_one({"_id": volunteer_id}, WITHOUT_OUTBOX, session=session)
        if person is None:
            raise UnknownVolunteer()
        return person

    def find(self, volunteer_id: str) -> Volunteer | None:
        """Return the record without its outbox, or None."""
        return self.collection.find_one({"_id": volunteer_id}, WITHOUT_OUTBOX)

    def find_many(self, ids: Iterable[str], *fields: str) -> list[Volunteer]:
        """Load only the given fields of these volunteers, skipping unknown IDs."""
        return list(self.collection.find({"_id": {"$in": list(set(ids))}}, fields))

    def names(self, ids: Iterable[str | None]) -> dict[str, str]:
        """Map volunteer IDs to names, skipping unknown IDs."""
        rows = self.collection.find({"_id": {"$in": list(set(ids))}}, {"name": 1})
        return {row["_id"]: row["name"] for row in rows}

    def get_actor(self, volunteer_id: str, session: ClientSession | None = None) -> Volunteer:
        """Load the acting user with their current roles, since a token may be out of date.

        Raises RoleNotYours unless the user is active.
        """
        person = self.collection.find_one(
            {"_id": volunteer_id, "status": "active"}, WITHOUT_OUTBOX, session=session
        )
        if person is None:
            raise RoleNotYours()
        return person

    # By number, name, phone or document

    def find_by_number(self, number: str) -> list[Volunteer]:
        """Return the volunteer with this number in a list, which is empty if they have left.

        An account that swapped numbers in a merge is found by either number.
        """
        person = self.collection.find_one({"number": number}, WITHOUT_OUTBOX)
        if person and person.get("merged_into") and (exchange := person.get("number_exchange")):
            person = self.get(exchange["with_id"])
        return [person] if person and person["status"] != "left" else []

    def find_numbered(self, number: str, session: ClientSession | None = None) -> Volunteer | None:
        """Return the record that has this number, whatever its status."""
        return self.collection.find_one({"number": number}, WITHOUT_OUTBOX, session=session)

    def find_by_phone(self, phone: str) -> list[Volunteer]:
        """Return the volunteers with this phone number, excluding those who have left."""
        return list(
            self.collection.find({"phone": phone, "status": {"$ne": "left"}}, WITHOUT_OUTBOX)
        )

    def list_named_in(self, texts: Iterable[str], paths: Sequence[str]) -> list[Volunteer]:
        """Return the people under ``paths`` whose Chinese names occur in the texts."""
        found: list[Volunteer] = []
        for names in batch_possible_names(texts):
            # Only ``name_pieces`` is indexed, and one of the pieces is the whole name.
            query = {"name_pieces": {"$in": names}, "name": {"$in": names}}
            scope = in_subtrees("organisation_path", paths)
            found += self.collection.find(query | scope, WITHOUT_OUTBOX)
        return found

    def find_by_blind_indexes(
        self, indexes: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, str]:
        """Look up blind indexes and map the registered ones to volunteer IDs."""
        index_list = list(indexes)
        rows = self.collection.find(
            {"identity.indexes": {"$in": index_list}}, {"identity.indexes": 1}, session=session
        )
        return {index: row["_id"] for row in rows for index in row["identity"]["indexes"]}

    def find_invited(
        self, token_hash: str, session: ClientSession | None = None
    ) -> Volunteer | None:
        """Return the person whose latest invitation has this token, whatever its status."""
        query = {"invitation.token_hash": token_hash}
        return self.collection.find_one(query, WITHOUT_OUTBOX, session=session)

    def match_text(
        self, text: str, paths: Sequence[str], today: date, *, field: str
    ) -> tuple[Volunteer | None, list[Volunteer]]:
        """Return the volunteer that a name or number identifies, if any, and the near matches."""
        directory = Directory(cast(Collection[Document], self.collection), paths, today)
        match = directory.match_text(text, field)
        return cast(Volunteer | None, match.person), cast(list[Volunteer], list(match.candidates))

    def require_id(self, text: str, paths: Sequence[str], today: date, *, field: str) -> str:
        """Return the id of the volunteer that a field names. Raises as ``Directory.require``."""
        directory = Directory(cast(Collection[Document], self.collection), paths, today)
        return str(directory.require(text, field)["_id"])

    def named_id(self, survivor_id: str, text: str, today: date) -> str:
        """Return the id of the record that ``text`` names: the survivor or its duplicate.

        ``survivor_id`` is the volunteer whom ``match_text`` returned for the same text.
        """
        directory = Directory(cast(Collection[Document], self.collection), (), today)
        profile = directory.profile_in_text(dict(self.get(survivor_id)), text)
        return self.get_named(cast(Volunteer, profile), text)["_id"]

    def get_named(self, profile: Volunteer, text: str) -> Volunteer:
        """Return the profile or, if ``text`` has its swapped number, the number's original record.

        Whatever is entered under a number then stays with that number if the merge is undone.
        """
        exchange = profile.get("number_exchange")
        # The last variant is the text without spaces and hyphens, so "王芳 1234-…" matches too.
        if exchange and profile["number"] in number_variants(text)[-1]:
            return self.get(exchange["with_id"])
        return profile

    # Directory and teams

    def search(self, filters: Search) -> tuple[list[Volunteer], str | None]:
        """Return a page of matches (list fields only) and the next cursor. Raises CursorInvalid."""
        return _split_page(prepare_search(self._documents, filters).page(), filters)

    def search_and_count(self, filters: Search) -> tuple[list[Volunteer], str | None, int]:
        """Return the results of ``search`` and ``count``, doing their common work once."""
        prepared = prepare_search(self._documents, filters)
        rows, cursor = _split_page(prepared.page(), filters)
        is_only_page = not (cursor or filters.cursor)
        total = len(rows) if is_only_page else prepared.count()
        return rows, cursor, total

    def count(self, filters: Search, limit: int | None = None) -> int:
        """Count the matching volunteers on all pages, stopping at ``limit``."""
        return prepare_search(self._documents, filters).count(limit)

    def qualification_names(self) -> list[str]:
        """Return the name of every qualification that somebody holds or held."""
        fields = ("qualifications", "earned.name")
        return sorted(
            {name for field in fields for name in self.collection.distinct(field) if name}
        )

    def list_ever_in_teams(
        self, team_ids: Iterable[str], paths: Sequence[str], *fields: str
    ) -> list[Volunteer]:
        """Load these fields and the teams of the present and former members within ``paths``."""
        rows = self.collection.find(
            match_members(team_ids), ["team_ids", "team_periods", "organisation_path", *fields]
        )
        return [row for row in rows if row["organisation_path"].startswith(tuple(paths))]

    def list_members_of_many(self, team_id: str, more_than: int) -> list[Volunteer]:
        """Return the team's members whose records have more than this many teams."""
        query = {"team_ids": team_id, f"team_ids.{more_than}": {"$exists": True}}
        return list(self.collection.find(query, WITHOUT_OUTBOX))

    def iter_in_subtree(self, path: str) -> Iterator[Volunteer]:
        """Yield the volunteers whose stored path is at or below ``path``."""
        return scan(self.collection, in_subtrees("organisation_path", [path]), WITHOUT_OUTBOX)

    def list_ids_with_steps(self, names: Sequence[str], paths: Sequence[str]) -> list[str]:
        """Return the ids of the active volunteers in ``paths`` with one of these steps.

        ``names`` are kinds of ``unconfirmed`` step, such as "reset"; see people/domain/evidence.py.
        """
        query: Document = {"unconfirmed.step": {"$in": list(names)}, "status": "active"}
        query |= in_subtrees("organisation_path", paths)
        return self.collection.distinct("_id", query) if paths else []

    # Roles

    def list_role_holders(
        self, paths: Sequence[str], cursor: str | None, limit: int, volunteer_id: str | None = None
    ) -> tuple[list[Volunteer], str | None]:
        """Return a page of role holders (some fields only) and the next cursor."""
        in_scope = in_subtrees("grants.organisation_path", paths)
        if volunteer_id:
            in_scope = {"$and": [in_scope, {"_id": volunteer_id}]}
        fields = ["number", "name", "grants", "organisation_path"]
        return paging.ASCENDING_IDS.find(self.collection, in_scope, cursor, limit, fields)

    def with_roles_below(self, path: str) -> Iterator[Volunteer]:
        """Yield the volunteers with a role at or below ``path``."""
        yield from self.collection.find(
            in_subtrees("grants.organisation_path", [path]), WITHOUT_OUTBOX
        )

    def list_coordinators_over(self, path: str) -> list[Volunteer]:
        """Return the active coordinators and administrators appointed at ``path`` or above."""
        paths = [path[: index + 1] for index, char in enumerate(path) if char == "/"]
        held = {"organisation_path": {"$in": paths}, "role": {"$ne": "organiser"}}
        query = {"grants": {"$elemMatch": held}, "status": "active"}
        return cast(list[Volunteer], list(self.collection.find(query, WITHOUT_OUTBOX)))

    def has_coordinator(self, path: str) -> bool:
        """Return whether an active coordinator or administrator is appointed exactly there."""
        held = {"organisation_path": path, "role": {"$in": ["coordinator", "administrator"]}}
        query = {"grants": {"$elemMatch": held}, "status": "active"}
        return self.collection.find_one(query, {"_id": 1}) is not None

    def count_role_holders(self, limit: int) -> int:
        """Count the people who hold a role. A release offered this method."""
        return self.collection.count_documents({"grants.0": {"$exists": True}}, limit=limit)

    def has_volunteer_without_role(self) -> bool:
        """Return whether an active person holds no role. A release offered this method."""
        return self.collection.find_one({"grants": [], "status": "active"}, {"_id": 1}) is not None

    def has_administrator(self, session: ClientSession | None = None) -> bool:
        """Return whether anybody holds the administrator role, at any level."""
        grant = {"$elemMatch": {"role": "administrator", **in_subtrees("organisation_path", ["/"])}}
        return self.collection.find_one({"grants": grant}, {"_id": 1}, session=session) is not None

    def has_other_administrator(self, path: str, than: str, session: ClientSession) -> bool:
        """Return whether another active volunteer is an administrator at ``path``."""
        grant = {"$elemMatch": {"role": "administrator", "organisation_path": path}}
        query = {"grants": grant, "status": "active", "_id": {"$ne": than}}
        return self.collection.find_one(query, {"_id": 1}, session=session) is not None

    # Guardians

    def find_child_ids(self, person: Volunteer) -> tuple[str, ...]:
        """Return the volunteers who are linked to this guardian, youngest first."""
        query = {"guardian_links.guardian_id": person["_id"], "status": {"$ne": "left"}}
        children = self.collection.find(query, ["_id"], limit=MAX_LINKED_CHILDREN)
        return tuple(child["_id"] for child in children.sort("birth_date", DESCENDING))

    def find_guardian_ids(self, volunteer_ids: list[str]) -> set[str]:
        """Return those of the volunteers to whom a child is linked."""
        query = {"guardian_links.guardian_id": {"$in": volunteer_ids}}
        linked_ids = self.collection.distinct("guardian_links.guardian_id", query)
        return set(linked_ids).intersection(volunteer_ids)

    def find_links_of(self, volunteer_ids: Sequence[str]) -> list[Volunteer]:
        """Return the children who are among these people, or have a guardian who is."""
        ids = {"$in": list(volunteer_ids)}
        as_child = {"_id": ids, "guardian_links.0": {"$exists": True}}
        query = {"$or": [{"guardian_links.guardian_id": ids}, as_child]}
        return list(self.collection.find(query, WITHOUT_OUTBOX))

    # Key rotation

    def iter_with_outdated_keys(
        self, version: int, index_versions: set[str]
    ) -> Iterator[Volunteer]:
        """Yield the volunteers whose ID number is encrypted or indexed with other key versions."""
        patterns = [
            {"identity.indexes": starts_with(f"{index_version}:")}
            for index_version in index_versions
        ]
        fresh = {
            "identity.key_version": version,
            "identity.indexes": {"$size": len(index_versions)},
            "$and": patterns,
        }
        return scan(self.collection, {"$nor": [fresh]}, {"identity": 1})

    def save_reencrypted(self, person: Volunteer, sealed: EncryptedIdentity) -> bool:
        """Store a re-encrypted ID document; return False if it changed concurrently."""
        result = self.collection.update_one(
            {"_id": person["_id"], "identity.cipher": person["identity"]["cipher"]},
            {"$set": {"identity": sealed}},
        )
        return bool(result.matched_count)

    # Writes

    def prepare_insert(self, person: Volunteer, at: datetime) -> Volunteer:
        """Add the search fields and the registration event to a new record."""
        record: Volunteer = {**person, **_derive_search_fields(person)}
        event = outbox_entry(VolunteerRegistered, record["_id"], event_payload(record), at=at)
        return with_event(record, event)

    def insert(self, person: Volunteer, session: ClientSession | None = None) -> None:
        """Insert a volunteer. Unique indexes raise AlreadyRegistered, NumberTaken, SameCommand."""
        try:
            self.collection.insert_one(person, session=session)
        except DuplicateKeyError as error:
            key = next(iter((error.details or {}).get("keyPattern", {})), "")
            if error_class := _DUPLICATE_ERRORS.get(key):
                raise error_class() from None
            raise

    def insert_many(self, people: Sequence[Volunteer], session: ClientSession) -> None:
        """Insert volunteers in a transaction. The caller must check for duplicates first."""
        self.collection.insert_many(list(people), session=session)

    def change(
        self,
        person: Volunteer,
        changes: VolunteerChanges,
        *,
        told: str,
        at: datetime,
        session: ClientSession | None = None,
        events: Sequence[OutboxEntry] = (),
    ) -> Volunteer:
        """Save ``changes``, ``events`` and volunteer_changed in one write.

        ``told`` is the change type that the event reports, such as "details". Raises Changed on a
        concurrent edit.

        The write also updates the search fields, adds an organisation that the person leaves to
        ``former_homes``, and removes edited entries from ``inherited``. Raises AccountDeleted or
        RecordedAsDeceased if a closed record must not change this way.
        """
        updates, event = _prepare_change(person, changes, told, at)
        return self._save(person, updates, [*events, event], session)

    def change_many(
        self, edits: Sequence[tuple[Volunteer, VolunteerChanges]], *, told: str, at: datetime
    ) -> int:
        """Apply ``change`` in one round trip, and count the records that it saved.

        A record that was edited concurrently is left out.
        """
        return self._save_many(_prepare_changes(edits, told, at, {}), None)

    def change_all(
        self,
        edits: Sequence[tuple[Volunteer, VolunteerChanges]],
        *,
        told: str,
        at: datetime,
        session: ClientSession,
        events: Mapping[str, Sequence[OutboxEntry]] | None = None,
    ) -> None:
        """Apply ``change`` to different people in one round trip. Raises as it does.

        ``events`` has further events by volunteer id.
        """
        if self._save_many(_prepare_changes(edits, told, at, events or {}), session) < len(edits):
            raise Changed()

    def change_all_silently(
        self, edits: Sequence[tuple[Volunteer, VolunteerChanges]], session: ClientSession
    ) -> None:
        """Apply ``change_silently`` to different people in one round trip. Raises Changed."""
        for person, changes in edits:
            check_change_allowed(person, changes)
        saves = [_Save(person, changes, ()) for person, changes in edits]
        if self._save_many(saves, session) < len(edits):
            raise Changed()

    def _save_many(self, saves: Sequence[_Save], session: ClientSession | None) -> int:
        """Save the records whose revision is unchanged, and count them."""
        if not saves:
            return 0
        for item in saves:
            self._announce_staff_change(item.person, item.changes, session)
        writes = [UpdateOne(*build_save(*item)) for item in saves]
        return self._documents.bulk_write(writes, ordered=False, session=session).matched_count

    def prepare_staff_leaving(
        self, person: Volunteer, at: datetime, session: ClientSession
    ) -> None:
        """Tell other repositories that a role holder is about to leave or lose her last role."""
        if self._before_staff_leaves and person["grants"]:
            self._before_staff_leaves(person, at, session)

    def change_silently(
        self,
        person: Volunteer,
        changes: VolunteerChanges,
        session: ClientSession | None = None,
        events: Sequence[OutboxEntry] = (),
    ) -> Volunteer:
        """Save private fields, such as passwords, without volunteer_changed. Raises Changed."""
        check_change_allowed(person, changes)
        return self._save(person, changes, events, session)

    def _save(
        self,
        person: Volunteer,
        changes: VolunteerChanges,
        events: Sequence[OutboxEntry],
        session: ClientSession | None,
    ) -> Volunteer:
        self._announce_staff_change(person, changes, session)
        return save(self.collection, person, changes, events, session)

    def _announce_staff_change(
        self, person: Volunteer, changes: VolunteerChanges, session: ClientSession | None
    ) -> None:
        if self._before_staff_change and (person.get("grants") or changes.get("grants")):
            self._before_staff_change(session, person["_id"])

    def rewrite(
        self,
        records: Sequence[tuple[Volunteer, Volunteer]],
        *,
        told: str,
        at: datetime,
        session: ClientSession,
    ) -> None:
        """Replace whole records, given as pairs of the stored record and its new content.

        The stored records must have been read in this transaction, as no revision is checked. Only
        the undo of an import uses this, for people without roles.
        """
        writes = []
        for stored, content in records:
            record: Volunteer = {**content, **_derive_search_fields(content)}
            record["revision"] = stored["revision"] + 1
            state = event_payload(record) | {"change": told}
            event = outbox_entry(VolunteerChanged, record["_id"], state, at=at)
            update: Document = {"$set": record, "$push": {"outbox": event}}
            if dropped := stored.keys() - record.keys():
                update["$unset"] = dict.fromkeys(dropped, "")
            writes.append(UpdateOne({"_id": record["_id"]}, update))
        self._documents.bulk_write(writes, session=session)

    def append_event(
        self,
        volunteer_id: str,
        event: OutboxEntry,
        session: ClientSession | None,
        **latest: datetime | int,
    ) -> None:
        """Append an event to the outbox, without raising the record's revision.

        ``latest`` gives fields to set, each only if its value is greater than the stored one.
        """
        update = _build_appending(event, latest)
        self.collection.update_one({"_id": volunteer_id}, update, session=session)

    def append_events(
        self,
        additions: Iterable[tuple[str, OutboxEntry, Mapping[str, datetime | int]]],
        session: ClientSession,
    ) -> None:
        """Apply ``append_event`` to each volunteer id, event and ``latest``, in one round trip."""
        writes = [
            UpdateOne({"_id": volunteer_id}, _build_appending(event, latest))
            for volunteer_id, event, latest in additions
        ]
        if writes:
            self._documents.bulk_write(writes, session=session)

    def release_numbers(self, volunteer_ids: Iterable[str], session: ClientSession) -> None:
        """Free these records' numbers in the unique index. The transaction must set new ones."""
        for key in volunteer_ids:
            self.collection.update_one({"_id": key}, {"$set": {"number": key}}, session=session)


def _build_appending(event: OutboxEntry, latest: Mapping[str, datetime | int]) -> Document:
    update: Document = {"$push": {"outbox": event, **push_command_id()}}
    if latest:
        update["$max"] = latest
    return update


def _prepare_changes(
    edits: Iterable[tuple[Volunteer, VolunteerChanges]],
    told: str,
    at: datetime,
    events: Mapping[str, Sequence[OutboxEntry]],
) -> list[_Save]:
    saves = []
    for person, changes in edits:
        updates, event = _prepare_change(person, changes, told, at)
        saves.append(_Save(person, updates, [*events.get(person["_id"], ()), event]))
    return saves


def _prepare_change(
    person: Volunteer, changes: VolunteerChanges, told: str, at: datetime
) -> tuple[VolunteerChanges, OutboxEntry]:
    """Return the changes with the fields that derive from them, and their event."""
    check_change_allowed(person, changes)
    updates: VolunteerChanges = {**changes, **_derive_search_fields(changes)}
    updates |= home_changes(person, changes, at) | adopt_edited(person, changes)
    state = event_payload({**person, **updates, "revision": person["revision"] + 1})
    state |= {"change": told, **status_reason(changes)}
    return updates, outbox_entry(VolunteerChanged, person["_id"], state, at=at)


def _split_page(rows: list[Document], filters: Search) -> paging.Page[Volunteer]:
    order = search.order_by("key", search.SORTS[filters.sort].direction)
    return order.split(cast(list[Volunteer], rows), filters.limit)


def _derive_search_fields(fields: Volunteer | VolunteerChanges) -> SearchFields:
    """Derive name spellings, the reversed phone number and ancestor IDs from the given fields."""
    result: SearchFields = {}
    if "name" in fields:
        result |= name_search_fields(fields["name"])
    if "phone" in fields:
        phone = fields["phone"]
        result["phone_reversed"] = national_digits(phone)[::-1] if phone else None
    if "organisation_path" in fields:
        result["ancestors"] = split_path(fields["organisation_path"])
    return result
