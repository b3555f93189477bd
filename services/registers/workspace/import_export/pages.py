"""Pages that import venues and families, and export the service's records."""

from services.registers.casework.families.cases.importing import FamilyImporter
from services.registers.context import Context
from services.registers.records.venues.cases.importing import VenueImporter
from services.registers.workspace.import_export.cases.form_fields import FORMS_FILE
from services.registers.workspace.import_export.cases.move_out import build_exporter
from shared.exports.pages import pages as export_pages
from shared.exports.settings_pages import settings_pages
from shared.imports.display import FAMILY_IMPORT
from shared.imports.replicated_pages import import_pages
from shared.pages import Bilingual, Pages


def import_blueprints(context: Context) -> list[Pages]:
    venues = "/desk/places/import", Bilingual("导入阵地", "Import venues")
    return [
        import_pages(VenueImporter, *venues, context),
        import_pages(FamilyImporter, *FAMILY_IMPORT, context),
        export_pages(build_exporter(context)),
        settings_pages("registers", FORMS_FILE, context),
    ]
