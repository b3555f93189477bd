"""The worker job that runs this service's imports."""

from services.registers.committee.cases.importing import CommitteeImporter
from services.registers.context import Context
from services.registers.custom_registers.cases.importing import run_row_imports
from services.registers.families.cases.importing import FamilyImporter
from services.registers.venues.cases.sheets import PlaceImporter
from shared.imports.base import run_pending


def run_imports(*, context: Context) -> None:
    importers = (PlaceImporter, FamilyImporter, CommitteeImporter)
    run_pending(importers, context, context.store.database, context.clock)
    run_row_imports(context)
