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
from contextlib import suppress
from typing import Any, Final, cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.import_export.operations.list_teams import NEW_TEAMS, ListTeams, Membership
from services.volunteers.import_export.operations.namesakes import AlreadyEnteredByName, KnownPeople
from services.volunteers.import_export.operations.places import Places
from services.volunteers.import_export.operations.rows import (
    Doubts,
    build_registration,
    gives_age_under,
    has_external_id,
    leave_out_ages,
    read_birth_date,
    read_document,
    read_phones,
)
from services.volunteers.import_export.operations.saving import (
    ListedRecord,
    Listing,
    ListWriter,
    Remark,
    TeamPlace,
)
from services.volunteers.import_export.operations.teams import TeamRenamed, find_renamed_teams
from services.volunteers.import_undo.operations.recording import Recorder
from services.volunteers.import_undo.operations.reversers import build_reversers
from services.volunteers.office_notes.domain import add_remark, excerpt
from services.volunteers.people.domain.documents import (
    IdentityDocument,
    build_external_key,
    placeholder_document,
)
from services.volunteers.people.domain.numbers import get_own_number
from services.volunteers.people.domain.volunteers import PhoneOverused, has_age_on_record
from services.volunteers.records.domain import formats
from services.volunteers.records.domain.stated_dates import check_stated
from services.volunteers.records.domain.types import Organisation, Volunteer
from services.volunteers.registration.operations.cells import parse_phones
from services.volunteers.registration.operations.columns import COLUMNS
from services.volunteers.registration.operations.listed import (
    DeletedOnRequest,
    FormerRows,
    ListedPerson,
    check_consent_declared,
    import_key,
    list_additions,
    row_key,
)
from services.volunteers.registration.operations.register import build_person, find_area_code
from services.volunteers.teams import domain as teams_domain
from shared.ids import new_id
from shared.imports.columns import OWN_SOURCE
from shared.imports.importer import Entry, Importer, ParsedRow, failures
from shared.imports.jobs import is_from_page, submitters
from shared.imports.layout import Layout
from shared.imports.masking import mask_numbers
from shared.imports.organisations import KnownPlaces
from shared.imports.questions import unknown_value
from shared.imports.reading.remarks import join_remarks
from shared.imports.undo.reverser import Reverser
from shared.parsing.phones import PhoneUnreadable, mask_phone
from shared.people.details import PersonDetails
from shared.people.matching import differences
from shared.refusal import Invalid, Refusal
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.time.dates import ADULT_AGE

_EXPORTED_FIELDS: Final = (
    "number",
    "status",
    "availability",
    "accepts_invitations",
    "accepts_messages",
)
CONSENT_DECLARED: Final = "consent_declared"
"""The flag of a job whose consent was declared with its confirmation on the page."""
_SEXES = {"female": ("女", "female"), "male": ("男", "male")}
_LEADER_ROLES = ("队长", "leader", "team leader")
# The keys of rows about a known person: one that adds nothing, and one that adds something.
_UNCHANGED = "unchanged|"
_ADDITION = "addition|"


class RegisteredToAnother(Invalid):
    zh = "此证件号码或原系统编号已登记在另一个姓名下，请核对。"
    en = (
        "This ID number or external ID is already registered under a different name. Check the row."
    )


class RegisteredUnderOtherNumber(Invalid):
    zh = "此人已在本系统注册，编号不同。请清空该行的证件号码后导入，再合并两份档案。"
    en = (
        "This person has registered here under another number. Import the row without its ID "
        "number, then merge the two profiles."
    )


def _lacks_age(person: Volunteer, row: ParsedRow) -> bool:
    return not (has_age_on_record(person) or gives_age_under(ADULT_AGE, row.values))


def _is_about_known_person(record: ListedRecord) -> bool:
    return "remark" in record or bool("listing" in record and record["listing"]["completes"])


def _person_id_of(record: ListedRecord) -> str:
    """Return the id of the known volunteer to whom a record adds, or else of the new one."""
    if "remark" in record:
        return record["remark"]["volunteer_id"]
    if "listing" in record and (completed_id := record["listing"]["completes"]):
        return completed_id
    return record["_id"]


def _restore_exported_state(person: Volunteer, values: Mapping[str, Any]) -> None:
    """Apply the columns that only an export from another installation has."""
    for name in _EXPORTED_FIELDS:
        if values[name] is not None:
            person[name] = values[name]
    if values["by_name_only"] and not values["identity_number"]:
        person["by_name_only"] = True
        person["from_list"] = bool(values["from_list"])


class VolunteerImporter(Importer):
    """Validates and saves the volunteers of one uploaded spreadsheet."""

    name = "volunteers"
    columns = COLUMNS

    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store
        self._former = FormerRows(context)
        self._phones: Counter[str] = Counter()
        # By phone, the keys of each earlier row that would add an account to it.
        self._pending_by_phone: dict[str, list[Sequence[str]]] = {}
        self._areas: dict[str, str | None] = {}
        self._batch: Sequence[ParsedRow] = ()
        self._holders: dict[str, Volunteer] = {}
        self._predecessor_ids: list[str] | None = None
        self._rows_with_teams: list[ParsedRow] = []
        self._name_counts: Counter[str] = Counter()
        # Whether any row lacks an ID. If none does, only incomplete profiles can be namesakes.
        self._has_listed_rows = False
        self._occurrences: Counter[str] = Counter()
        self._is_started = False
        self._unknown_ages = 0
        self._awaiting_consent = 0
        self._person_ids: set[str] = set()
        self._listed_again = 0

    def interpret(self, layouts: Sequence[Layout]) -> None:
        for layout in layouts:
            leave_out_ages(layout)

    def group_of(self, row: ParsedRow) -> None:
        """Collect the file's names and teams before any row is checked. Rows are never grouped."""
        values = row.values
        self._name_counts[normalise_name(values["name"] or "")] += 1
        self._has_listed_rows |= not (values["identity_number"] or has_external_id(values))
        if values["team"] and values["name"]:
            self._rows_with_teams.append(row)

    def look_up(self, rows: Sequence[ParsedRow]) -> None:
        """Start a batch by prefetching how many accounts use each of its phone numbers."""
        phones: set[str] = set()
        for text in filter(None, (row.values["phone"] for row in rows)):
            with suppress(PhoneUnreadable):
                phones.update(parse_phones(text, self._context.settings.phone_region)[:1])
        # The union keeps the larger count, so a phone in several batches is not counted twice.
        self._phones |= self._store.import_lookups.phone_counts(phones)
        self._batch = rows

    def known_places(self, job: Document) -> KnownPlaces:
        return self._store.import_lookups.organisation_names(job["organisation_id"])

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Build a volunteer, or an addition to one. Raises registration errors and questions."""
        self._load_once(job)
        self._load_holders(job)
        row = rows[0]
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
            self._count(cast(ListedRecord, entry.record), row, awaits_consent=awaits_consent)
        return entry

    def _count(self, record: ListedRecord, row: ParsedRow, *, awaits_consent: bool) -> None:
        """Add an accepted row to the numbers that ``summary`` reports."""
        if awaits_consent:
            self._awaiting_consent += 1
        is_new_person = not _is_about_known_person(record)
        if is_new_person and _lacks_age(record, row) and not record.get("adult"):
            self._unknown_ages += 1
        person_id = _person_id_of(record)
        if person_id in self._person_ids:
            self._listed_again += 1
        self._person_ids.add(person_id)

    def summary(self) -> Mapping[str, Any]:
        """Count the people of unknown age, the rows that await consent and the repeated people."""
        awaiting = {"awaiting_consent": self._awaiting_consent} if self._awaiting_consent else {}
        again = {"listed_again": self._listed_again} if self._listed_again else {}
        return {"unknown_ages": self._unknown_ages, **awaiting, **again}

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
        return _is_about_known_person(cast(ListedRecord, entry.record))

    def is_final(self, entry: Entry) -> bool:
        """Return whether no later row can change the record: it only inserts a new person."""
        return entry.record.keys().isdisjoint(("listing", "remark"))

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Describe the person as she will be stored."""
        if not entry.record:
            return rows[0].values["name"], rows[0].values["name"]
        person = cast(ListedRecord, entry.record)
        if "remark" in person and "listing" not in person:
            text = excerpt(mask_numbers(person["remark"]["text"]))
            return f"{person['name']} · 补充备注：{text}", f"{person['name']} · adds a note: {text}"
        place = self._places.names.find(person["organisation_id"])["name"]
        teams = self._teams.split(rows[0].values["team"])
        if rows[0].answers.get(NEW_TEAMS) == "skip":
            teams = [name for name in teams if self._teams.exists(name)]
        details = (person["birth_date"], mask_phone(person["phone"]), place, "、".join(teams))
        sex = _SEXES.get(person["sex"], ("", ""))
        note = ("无证件号码", "no ID number") if person.get("by_name_only") else ("", "")
        if _is_about_known_person(person):
            note = ("补充已有资料", "adds to an existing profile")
        zh, en = (
            " · ".join(filter(None, (person["name"], sex[n], *details, note[n]))) for n in (0, 1)
        )
        return zh, en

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

    def seal(self, data: bytes, job_id: str) -> bytes:
        """Encrypt the uploaded file, which contains ID numbers."""
        return self._store.vault.encrypt_file(data, job_id)

    def unseal(self, data: bytes, job_id: str) -> bytes:
        """Decrypt the uploaded file."""
        return self._store.vault.decrypt_file(data, job_id)

    def _load_once(self, job: Document) -> None:
        """Load the places, teams and known people, once for the whole file."""
        if not self._is_started:
            self._places = Places(job, self._context)
            self._teams = ListTeams(self._rows_with_teams, self._places, job, self._context)
            stored = self._store.import_lookups.comparable(
                job["organisation_id"], incomplete_only=not self._has_listed_rows
            )
            self._people = KnownPeople(stored, self._name_counts, self._places.names)
            self._is_started = True

    def _build_entry(self, row: ParsedRow, job: Document, doubts: Doubts) -> Entry:
        """Match a row by its IDs, then by its name, and otherwise plan a new volunteer.

        An entry with an empty record means that the person is known and the row adds nothing.
        """
        values = row.values
        context = self._context
        for key in map(import_key, self._keys_before_mergers(values, job)):
            holder = self._holders.get(key)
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
        source, external_key, occurrence = self._identify(row, listed, job)
        person = self._build_person(row, listed, document, external_key, job)
        keys = list(person["identity"]["indexes"])
        if external_key:
            keys.append(import_key(external_key))
            person["imported"] = {"key": keys[-1], "source": source, "job_id": job["_id"]}
            person["imported"]["row"] = row_key(job["_id"], row)
        keys += [person["number"]] if values["number"] else []
        holder = self._find_holder(person, keys)
        memberships = self._find_teams(row, listed.organisation, doubts)
        if holder:  # a known ID only gains the teams that this list creates
            memberships = [each for each in memberships if each.is_new]
            if not memberships:
                return self._with_remark(Entry(keys, {}), holder, row, job)
        elif not values["number"]:
            listed = listed._replace(team_ids=[each.team["_id"] for each in memberships])
            holder = self._find_namesake(row, listed, external_key, occurrence)
        if holder:
            entry = self._build_addition(holder, person, row, memberships, external_key, job)
            return self._with_remark(entry, holder, row, job)
        self._check_not_erased(person, row, listed, occurrence, job)
        self._check_team_not_renamed(values, job)
        if person["phone"] and person["status"] != "left":
            self._check_phone(person["phone"], keys, row)
        if row.parts:
            cast(Document, person).update(add_remark(person, join_remarks(row.parts, "note")))
        return Entry(keys, dict(self._plan_new(person, row, memberships)))

    def _with_remark(self, entry: Entry, holder: Volunteer, row: ParsedRow, job: Document) -> Entry:
        """Add the row's remark to the entry about a known person, if her note lacks it."""
        text = join_remarks(row.parts, "note")
        in_scope = holder["organisation_path"].startswith(job["organisation_path"])
        if not (text and in_scope and not holder.get("closed") and add_remark(holder, text)):
            return entry
        remark = Remark(volunteer_id=holder["_id"], text=text)
        if entry.record:
            return entry._replace(record={**entry.record, "remark": remark})
        return Entry([_ADDITION + row.reference], {"name": row.values["name"], "remark": remark})

    def _identify(
        self, row: ParsedRow, listed: ListedPerson, job: Document
    ) -> tuple[str, str | None, int]:
        """Return the row's source, its external or list key, and that list key's occurrence."""
        values = row.values
        if has_external_id(values):
            source = OWN_SOURCE if values["number"] else values["source"]
            listed_as = values["number"] or values["external_id"]
            return source, build_external_key(job["organisation_id"], source, listed_as), 0
        if values["identity_number"]:
            return "", None, 0
        self._occurrences[listed.key()] += 1
        occurrence = self._occurrences[listed.key()]
        return "", listed.key(occurrence), occurrence

    def _plan_new(
        self, person: Volunteer, row: ParsedRow, memberships: Sequence[Membership]
    ) -> ListedRecord:
        """Build a new volunteer's record, with the places and teams that must be created for it."""
        teams = zip(self._join_teams(person, row, memberships), memberships, strict=True)
        new_teams = [team for team, each in teams if each.is_new]
        record = cast(ListedRecord, dict(person))
        stored_ids = (each.team["_id"] for each in memberships if not each.is_new)
        record["team_ids"] = [*dict.fromkeys(stored_ids)]
        places = self._places.planned_in(person["organisation_path"])
        if places or new_teams:
            record["listing"] = Listing(places=places, teams=new_teams, completes=None, key=None)
        if self._has_listed_rows:
            self._people.add(person, row)
        return record

    def _build_person(
        self,
        row: ParsedRow,
        listed: ListedPerson,
        document: IdentityDocument | None,
        external_key: str | None,
        job: Document,
    ) -> Volunteer:
        details = (listed.phones, listed.born, listed.sex)
        area = self._find_area_code(listed.organisation)
        person = build_person(
            build_registration(row, document, external_key or "", details, area, self._context),
            person_id=new_id(),
            organisation=listed.organisation,
            context=self._context,
            at=self._context.clock(),
            by=job["by"],
        )
        stated = row.values["registered_on"]
        today = self._context.today
        person["registered_on"] = check_stated(stated, today, "registered_on")
        _restore_exported_state(person, row.values)
        # The user has declared that the list's people of unknown age are adults.
        if job.get("adults") and _lacks_age(person, row):
            stated_by = job.get("adults_by") or submitters(job)[0]
            person["adult"] = {"by": stated_by, "at": person["created_at"]}
        return person

    def _find_holder(self, person: Volunteer, keys: Sequence[str]) -> Volunteer | None:
        """Return the volunteer with one of a row's IDs. Raises if the name or number differs."""
        name = (person["name"],)
        today = self._context.today
        holders = [self._holders[key] for key in keys if key in self._holders]
        for records in map(self._add_number_partner, holders):
            if all(differences(PersonDetails(name), dict(record), today) for record in records):
                raise RegisteredToAnother(field="name")
        # The other exported files refer to this number.
        has_number = (person["number"] in (row["number"], get_own_number(row)) for row in holders)
        if person["number"] in keys and not all(has_number):
            raise RegisteredUnderOtherNumber(field="number")
        return next(iter(holders), None)

    def _add_number_partner(self, holder: Volunteer) -> list[Volunteer]:
        """Add the record with which this one has exchanged numbers: a file may have either name."""
        exchange = holder.get("number_exchange")
        return [holder, self._store.people.get(exchange["with_id"])] if exchange else [holder]

    def _find_namesake(
        self, row: ParsedRow, listed: ListedPerson, external_key: str | None, occurrence: int
    ) -> Volunteer | None:
        """Return who was imported or completed by such a row, or the namesake whom it means."""
        if external_key:
            if holder := self._people.imported_as(import_key(external_key)):
                return holder
            if holder_id := self._former.holder_id(external_key):
                return self._people.get(holder_id) or self._store.people.get(holder_id)
        return self._people.match(listed, row, occurrence)

    def _build_addition(
        self,
        holder: Volunteer,
        person: Volunteer,
        row: ParsedRow,
        memberships: Sequence[Membership],
        external_key: str | None,
        job: Document,
    ) -> Entry:
        """Build the entry for a row about a known person, who may gain details and teams."""
        kept = holder
        if kept_id := holder.get("merged_into"):
            kept = self._people.get(kept_id) or self._store.people.get(kept_id)
        in_scope = kept["organisation_path"].startswith(job["organisation_path"])
        additions = list_additions(holder, person) if in_scope else {}
        is_new_document = row.values["identity_number"] and self._holders.keys().isdisjoint(
            person["identity"]["indexes"]
        )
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
            self._check_phone(phone, keys, row)
        if joining:
            self._check_team_not_renamed(row.values, job)
        listing = Listing(
            places=self._places.planned_in(person["organisation_path"]),
            teams=self._join_teams(kept, row, joining) if can_join else [],
            completes=holder["_id"],
            key=external_key,
        )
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
    ) -> list[TeamPlace]:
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
                TeamPlace(organisation_id=team["organisation_id"], name=team["name"], leads=leads)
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
        earlier = map(placeholder_document, self._keys_before_mergers(row.values, job))
        if any(self._former.is_erased(each.key()) for each in (document, *earlier)):
            raise DeletedOnRequest(field="name")

    def _load_holders(self, job: Document) -> None:
        """Load the volunteers matching the current batch's documents and IDs in one query."""
        keys: list[str] = []
        for values in (row.values for row in self._batch):
            with suppress(Invalid):  # reported when the row itself is read
                document = read_document(values)
                keys += self._store.vault.indexes(document) if document else []
            if values["number"]:
                keys.append(values["number"])
            if values["source"] and values["external_id"]:
                external_key = build_external_key(
                    job["organisation_id"], values["source"], values["external_id"]
                )
                keys += map(import_key, [external_key, *self._keys_before_mergers(values, job)])
        if self._batch:
            self._holders = self._store.import_lookups.holders(keys)
            self._batch = ()

    def _keys_before_mergers(self, values: Mapping[str, Any], job: Document) -> list[str]:
        """Return the row's external keys in the organisations merged into the job's."""
        if self._predecessor_ids is None:
            lookups = self._store.import_lookups
            self._predecessor_ids = lookups.predecessor_ids(job["organisation_id"])
        listed_as = values["source"], values["external_id"]
        return [
            build_external_key(key, *listed_as) for key in self._predecessor_ids if all(listed_as)
        ]

    def _find_area_code(self, organisation: Organisation) -> str | None:
        """Return an organisation's area code. A planned one uses its nearest stored ancestor."""
        planned = self._places.planned_in(organisation["path"])
        key = (planned[0]["parent_id"] or "") if planned else organisation["_id"]
        if key not in self._areas:
            self._areas[key] = find_area_code(key, self._store)
        return self._areas[key]

    def _check_phone(self, phone: str, keys: Sequence[str], row: ParsedRow) -> None:
        """Raise PhoneOverused if a new volunteer would exceed the accounts allowed per phone."""
        limit = self._context.settings.phone_accounts
        registered = self._phones[phone]
        pending = self._pending_by_phone.setdefault(phone, [])
        if registered + len(pending) >= limit and not self.known(keys):
            # Earlier rows about registered people add no account to the phone.
            new = [others for others in pending if not self.known(others)]
            if registered + len(new) >= limit:
                blank = ("", "这是公用电话，都不填", "It is a shared phone: leave it out")
                question = unknown_value("phone", row.values["phone"], [blank])
                raise PhoneOverused(field="phone", most=limit).asking(question)
        pending.append(keys)

    def _check_team_not_renamed(self, values: Mapping[str, Any], job: Document) -> None:
        for name in self._teams.split(values["team"]):
            if renamed := find_renamed_teams(name, values["organisation"], job, self._store):
                raise TeamRenamed(field="team", names=", ".join(team["name"] for team in renamed))
