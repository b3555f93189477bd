"""The worker job that runs this service's imports."""

from collections.abc import Callable

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.operations.importer import HoursImporter
from services.volunteers.imports.import_export.operations.organisations import OrganisationImporter
from services.volunteers.imports.import_export.operations.qualifications import (
    QualificationImporter,
)
from services.volunteers.imports.import_export.operations.teams import TeamImporter
from services.volunteers.imports.import_export.operations.volunteers import VolunteerImporter
from shared.imports.base import open_importer, run_pending, undo_pending
from shared.imports.importer import Importer

IMPORTERS: tuple[Callable[[Context], Importer], ...] = (
    OrganisationImporter,
    VolunteerImporter,
    TeamImporter,
    QualificationImporter,
)


def run_imports(*, context: Context) -> None:
    """Run all pending jobs, first those that others depend on, and then the undos."""
    run_pending(IMPORTERS, context, context.store.database, context.clock)
    undo_pending((*IMPORTERS, HoursImporter), context, context.store.database, context.clock)


def open_own_importer(name: str, context: Context) -> Importer:
    return open_importer((*IMPORTERS, HoursImporter), context, name)
