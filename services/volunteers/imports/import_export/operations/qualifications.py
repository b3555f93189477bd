"""Import volunteers' qualifications. An import adds or extends them and never shortens one.

A row may name a profile that has been merged. ``named`` is then that profile, and ``person`` the
one that holds it now. Both get the qualification, so that it stays with the named one if the merge
is undone.
"""

import json
import re
from collections.abc import Sequence
from typing import NamedTuple, cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain.attributes import (
    attest,
    list_qualifications,
    stated_expiry,
    was_withdrawn,
)
from services.volunteers.core.people.domain.volunteers import OwnQualification
from services.volunteers.core.people.operations import get_holder, give_to_duplicate
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.imports.import_undo.operations.recording import Recorder
from services.volunteers.imports.import_undo.operations.reversers import build_reversers
from shared.imports.base import BaseImporter
from shared.imports.columns import Column, text_up_to
from shared.imports.importer import Entry, ParsedRow
from shared.imports.jobs import record_outdated
from shared.imports.own_rows import check_own_row, waive_own_row
from shared.imports.people import PERSON_COLUMNS, PeopleOfImport, read_person
from shared.imports.quoting import OPENING
from shared.imports.undo.reverser import Reverser
from shared.parsing.periods import parse_last_period
from shared.refusal import Invalid, Refusal
from shared.security.auth import ALONE_REASON
from shared.security.keyring import KeyRing
from shared.sole_decisions.waivers import decide_alone
from shared.storage.mongo import Document
from shared.time.periods import first_day, last_day

PERMANENT = ("长期", "长期有效", "永久", "永久有效", "终身", "permanent", "never")
_NO_END = "9999-12-31"
# The words around a date in "有效期至2028年6月止" (valid until June 2028).
_UNTIL = re.compile(r"^(?:有效期)?[至到]\s*|\s*止$")
# A range without an end, such as "2020.1-长期" (from January 2020, permanent).
_FROM_THEN_ON = re.compile(rf".+[-–—~～至]\s*(?:{'|'.join(PERMANENT)})")


class QualificationWithdrawn(Invalid):
    zh = "妇联干部已取消此人的这项资格，或缩短了有效期。请说明是否恢复。"
    en = "A coordinator removed or shortened this qualification. Say whether to restore it."


def _parse_name(text: str, formats: Sequence[str] = ()) -> str:
    """Tidy a name's white space, unless it is quoted in ⟦…⟧ to be read as it stands."""
    name: str = text_up_to(40)(text, formats)
    return name if text.startswith(OPENING) else " ".join(name.split())


def _parse_expiry(text: str, formats: Sequence[str] = ()) -> str | None:
    """Read the last day, month or year of validity, also from a range; None if there is no end."""
    if text.casefold() in PERMANENT or _FROM_THEN_ON.fullmatch(text):
        return None
    return parse_last_period(_UNTIL.sub("", text), formats)


COLUMNS = (
    *PERSON_COLUMNS,
    Column(
        "qualifications",
        "资格名称",
        "Qualification",
        "每行一项。",
        "One per row.",
        required=True,
        parse=_parse_name,
        example="急救员",
        same_for_all=True,
        also=(
            "资格",
            "证书名称",
            "证书",
            "资格证书",
            "资质",
            "资格证书名称",
            "持有证书",
            "证书类型",
        ),
    ),
    Column(
        "until",
        "有效期至",
        "Valid until",
        "最后有效的一天，或只写到月、年；没有期限请填“长期”。",
        "The last valid day, month or year, or “permanent”.",
        required=True,
        parse=_parse_expiry,
        example="2028-06-30",
        same_for_all=True,
        also=(
            "有效期",
            "到期日",
            "到期日期",
            "截止日期",
            "有效期限",
            "证书有效期",
            "到期时间",
            "有效截止日期",
            "Expiry",
        ),
        suggestions=(("长期", "permanent"),),
    ),
)


class _Attestation(NamedTuple):
    """A validated row. Its JSON form is the key by which repeated rows are recognised."""

    volunteer_id: str  # the profile that the row names, even if it is merged
    name: str
    until: str | None  # a day, month or year

    @property
    def last_day(self) -> str | None:
        return self.until and last_day(self.until).isoformat()

    def is_held_by(self, person: Volunteer) -> bool:
        """Check for a qualification that lasts as long, or that ends within the stated period."""
        needed = first_day(self.until).isoformat() if self.until else _NO_END
        return any(
            held["name"] == self.name and (held["until"] or _NO_END) >= needed
            for held in list_qualifications(person)
        )


def _describe(row: _Attestation, person: Volunteer) -> tuple[str, str]:
    """Describe a row, with the expiry that the volunteer has now if that is another."""
    subject = f"{person['name']} {person['number']} · {row.name}"
    zh = f"{subject} · 有效期：{row.until or '长期'}"
    en = f"{subject} · expires: {row.until or 'never'}"
    held = [
        stated_expiry(entry) for entry in list_qualifications(person) if entry["name"] == row.name
    ]
    if not held or row.until in held:
        return zh, en
    until = max(held, key=lambda period: period or _NO_END)
    outcome = ("保留", "keeps") if row.is_held_by(person) else ("取代", "replaces")
    return (
        f"{zh} · {outcome[0]}已登记的有效期：{until or '长期'}",
        f"{en} · {outcome[1]} the expiry on record: {until or 'never'}",
    )


def _is_restored(row: _Attestation, person: Volunteer, cells: ParsedRow) -> bool:
    """Return the answer about a withdrawn qualification. Raises QualificationWithdrawn to ask."""
    key = f"withdrawn: {person['number']} {row.name}"
    zh = f"{person['name']}的“{row.name}”已被取消或缩短有效期。是否按本表恢复？"
    en = f"{person['name']}'s “{row.name}” was removed or shortened. Restore it from this file?"
    labels = {"skip": ("不恢复，跳过该行", "No: skip the row"), "restore": ("恢复", "Restore it")}
    error = QualificationWithdrawn(field="qualifications")
    group = "都不恢复", "Restore none of them"
    return cells.choose(error, key, (zh, en), labels, group) == "restore"


class QualificationImporter(BaseImporter):
    """Validates and saves the qualifications of one uploaded spreadsheet."""

    name = "qualifications"
    columns = COLUMNS

    def __init__(self, context: Context) -> None:
        super().__init__(KeyRing("IDENTITY_KEYS", context.settings.identity_keys))
        self._context = context
        self._store = context.store
        self._unsaved: dict[str, list[str]] = {}
        self._description = ("", "")
        self._people: PeopleOfImport | None = None

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry | None:
        """Resolve the person and check the limit per person, counting the earlier rows."""
        values = rows[0].values
        directory = self._store.import_lookups.directory(
            job["organisation_path"], self._context.today
        )
        self._people = self._people or PeopleOfImport(directory, job)
        record = f"{values['qualifications']} {values['until']}"
        if not (person := cast(Volunteer | None, self._people.find(rows[0], record))):
            return None
        # An uploader may import her own qualification only if no colleague could, and must give a
        # reason, which ``write`` logs. The result is None for anybody else's row.
        reason = check_own_row(OwnQualification(field="name"), person, rows[0], job, self._context)
        details = read_person(values, directory.today)
        profile = cast(Volunteer, directory.named_profile(dict(person), details))
        named = self._store.people.get_named(profile, details.number or "")
        row = _Attestation(named["_id"], values["qualifications"], values["until"])
        profiles = (person, named)
        is_withdrawn = any(was_withdrawn(item, row.name, row.last_day) for item in profiles)
        if is_withdrawn and not row.is_held_by(person) and not _is_restored(row, person, rows[0]):
            return None
        self._description = _describe(row, person)
        # Nothing is saved here. ``attest`` raises if the earlier rows and this one exceed the
        # limit.
        person["qualifications"] = self._unsaved.get(person["_id"], person["qualifications"])
        self._unsaved[person["_id"]] = attest(person, row.name, row.until)["qualifications"]
        return Entry([json.dumps(row)], row._asdict() | {ALONE_REASON: reason})

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Return the description that the preceding call of ``entry`` prepared."""
        return self._description

    def list_chosen(self) -> Sequence[tuple[str, str]]:
        return self._people.chosen.list_noted() if self._people else ()

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of the qualifications that the volunteer holds at least that long."""
        rows = {key: _Attestation(*json.loads(key)) for key in keys}
        holders = self._store.import_lookups.people([row.volunteer_id for row in rows.values()])
        people = {person["_id"]: person for person in holders}
        return {key for key, row in rows.items() if self._is_stored(row, people[row.volunteer_id])}

    def reversers(self) -> Sequence[Reverser]:
        return build_reversers(self._context)

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        store = self._store
        at = self._context.clock()
        holder_ids = set()
        recorder = Recorder(job, self._context, session)
        for record in records:
            row = _Attestation(*(record[name] for name in _Attestation._fields))
            named = store.people.get(row.volunteer_id, session)
            person = get_holder(named, store, session)
            holder_ids.add(person["_id"])
            if self._is_stored(row, named, session):  # through a renewal earlier in the file
                continue
            try:
                changes = attest(person, row.name, row.until)
                if reason := record.get(ALONE_REASON):
                    waiver = waive_own_row(OwnQualification(), person, reason, job, self._context)
                    decide_alone(waiver, "qualifications", person["_id"], session)
            except Refusal:
                record_outdated(
                    store.database, job["_id"], f"{person['number']} {row.name}", session
                )
                continue
            recorder.note_qualification(named, row.name, row.until)
            if named.get("merged_into"):
                entry = ("qualifications", row.name)
                person = give_to_duplicate(named, entry, row.last_day, self._context, session)
                # ``give_to_duplicate`` stored only the last day. Also keep the month or year as it
                # was stated.
                if periods := changes.get("expiry_periods"):
                    store.people.change_silently(person, {"expiry_periods": periods}, session)
            else:
                store.people.change(person, changes, told="qualifications", at=at, session=session)
        store.accesses.record(job["by"], list(holder_ids), "change", at, session)
        recorder.save()

    def _is_stored(
        self, row: _Attestation, named: Volunteer, session: ClientSession | None = None
    ) -> bool:
        return row.is_held_by(named) and row.is_held_by(get_holder(named, self._store, session))
