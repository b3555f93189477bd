"""Save what the rows of a list add to known profiles.

A row fills in a profile's blanks, and replaces its phone or village if the user chose that. The
rows are written in *rounds*, each with one read and one write. A round has at most one row for each
person, so her second row sees what her first one changed.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple, TypeVar

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.passwords import credential_changed_event
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.people.domain.documents import placeholder_document
from services.volunteers.core.people.operations import get_holder, give_to_duplicate
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.core.registration.operations.listed import list_additions
from services.volunteers.imports.import_export.operations.listed_records import (
    ListedRecord,
    Listing,
)
from services.volunteers.imports.import_export.operations.updates import list_replacements
from services.volunteers.imports.import_undo.operations.recording import Recorder
from services.volunteers.membership.name_choices.operations import save_choice
from services.volunteers.membership.office_notes.domain import NoteFull, add_remark
from services.volunteers.membership.profiles.operations.change import end_old_phones
from services.volunteers.membership.profiles.operations.listed_details import is_office_record
from shared.contracts.volunteer_background import BACKGROUND_NAMES
from shared.imports.jobs import record_outdated
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Document

Row = TypeVar("Row")
Edit = tuple[Volunteer, VolunteerChanges]


class KnownRow(NamedTuple):
    """A row about a stored profile. ``listed`` has the row's values in the form of a profile."""

    volunteer_id: str
    listed: Volunteer
    listing: Listing


class ProfileWriter:
    """The changes to known profiles in one transaction."""

    def __init__(
        self, job: Document, context: Context, session: ClientSession, recorder: Recorder
    ) -> None:
        self._recorder = recorder
        self._job = job
        self._context = context
        self._session = session
        self._store = context.store
        self._at = context.clock()

    def complete(self, rows: Sequence[KnownRow]) -> list[KnownRow]:
        """Save the rows' details. Return the rows whose profiles are still open."""
        open_ids: set[str] = set()
        for round_ in _split_into_rounds(rows, lambda row: row.volunteer_id):
            people = self._load_open(row.volunteer_id for row in round_)
            open_ids.update(people)
            edits = []
            for row in round_:
                if not (person := people.get(row.volunteer_id)):
                    self._report_outdated(row.listed["name"])
                elif changes := self._list_changes(person, row):
                    edits.append((person, self._add_provenance(person, changes, row)))
            self._save_details(edits)
        return [row for row in rows if row.volunteer_id in open_ids]

    def add_remarks(self, records: Sequence[ListedRecord]) -> None:
        """Save the records' remarks, backgrounds and choices of name."""
        people = self._load_open(map(_get_subject_id, records))

        def get_holder_id(record: ListedRecord) -> str:
            person = people[_get_subject_id(record)]
            return person.get("merged_into") or person["_id"]

        current = []
        for record in records:
            if _get_subject_id(record) in people:
                current.append(record)
            else:
                self._report_outdated(record["name"])
        # A row about a merged duplicate also changes the profile that is kept.
        for round_ in _split_into_rounds(current, get_holder_id):
            self._save_notes([record for record in round_ if record["remark"]["text"]])
            self._save_backgrounds([row for row in round_ if row["remark"].get("background")])
        for record in current:
            if record["remark"].get("is_left_off"):
                person = self._store.people.get(_get_subject_id(record), self._session)
                save_choice(person, True, self._job["by"], self._context, self._session)

    def _load_open(self, volunteer_ids: Iterable[str]) -> dict[str, Volunteer]:
        """Return the profiles as they are now, except those of deceased or erased people."""
        if not (ids := list(volunteer_ids)):
            return {}
        people = self._store.import_lookups.people(ids, self._session)
        return {person["_id"]: person for person in people if not person.get("closed")}

    def _list_changes(self, person: Volunteer, row: KnownRow) -> VolunteerChanges:
        changes = list_additions(person, row.listed)
        if replaced := row.listing.get("replaces"):
            is_as_reviewed = all(person.get(name) == old for name, old in replaced.items())
            if is_as_reviewed and is_office_record(person):
                changes |= list_replacements(replaced, row.listed)
            else:
                self._report_outdated(row.listed["name"])
        return changes

    def _add_provenance(
        self, person: Volunteer, changes: VolunteerChanges, row: KnownRow
    ) -> VolunteerChanges:
        """Add who entered the details, and remember the row so that it finds her after edits."""
        store = self._store
        by = self._job["by"]
        # The row's key is kept as a hashed former ID document, by which a later import finds her.
        former = [placeholder_document(key)] if (key := row.listing["key"]) else []
        if "identity" in changes:
            # Encryption is bound to the profile's id, so encrypt it again for the stored profile.
            document = store.vault.decrypt(row.listed["identity"], row.listed["_id"])
            changes["identity"] = store.vault.seal(document, person["_id"])
            former.append(store.vault.decrypt(person["identity"], person["_id"]))
        changes["former_identities"] = store.former_identities.with_documents(person, former)
        # Record that staff typed these details, so that they do not prove who owns the account.
        editors = {"sms": by} if "phone" in changes else {}
        editors |= {"email": by} if "email" in changes else {}
        changes["reached_by"] = {**person.get("reached_by", {}), **editors}
        return changes | evidence.note_edits(person, changes, by, self._at, self._context.today)

    def _save_details(self, edits: Sequence[Edit]) -> None:
        """Save the changes, and end all access through the phones that they replace."""
        if not edits:
            return
        # The new details may match a deleted account of the same person, which is then linked.
        changed: list[Volunteer] = [{**person, **changes} for person, changes in edits]
        linked = self._store.former_identities.with_former_accounts(changed)
        replaced = []
        for (person, changes), after in zip(edits, linked, strict=True):
            if "former_account_ids" in after:
                changes["former_account_ids"] = after["former_account_ids"]
            if person["phone"] and "phone" in changes:
                replaced.append((person, after))
        events = {
            person["_id"]: [credential_changed_event(person, "phone", self._at)]
            for person, _ in replaced
        }
        self._note(edits)
        self._store.people.change_all(
            edits, told="details", at=self._at, session=self._session, events=events
        )
        grant = Grant("coordinator", self._job["organisation_path"])
        editor = Identity(self._job["by"], "", (grant,))
        end_old_phones(replaced, editor, self._context, self._session)
        self._log_access([person["_id"] for person, _ in edits])

    def _save_notes(self, records: Sequence[ListedRecord]) -> None:
        """Append to each note as it is by now, so that an edit since the check is kept."""
        notes = self._store.office_notes
        people = self._load_open(map(_get_subject_id, records))
        edits = []
        for record in records:
            person = people[_get_subject_id(record)]
            opened = notes.opened(person)
            try:
                additions = add_remark(opened, record["remark"]["text"])
            except NoteFull:  # an edit or an earlier row has taken the room since the check
                self._report_outdated(record["name"])
                continue
            if additions:
                edits.append((person, notes.seal_changes(opened, additions)))
        self._note(edits)
        self._store.people.change_all_silently(edits, self._session)
        self._log_access([person["_id"] for person, _ in edits])

    def _save_backgrounds(self, records: Sequence[ListedRecord]) -> None:
        people = self._load_open(map(_get_subject_id, records))
        compared = [
            self._compare_background(people[_get_subject_id(record)], record) for record in records
        ]
        edits = [(kept, changes) for kept, changes in compared if changes]
        self._note(edits)
        self._store.people.change_all(edits, told="details", at=self._at, session=self._session)
        self._log_access([kept["_id"] for kept, _ in compared])

    def _compare_background(self, named: Volunteer, record: ListedRecord) -> Edit:
        """Return the kept profile, with the changes to the values that are still as reviewed.

        A blank that is filled through a merged duplicate is saved here, so that it goes back to the
        duplicate if the merge is undone.
        """
        session = self._session
        reviewed = record["remark"]["background"]
        kept = get_holder(named, self._store, session)
        changes: VolunteerChanges = {}
        for field in (field for field in BACKGROUND_NAMES if field in reviewed):
            old, new = reviewed[field]
            if kept.get(field, "") not in (old, new):
                self._report_outdated(record["name"])
            elif named.get("merged_into") and not old:
                kept = give_to_duplicate(named, (field, new), None, self._context, session)
            else:
                changes[field] = new
        return kept, changes

    def _note(self, edits: Sequence[Edit]) -> None:
        self._recorder.prepare_details([person["_id"] for person, _ in edits])
        for person, changes in edits:
            self._recorder.note_details(person, changes)

    def _log_access(self, ids: Sequence[str]) -> None:
        self._store.accesses.record(self._job["by"], ids, "change", self._at, self._session)

    def _report_outdated(self, name: str) -> None:
        record_outdated(self._store.database, self._job["_id"], name, self._session)


def _get_subject_id(record: ListedRecord) -> str:
    return record["remark"]["volunteer_id"]


def _split_into_rounds(rows: Iterable[Row], person_of: Callable[[Row], str]) -> list[list[Row]]:
    """Put each person's first row into the first round, her second into the second, and so on.

    >>> _split_into_rounds(["a1", "a2", "b1"], lambda row: row[0])
    [['a1', 'b1'], ['a2']]
    """
    counts: Counter[str] = Counter()
    rounds: dict[int, list[Row]] = {}
    for row in rows:
        counts[person_of(row)] += 1
        rounds.setdefault(counts[person_of(row)], []).append(row)
    return list(rounds.values())
