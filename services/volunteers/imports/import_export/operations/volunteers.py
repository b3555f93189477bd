"""Import volunteers from a spreadsheet, with their consent (Order 67, article 6).

Order 67 is the Ministry of Civil Affairs regulation on volunteer service records. Duplicates are
found by key: a keyed hash of the ID number, an ID from the source system, or a list key (see
listed.py). A holder is the existing volunteer with that key. A row without a holder may still be
about a namesake, and then completes that profile.

A *list key* identifies a row without any ID by its organisation, name, phone, birth date and sex,
and by its *occurrence*, which numbers identical rows from 1. A row with an ID has occurrence 0. So
uploading "王兰, 东村" a second time adds nobody. A record's ``listing`` holds the further writes
that its row needs, such as new teams; see saving.py.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Any, Final, cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import (
    build_external_key,
    placeholder_document,
)
from services.volunteers.core.records.domain import formats
from services.volunteers.core.records.domain.types import Organisation, Volunteer
from services.volunteers.core.registration.operations.columns import COLUMNS
from services.volunteers.core.registration.operations.importer import OfficeImporter
from services.volunteers.core.registration.operations.listed import (
    CONSENT,
    DeletedOnRequest,
    FormerRows,
    ListedPerson,
    check_consent_declared,
    import_key,
    list_additions,
    row_key,
)
from services.volunteers.core.teams import domain as teams_domain
from services.volunteers.imports.import_export.operations.background import (
    BackgroundChanges,
    compare_background,
    word_changes,
)
from services.volunteers.imports.import_export.operations.id_holders import IdHolders
from services.volunteers.imports.import_export.operations.list_summary import (
    ListSummary,
    is_about_known_person,
)
from services.volunteers.imports.import_export.operations.list_teams import (
    CREATE_TEAMS,
    NEW_TEAMS,
    ListTeams,
    Membership,
    report_team_in_title,
)
from services.volunteers.imports.import_export.operations.listed_records import (
    ListedRecord,
    Listing,
    Remark,
    TeamToJoin,
)
from services.volunteers.imports.import_export.operations.namesakes import (
    AlreadyEnteredByName,
    FileNames,
    KnownPeople,
    Namesake,
    question_key,
)
from services.volunteers.imports.import_export.operations.phone_limit import PhoneLimit
from services.volunteers.imports.import_export.operations.places import Places
from services.volunteers.imports.import_export.operations.profiles import ProfileBuilder
from services.volunteers.imports.import_export.operations.rows import (
    AGES,
    LANDLINES,
    Doubts,
    has_external_id,
    leave_out_ages,
    read_birth_date,
    read_document,
    read_phones,
)
from services.volunteers.imports.import_export.operations.saving import ListWriter
from services.volunteers.imports.import_export.operations.teams import (
    TeamRenamed,
    find_renamed_teams,
)
from services.volunteers.imports.import_export.operations.updates import (
    ALL_KEY,
    Replaced,
    ask_to_update,
    find_changes,
    list_replacements,
)
from services.volunteers.imports.import_undo.operations.recording import Recorder
from services.volunteers.imports.import_undo.operations.reversers import build_reversers
from services.volunteers.membership.office_notes.domain import add_remark, excerpt, list_new_lines
from shared.contracts.volunteer_background import get_background
from shared.imports.another_woman import read_occurrence
from shared.imports.chosen_people import ChosenPeople
from shared.imports.columns import OWN_SOURCE
from shared.imports.importer import Entry, ParsedRow, failures
from shared.imports.jobs import is_from_page
from shared.imports.layout import Layout
from shared.imports.masking import mask_numbers
from shared.imports.reading.remarks import join_remarks
from shared.imports.undo.reverser import Reverser
from shared.parsing.phones import mask_phone
from shared.people.matching import is_former
from shared.people.shared_names import is_left_off
from shared.refusal import Refusal
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

CONSENT_DECLARED: Final = "consent_declared"
"""The flag of a job whose consent was declared with its confirmation on the page."""
_SEXES = {"female": ("女", "female"), "male": ("男", "male")}
_LEADER_ROLES = ("队长", "leader", "team leader")
# The keys of rows about a known person: one that adds nothing, and one that adds something.
_UNCHANGED = "unchanged|"
_ADDITION = "addition|"


def _is_update_wanted(
    person: Volunteer, words: tuple[str, str], row: ParsedRow, job: Document, subject: str = ""
) -> bool:
    """Ask on the page. A program that gave no answer in advance changes nothing."""
    can_answer = is_from_page(job) or ALL_KEY in row.answers
    return can_answer and ask_to_update(person, words, row, subject)


class VolunteerImporter(OfficeImporter):
    """Validates and saves the volunteers of one uploaded spreadsheet."""

    name = "volunteers"
    upload_label = "file/{}"
    columns = COLUMNS
    fixed_questions = (CONSENT, CREATE_TEAMS, AGES, LANDLINES)

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self._former = FormerRows(context)
        self._phone_limit = PhoneLimit(context, self.known)
        self._id_holders = IdHolders(context)
        self._batch: Sequence[ParsedRow] = ()  # until its holders are loaded
        self._rows_with_teams: list[ParsedRow] = []
        self._names = FileNames()
        # For the row in hand, how it differs from a known person's profile.
        self._notes: list[tuple[str, str]] = []
        # Whether any row lacks an ID. If none does, only incomplete profiles can be namesakes.
        self._has_listed_rows = False
        self._occurrences: Counter[str] = Counter()
        self._is_started = False
        self._summary = ListSummary()

    def interpret(self, layouts: Sequence[Layout]) -> None:
        for layout in layouts:
            leave_out_ages(layout)
            report_team_in_title(layout)

    def group_of(self, row: ParsedRow) -> None:
        """Collect the file's names and teams before any row is checked. Rows are never grouped."""
        values = row.values
        self._names.add(values["name"] or "", values["phone"] or "")
        self._has_listed_rows |= not (values["identity_number"] or has_external_id(values))
        if values["team"] and values["name"]:
            self._rows_with_teams.append(row)

    def look_up(self, rows: Sequence[ParsedRow]) -> None:
        self._phone_limit.load(rows)
        self._batch = rows

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Build a volunteer, or an addition to one. Raises registration errors and questions."""
        self._load_once(job)
        if self._batch:
            self._id_holders.load(self._batch, job)
            self._batch = ()
        row = rows[0]
        self._notes = []
        doubts = Doubts()
        entry = Entry([], {})
        lacks_consent = row.values["consent"] is None and not job.get(CONSENT_DECLARED)
        # The review page takes the declaration with its button. The import itself checks for it.
        is_declared_later = is_from_page(job) and job["dry_run"]
        try:
            with doubts.collecting():
                entry = self._build_entry(row, job, doubts)
            is_known = entry.keys and not entry.record
            if lacks_consent and not (is_known or is_declared_later):
                with doubts.collecting():
                    check_consent_declared(row)
        except Refusal as error:
            raise doubts.attached_to(error) from None
        if doubts.errors:
            raise doubts.attached_to(doubts.errors[0])
        if entry.record:
            awaits_consent = bool(lacks_consent and is_declared_later)
            self._summary.count(
                cast(ListedRecord, entry.record), row, awaits_consent=awaits_consent
            )
        return entry

    def summary(self) -> Mapping[str, Any]:
        return self._summary.to_json()

    def check(self, row: ParsedRow, job: Document) -> Iterator[Refusal]:
        """Check the document, phone and organisation of a row that has other errors."""
        self._load_once(job)
        doubts = Doubts()
        region = self._context.settings.phone_region
        yield from failures(
            lambda: read_document(row.values),
            lambda: read_phones(row, region, doubts),
            lambda: self._places.find_home(row),
        )
        yield from doubts.errors

    def is_update(self, entry: Entry) -> bool:
        return is_about_known_person(cast(ListedRecord, entry.record))

    def is_final(self, entry: Entry) -> bool:
        """Return whether no later row can change the record: it only inserts a new person."""
        return entry.record.keys().isdisjoint(("listing", "remark"))

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Describe the person as she will be stored, and how the row differs from her profile."""
        zh, en = zip(self._describe_person(entry, rows), *self._notes, strict=True)
        return " · ".join(zh), " · ".join(en)

    def _describe_person(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        if not entry.record:
            return rows[0].values["name"], rows[0].values["name"]
        person = cast(ListedRecord, entry.record)
        if "remark" in person and "listing" not in person:
            if person["remark"].get("is_left_off"):
                return f"{person['name']} · 不列姓名", f"{person['name']} · leaves her name off"
            if not (text := excerpt(mask_numbers(person["remark"]["text"]))):
                return person["name"], person["name"]
            return f"{person['name']} · 补充备注：{text}", f"{person['name']} · adds a note: {text}"
        place = self._places.names.find(person["organisation_id"])["name"]
        teams = self._teams.split(rows[0].values["team"])
        if rows[0].answers.get(NEW_TEAMS) == "skip":
            teams = [name for name in teams if self._teams.exists(name)]
        details = (person["birth_date"], mask_phone(person["phone"]), place, "、".join(teams))
        sex = _SEXES.get(person["sex"], ("", ""))
        note = ("无证件号码", "no ID number") if person.get("by_name_only") else ("", "")
        if is_about_known_person(person):
            note = ("补充已有资料", "adds to an existing profile")
        zh, en = (
            " · ".join(filter(None, (person["name"], sex[n], *details, note[n]))) for n in (0, 1)
        )
        return zh, en

    def list_chosen(self) -> Sequence[tuple[str, str]]:
        return self._chosen.list_noted() if self._is_started else ()

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the ID documents, external keys and volunteer numbers that are registered."""
        lookups = self._store.import_lookups
        return {
            *(key for key in keys if key.startswith(_UNCHANGED)),
            *self._store.people.find_by_blind_indexes(keys),
            *lookups.imported(keys),
            *lookups.numbers_taken(list(filter(formats.is_volunteer_number, keys))),
        }

    def reversers(self) -> Sequence[Reverser]:
        return build_reversers(self._context)

    def write(self, records: Sequence[ListedRecord], job: Document, session: ClientSession) -> None:
        recorder = Recorder(job, self._context, session)
        ListWriter(job, self._context, session, recorder).save_people(records)
        recorder.save()

    def _load_once(self, job: Document) -> None:
        """Load the places, teams and known people, once for the whole file."""
        if not self._is_started:
            self._places = Places(job, self._context)
            self._profiles = ProfileBuilder(self._context, self._places)
            self._teams = ListTeams(self._rows_with_teams, self._places, job, self._context)
            stored = self._store.import_lookups.comparable(
                job["organisation_id"], incomplete_only=not self._has_listed_rows
            )
            self._chosen = ChosenPeople(self._store.database, job)
            self._people = KnownPeople(stored, self._names, self._places.names, self._chosen)
            self._is_started = True

    def _build_entry(self, row: ParsedRow, job: Document, doubts: Doubts) -> Entry:
        """Match a row by its IDs, then by its name, and otherwise prepare a new volunteer.

        An entry with an empty record means that the person is known and the row adds nothing.
        """
        values = row.values
        context = self._context
        for key in map(import_key, self._id_holders.keys_before_mergers(values, job)):
            holder = self._id_holders.by_key.get(key)
            if holder and normalise_name(holder["name"]) == normalise_name(values["name"]):
                return self._with_remark(Entry([key], {}), holder, row, job)
        document = read_document(values)
        listed = ListedPerson(
            values["name"],
            self._places.find_home(row),
            read_phones(row, context.settings.phone_region, doubts),
            read_birth_date(row, document, context.today, doubts),
            values["sex"] or (document and document.sex()) or "",
        )
        listed = listed._replace(occurrence=self._count_occurrence(row, listed))
        source, external_key, occurrence = self._identify(row, listed, job)
        person = self._profiles.build(row, listed, document, external_key, job)
        keys = list(person["identity"]["indexes"])
        if external_key:
            keys.append(import_key(external_key))
            person["imported"] = {"key": keys[-1], "source": source, "job_id": job["_id"]}
            person["imported"]["row"] = row_key(job["_id"], row)
        keys += [person["number"]] if values["number"] else []
        holder = self._id_holders.find(person, keys)
        memberships = self._find_teams(row, listed.organisation, doubts)
        # If this very row added her, her profile has the newer details.
        match = Namesake(holder, False if occurrence else None) if holder else None
        if holder:  # a known ID only gains the teams that this list creates
            memberships = [each for each in memberships if each.is_new]
        elif not values["number"]:
            listed = listed._replace(team_ids=[each.team["_id"] for each in memberships])
            match, external_key = self._find_namesake(row, listed, person, external_key)
        if match:
            replaced = self._choose_updates(match, person, listed, row, job, is_held=bool(holder))
            if holder and not (memberships or replaced):
                return self._with_remark(Entry(keys, {}), holder, row, job)
            entry = self._build_addition(
                match.person, person, row, memberships, external_key, replaced, job
            )
            return self._with_remark(entry, match.person, row, job)
        self._check_not_erased(person, row, listed, occurrence, job)
        self._check_team_not_renamed(values, job)
        if person["phone"] and person["status"] != "left":
            self._phone_limit.check(person["phone"], keys, row)
        if row.parts:
            cast(Document, person).update(add_remark(person, join_remarks(row.parts, "note")))
        return Entry(keys, dict(self._prepare_new(person, row, memberships)))

    def _choose_updates(
        self,
        match: Namesake,
        person: Volunteer,
        listed: ListedPerson,
        row: ParsedRow,
        job: Document,
        *,
        is_held: bool,
    ) -> Replaced:
        """Return the values that the row replaces, and note its differences for the review.

        Unless the person ``is_held`` by one of the row's IDs, the row fills her blanks unasked.
        """
        known = match.person
        if known.get("merged_into") or not known["organisation_path"].startswith(
            job["organisation_path"]
        ):
            return {}
        if is_former(known):
            self._notes.append(
                ("已退出或已去世，不会恢复", "has left or died, and is not reinstated")
            )
            return {}
        additions = {} if is_held else list_additions(known, person)
        changes = find_changes({**known, **additions}, listed, self._places.names)
        if changes is None:
            return {}
        updates = changes.is_allowed and match.updates
        if updates is None:
            updates = _is_update_wanted(known, changes.words, row, job)
        self._note_difference(changes.words, row, is_updated=updates)
        return changes.replaced if updates else {}

    def _note_difference(self, words: tuple[str, str], row: ParsedRow, *, is_updated: bool) -> None:
        zh, en = words
        if is_updated:
            self._notes.append((f"更新：{zh}", f"updates {en}"))
            return
        self._notes.append(
            (f"与档案不同，档案不改：{zh}", f"differs from her profile, which stays: {en}")
        )
        self._summary.count_not_updated(row)

    def _choose_background(
        self, holder: Volunteer, row: ParsedRow, job: Document
    ) -> BackgroundChanges:
        """Return what the row adds to her background, and what the user lets it replace."""
        if not (listed := get_background(row.values)):
            return {}
        kept = self._find_kept(holder)
        if kept.get("closed") or not kept["organisation_path"].startswith(job["organisation_path"]):
            return {}
        additions, contradictions = compare_background(kept, listed)
        if additions:
            zh, en = word_changes(additions)
            self._notes.append((f"补充：{zh}", f"adds {en}"))
        if not contradictions:
            return additions
        words = word_changes(contradictions)
        is_updated = _is_update_wanted(kept, words, row, job, subject=", background")
        self._note_difference(words, row, is_updated=is_updated)
        return additions | contradictions if is_updated else additions

    def _find_kept(self, holder: Volunteer) -> Volunteer:
        """Return the profile that this one is merged into, or else itself."""
        kept_id = holder.get("merged_into")
        return (self._people.get(kept_id) or self._store.people.get(kept_id)) if kept_id else holder

    def _with_remark(self, entry: Entry, holder: Volunteer, row: ParsedRow, job: Document) -> Entry:
        """Add the row's remark, background and choice of name to the entry about a known person."""
        text = join_remarks(row.parts, "note")
        in_scope = holder["organisation_path"].startswith(job["organisation_path"])
        if not in_scope or holder.get("closed"):
            return entry
        is_newly_left_off = bool(row.values["is_left_off"]) and not is_left_off(
            holder, self._store.left_off_names.ids()
        )
        is_new_text = text and add_remark(self._store.office_notes.opened(holder), text)
        background = self._choose_background(holder, row, job)
        if not (is_newly_left_off or is_new_text or background):
            return entry
        remark = Remark(
            volunteer_id=holder["_id"],
            text=text if is_new_text else "",
            is_left_off=is_newly_left_off,
            background=background,
        )
        if entry.record:
            return entry._replace(record={**entry.record, "remark": remark})
        return Entry([_ADDITION + row.reference], {"name": row.values["name"], "remark": remark})

    def _identify(
        self, row: ParsedRow, listed: ListedPerson, job: Document
    ) -> tuple[str, str | None, int]:
        """Return the row's source, its external or list key, and that list key's occurrence.

        An answer that she is another woman names an occurrence of its own.
        """
        values = row.values
        if has_external_id(values):
            source = OWN_SOURCE if values["number"] else values["source"]
            listed_as = values["number"] or values["external_id"]
            return source, build_external_key(job["organisation_id"], source, listed_as), 0
        if values["identity_number"]:
            return "", None, 0
        occurrence = read_occurrence(row.answers.get(question_key(listed), "")) or listed.occurrence
        return "", listed.key(occurrence), occurrence

    def _count_occurrence(self, row: ParsedRow, listed: ListedPerson) -> int:
        if has_external_id(row.values) or row.values["identity_number"]:
            return 0
        self._occurrences[listed.key()] += 1
        return self._occurrences[listed.key()]

    def _prepare_new(
        self, person: Volunteer, row: ParsedRow, memberships: Sequence[Membership]
    ) -> ListedRecord:
        """Build a new volunteer's record, with the places and teams that must be created for it."""
        teams = zip(self._join_teams(person, row, memberships), memberships, strict=True)
        new_teams = [team for team, each in teams if each.is_new]
        record = cast(ListedRecord, dict(person))
        stored_ids = (each.team["_id"] for each in memberships if not each.is_new)
        record["team_ids"] = [*dict.fromkeys(stored_ids)]
        places = self._places.list_unsaved_in(person["organisation_path"])
        if places or new_teams:
            record["listing"] = Listing(places=places, teams=new_teams, completes=None, key=None)
        if self._has_listed_rows:
            self._people.add(person, row)
        return record

    def _find_namesake(
        self, row: ParsedRow, listed: ListedPerson, person: Volunteer, external_key: str | None
    ) -> tuple[Namesake | None, str | None]:
        """Return the known person whom a row means, and its key unless somebody else holds it."""
        holder = self._find_key_holder(external_key)
        if holder and not listed.occurrence:
            return Namesake(holder), external_key
        adds_to = partial(self._adds_to, person=person, listed=listed, row=row)
        match = self._people.match(listed, row, holder, adds_to)
        if (key := question_key(listed)) in row.answers:
            self._chosen.note(key, (match.person if match else person)["_id"])
        is_anothers = holder and match and match.person is not holder
        return match, None if is_anothers else external_key

    def _find_key_holder(self, external_key: str | None) -> Volunteer | None:
        """Return who was imported or completed by a row with this key."""
        if not external_key:
            return None
        if holder := self._people.imported_as(import_key(external_key)):
            return holder
        if holder_id := self._former.holder_id(external_key):
            return self._people.get(holder_id) or self._store.people.get(holder_id)
        return None

    def _adds_to(
        self, known: Volunteer, *, person: Volunteer, listed: ListedPerson, row: ParsedRow
    ) -> bool:
        """Check whether a row, given as the profile ``person``, says more than a known profile."""
        kept = self._find_kept(known)
        text = join_remarks(row.parts, "note")
        return bool(
            list_additions(known, person)
            or set(listed.team_ids) - set(kept["team_ids"])
            or any(compare_background(kept, get_background(row.values)))
            or (text and list_new_lines(self._store.office_notes.opened(known), text))
            or (
                row.values["is_left_off"]
                and not is_left_off(known, self._store.left_off_names.ids())
            )
        )

    def _build_addition(
        self,
        holder: Volunteer,
        person: Volunteer,
        row: ParsedRow,
        memberships: Sequence[Membership],
        external_key: str | None,
        replaced: Replaced,
        job: Document,
    ) -> Entry:
        """Build the entry for a row about a known person, who may gain details and teams."""
        kept = self._find_kept(holder)
        in_scope = kept["organisation_path"].startswith(job["organisation_path"])
        additions = list_additions(holder, person) if in_scope else {}
        additions |= list_replacements(replaced, person)
        is_new_document = row.values[
            "identity_number"
        ] and self._id_holders.by_key.keys().isdisjoint(person["identity"]["indexes"])
        # The row's ID number cannot be added to this profile. Refuse the row rather than drop it.
        if is_new_document and holder.get("by_name_only") and "identity" not in additions:
            raise AlreadyEnteredByName(field="name", number=holder["number"])
        can_join = in_scope and kept["status"] == "active"
        joining = [each for each in memberships if each.team["_id"] not in kept["team_ids"]]
        if not (additions or (can_join and joining)):
            return Entry([_UNCHANGED + row.reference], {})
        keys = [_ADDITION + row.reference]
        keys += person["identity"]["indexes"] if "identity" in additions else []
        if phone := additions.get("phone"):
            self._phone_limit.check(phone, keys, row)
        if joining:
            self._check_team_not_renamed(row.values, job)
        listing = Listing(
            places=self._places.list_unsaved_in(person["organisation_path"]),
            teams=self._join_teams(kept, row, joining) if can_join else [],
            completes=holder["_id"],
            key=external_key,
            team_ids=[each.team["_id"] for each in memberships],
        )
        if replaced:
            listing["replaces"] = replaced
        self._people.update(holder, additions)
        return Entry(keys, {**person, "listing": listing})

    def _find_teams(self, row: ParsedRow, home: Organisation, doubts: Doubts) -> list[Membership]:
        memberships = []
        for name in self._teams.split(row.values["team"]):
            with doubts.collecting():
                memberships.append(self._teams.find(name, home, row))
        return [*filter(None, memberships)]

    def _join_teams(
        self, person: Volunteer, row: ParsedRow, memberships: Sequence[Membership]
    ) -> list[TeamToJoin]:
        """Add the teams to ``person`` in place, and check the limits, counting earlier rows.

        A role such as 队长 (leader) counts only if the row names one team, and that team is new.
        """
        role = (row.values["team_role"] or "").casefold()
        places = []
        is_leader = role in _LEADER_ROLES and len(self._teams.split(row.values["team"])) == 1
        for team, is_new in memberships:
            person["team_ids"] = teams_domain.join(
                team, person, self._store.teams.find_dissolved_ids
            )
            if leads := is_leader and is_new:
                team["leader_ids"] = teams_domain.check_leaders(
                    [*team["leader_ids"], person["_id"]]
                )
            places.append(
                TeamToJoin(organisation_id=team["organisation_id"], name=team["name"], leads=leads)
            )
        return places

    def _check_not_erased(
        self,
        person: Volunteer,
        row: ParsedRow,
        listed: ListedPerson,
        occurrence: int,
        job: Document,
    ) -> None:
        """Refuse a row that would bring back the details of a deleted account."""
        if occurrence:
            self._former.check_not_erased(listed, row, occurrence)
            return
        document = self._store.vault.decrypt(person["identity"], person["_id"])
        earlier = map(placeholder_document, self._id_holders.keys_before_mergers(row.values, job))
        if any(self._former.is_erased(each.key()) for each in (document, *earlier)):
            raise DeletedOnRequest(field="name")

    def _check_team_not_renamed(self, values: Mapping[str, Any], job: Document) -> None:
        for name in self._teams.split(values["team"]):
            if renamed := find_renamed_teams(name, values["organisation"], job, self._store):
                raise TeamRenamed(field="team", names=", ".join(team["name"] for team in renamed))
