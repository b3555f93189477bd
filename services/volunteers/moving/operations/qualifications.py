"""Import volunteers' qualifications. An import adds or extends them and never shortens one."""

import json
from collections.abc import Sequence
from typing import NamedTuple, cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.people.domain.attributes import attest, list_qualifications
from services.volunteers.people.domain.volunteers import OwnQualification
from services.volunteers.people.operations import get_holder, give_to_duplicate
from services.volunteers.records.domain.types import Volunteer
from shared.imports.base import BaseImporter
from shared.imports.columns import Column, text_up_to
from shared.imports.dates import parse_date
from shared.imports.importer import Entry, ParsedRow
from shared.imports.jobs import record_outdated, submitters
from shared.imports.people import PERSON_COLUMNS, find_person, read_person
from shared.refusal import Refusal
from shared.security.keyring import KeyRing
from shared.storage.mongo import Document

PERMANENT = ("长期", "长期有效", "永久", "永久有效", "终身", "permanent", "never")
_NO_END = "9999-12-31"


def _parse_expiry(text: str, formats: Sequence[str] = ()) -> str | None:
    return None if text.casefold() in PERMANENT else parse_date(text, formats).isoformat()


COLUMNS = (
    *PERSON_COLUMNS,
    Column(
        "qualifications",
        "资格名称",
        "Qualification",
        "每行一项。",
        "One per row.",
        required=True,
        parse=text_up_to(40),
        example="急救员",
        same_for_all=True,
        also=("资格", "证书名称", "证书", "资格证书", "资质"),
    ),
    Column(
        "until",
        "有效期至",
        "Valid until",
        "最后有效的一天；没有期限请填“长期”。",
        "The last valid day, or “permanent”.",
        required=True,
        parse=_parse_expiry,
        example="2028-06-30",
        same_for_all=True,
        also=("有效期", "到期日", "到期日期", "截止日期", "Expiry"),
    ),
)


class _Attestation(NamedTuple):
    """A validated row. Its JSON form is the key by which repeated rows are recognised."""

    volunteer_id: str  # the profile that the row names, even if it is merged
    name: str
    until: str | None

    def is_held_by(self, person: Volunteer) -> bool:
        return any(
            held["name"] == self.name and (held["until"] or _NO_END) >= (self.until or _NO_END)
            for held in list_qualifications(person)
        )


class QualificationImporter(BaseImporter):
    """Validates and saves the qualifications of one uploaded spreadsheet."""

    name = "qualifications"
    columns = COLUMNS

    def __init__(self, context: Context) -> None:
        super().__init__(KeyRing("IDENTITY_KEYS", context.settings.identity_keys))
        self._context, self._store = context, context.store
        self._planned: dict[str, list[str]] = {}

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Resolve the person and check the limit per person, counting the earlier rows."""
        values = rows[0].values
        directory = self._store.import_lookups.directory(
            job["organisation_path"], self._context.today
        )
        person = cast(Volunteer, find_person(values, directory))
        if person["_id"] in submitters(job):
            raise OwnQualification(field="name")
        named = directory.named_profile(dict(person), read_person(values, directory.today))
        row = _Attestation(
            named["_id"], " ".join(values["qualifications"].split()), values["until"]
        )
        person["qualifications"] = self._planned.get(person["_id"], person["qualifications"])
        self._planned[person["_id"]] = attest(person, row.name, row.until)["qualifications"]
        return Entry([json.dumps(row)], row._asdict())

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of the qualifications that the volunteer holds at least that long."""
        rows = {key: _Attestation(*json.loads(key)) for key in keys}
        holders = self._store.import_lookups.people([row.volunteer_id for row in rows.values()])
        people = {person["_id"]: person for person in holders}
        return {key for key, row in rows.items() if self._is_stored(row, people[row.volunteer_id])}

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        store, at = self._store, self._context.clock()
        holder_ids = set()
        for row in (_Attestation(**record) for record in records):
            named = store.people.get(row.volunteer_id, session)
            person = get_holder(named, store, session)
            holder_ids.add(person["_id"])
            if self._is_stored(row, named, session):  # through a renewal earlier in the file
                continue
            try:
                changes = attest(person, row.name, row.until)
            except Refusal:
                record_outdated(
                    store.database, job["_id"], f"{person['number']} {row.name}", session
                )
                continue
            if named.get("merged_into"):
                entry = ("qualifications", row.name)
                give_to_duplicate(named, entry, row.until, self._context, session)
            else:
                store.people.change(person, changes, told="qualifications", at=at, session=session)
        store.accesses.record(job["by"], list(holder_ids), "change", at, session)

    def _is_stored(
        self, row: _Attestation, named: Volunteer, session: ClientSession | None = None
    ) -> bool:
        return row.is_held_by(named) and row.is_held_by(get_holder(named, self._store, session))
