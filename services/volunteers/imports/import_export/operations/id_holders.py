"""Find the volunteers who already hold a row's ID number, external ID or volunteer number."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from typing import Any

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import (
    build_external_key,
)
from services.volunteers.core.people.domain.numbers import get_own_number
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.registration.operations.listed import (
    import_key,
)
from services.volunteers.imports.import_export.operations.rows import (
    read_document,
)
from shared.imports.importer import ParsedRow
from shared.people.details import PersonDetails
from shared.people.matching import differences
from shared.refusal import Invalid
from shared.storage.mongo import Document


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


class IdHolders:
    """The holders of the IDs in one batch of rows."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store
        self.by_key: dict[str, Volunteer] = {}
        self._predecessor_ids: list[str] | None = None

    def load(self, rows: Sequence[ParsedRow], job: Document) -> None:
        """Load the volunteers matching a batch's documents and IDs in one query."""
        keys: list[str] = []
        for values in (row.values for row in rows):
            with suppress(Invalid):  # reported when the row itself is read
                document = read_document(values)
                keys += self._store.vault.indexes(document) if document else []
            if values["number"]:
                keys.append(values["number"])
            if values["source"] and values["external_id"]:
                external_key = build_external_key(
                    job["organisation_id"], values["source"], values["external_id"]
                )
                keys += map(import_key, [external_key, *self.keys_before_mergers(values, job)])
        self.by_key = self._store.import_lookups.holders(keys)

    def find(self, person: Volunteer, keys: Sequence[str]) -> Volunteer | None:
        """Return the volunteer with one of a row's IDs. Raises if the name or number differs."""
        name = (person["name"],)
        today = self._context.today
        holders = [self.by_key[key] for key in keys if key in self.by_key]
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

    def keys_before_mergers(self, values: Mapping[str, Any], job: Document) -> list[str]:
        """Return the row's external keys in the organisations merged into the job's."""
        if self._predecessor_ids is None:
            lookups = self._store.import_lookups
            self._predecessor_ids = lookups.predecessor_ids(job["organisation_id"])
        listed_as = values["source"], values["external_id"]
        return [
            build_external_key(key, *listed_as) for key in self._predecessor_ids if all(listed_as)
        ]
