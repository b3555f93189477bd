"""Pages that import and export honours and training records, and export hours."""

from services.hours.context import Context
from services.hours.workspace.import_export.cases import HonourImporter, TrainingImporter
from services.hours.workspace.import_export.operations.exporter import build_exporter
from services.hours.workspace.import_export.operations.rules import RULES_FILE
from shared.exports.pages import pages as export_pages
from shared.exports.settings_pages import settings_pages
from shared.imports.replicated_pages import import_pages
from shared.pages import Bilingual, Pages


def blueprints(context: Context) -> list[Pages]:
    return [
        import_pages(
            HonourImporter,
            "/office/records/import-honours",
            Bilingual("导入荣誉", "Import honours"),
            context,
        ),
        import_pages(
            TrainingImporter,
            "/office/records/import-trainings",
            Bilingual("导入培训记录", "Import training records"),
            context,
        ),
        export_pages(build_exporter(context)),
        settings_pages("hours", RULES_FILE, context),
    ]
