"""The base class of the importers of people, their hours, teams and organisations."""

from services.volunteers.context import Context
from shared.imports.base import BaseImporter
from shared.imports.organisations import KnownPlaces
from shared.storage.mongo import Document


class OfficeImporter(BaseImporter):
    """An importer for one job, whose upload is encrypted with the keys of ID numbers."""

    def __init__(self, context: Context) -> None:
        super().__init__(context.store.vault.keys)
        self._context = context
        self._store = context.store

    def known_places(self, job: Document) -> KnownPlaces:
        return self._store.import_lookups.organisation_names(job["organisation_id"])
