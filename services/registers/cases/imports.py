"""Run this service's spreadsheet imports."""

from services.registers.cases.care.family_import import FamilyImporter
from services.registers.cases.place_sheets import PlaceImporter
from services.registers.context import Context
from shared.imports.base import run_pending


def run_imports(*, context: Context) -> None:
    run_pending([PlaceImporter, FamilyImporter], context, context.store.database, context.clock)
