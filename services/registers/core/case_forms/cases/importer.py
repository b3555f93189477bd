"""The base class of this service's spreadsheet importers.

A subclass adds the keys of rows that are already stored to ``_already_imported``, and ``known``
reports them to the import framework.
"""

from collections.abc import Sequence

from services.registers.context import Context
from shared.cases.refusals import EncryptionNotConfigured
from shared.imports.base import BaseImporter
from shared.imports.importer import ParsedRow
from shared.imports.organisations import KnownPlaces, OrganisationNames
from shared.imports.people import find_named
from shared.people.directory import Directory
from shared.replicas.records import OrganisationReplica
from shared.security import keyring
from shared.storage.mongo import Document


class RegisterImporter(BaseImporter):
    """The importer for one job. The data key ``key_name`` encrypts a file that is not public."""

    key_name = ""

    def __init__(self, context: Context) -> None:
        super().__init__(keys=None)
        self._context = context
        self._replicas = context.store.replicas
        self._names: dict[str, OrganisationNames[OrganisationReplica]] = {}
        self._already_imported: set[str] = set()

    def seal(self, data: bytes, job_id: str) -> bytes:
        return keyring.encrypt(self._encryption_key(), data, job_id) if self.key_name else data

    def unseal(self, data: bytes, job_id: str) -> bytes:
        return keyring.decrypt(self._encryption_key(), data, job_id) if self.key_name else data

    def known_places(self, job: Document) -> KnownPlaces:
        return self._names_within(job["organisation_id"])

    def known(self, keys: Sequence[str]) -> set[str]:
        return self._already_imported.intersection(keys)

    def _encryption_key(self) -> bytes:
        keys = self._context.store.data_keys
        name = self.key_name
        if not keys.available:
            raise EncryptionNotConfigured
        return keys.get_many([name]).get(name) or keys.get_or_create(name)

    def _names_within(self, organisation_id: str) -> OrganisationNames[OrganisationReplica]:
        if organisation_id not in self._names:
            tree = self._replicas.within(
                [self._replicas.known_organisation(organisation_id)["path"]]
            )
            self._names[organisation_id] = OrganisationNames(tree, organisation_id)
        return self._names[organisation_id]

    def _find_organisation(self, row: ParsedRow, job: Document) -> OrganisationReplica:
        """Return the organisation that the row names, or else the one in ``row.home``.

        A sheet or section may be named after a hamlet, which has no organisation. Its rows use
        ``row.home`` too.
        """
        names = self._names_within(job["organisation_id"])
        text = row.values["organisation"]
        is_other_place = "organisation" in row.captioned and not names.matches(text or "")
        return names.find(text if text and not is_other_place else row.home)

    def _find_volunteer_id(self, text: str, field: str, job: Document) -> str:
        people = self._replicas.kept["people"].rows
        directory = Directory(people, [job["organisation_path"]], self._context.today)
        return str(find_named(text, field, directory)["_id"])
