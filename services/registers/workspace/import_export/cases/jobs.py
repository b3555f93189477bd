"""The worker job that runs this service's imports."""

from functools import partial

from services.registers.casework.families.cases.importing import FamilyImporter
from services.registers.context import Context
from services.registers.records.committee.cases.importing import CommitteeImporter
from services.registers.records.custom_registers.cases.definitions import IMPORT_PREFIX
from services.registers.records.custom_registers.cases.from_file import FileHolder
from services.registers.records.custom_registers.cases.importing import (
    RowImporter,
    run_row_imports,
)
from services.registers.records.venues.cases.importing import VenueImporter
from shared.imports.base import run_pending
from shared.imports.importer import Importer
from shared.imports.undo.steps import run_undos

_IMPORTERS = (VenueImporter, FamilyImporter, CommitteeImporter)


def run_imports(*, context: Context) -> None:
    database = context.store.database
    run_pending(_IMPORTERS, context, database, context.clock)
    run_row_imports(context)
    run_undos(partial(_open_importer, context=context), database, context.clock)


def _open_importer(name: str, context: Context) -> Importer:
    for importer in _IMPORTERS:
        if importer.name == name:
            return importer(context)
    register = context.store.custom_registers.get(name.removeprefix(IMPORT_PREFIX))
    return RowImporter(register, context)


def open_report_importer(name: str, context: Context) -> Importer:
    """Return an importer with a job's key. All custom registers share one, also deleted ones."""
    by_name = {importer.name: importer for importer in _IMPORTERS}
    return by_name[name](context) if name in by_name else FileHolder(context)
