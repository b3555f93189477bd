"""Pages for importing activities from a spreadsheet, with a preview before confirming."""

from functools import partial

from services.activities.context import Context
from services.activities.workspace.import_export.operations.importer import (
    ImportActivities,
    active_path,
)
from shared.imports.page_config import ImportPageConfig
from shared.imports.pages import pages as import_pages
from shared.option_labels import tree_options
from shared.pages import Bilingual, Pages
from shared.web import current


def pages(context: Context) -> Pages:
    """Build the pages, limited to the coordinator's organisations; see shared.imports.pages."""

    def organisations() -> list[tuple[str, str]]:
        paths = current().paths("coordinator")
        return tree_options(context.store.replicas.organisations_within(paths))

    config = ImportPageConfig(
        new_importer=lambda: ImportActivities(context),
        href="/office/activities/import",
        title=Bilingual("导入活动", "Import activities"),
        back=("/organise", Bilingual("活动", "Activities")),
        scope_of=partial(active_path, context),
        organisations=organisations,
        database=context.store.database,
        clock=context.clock,
    )
    return import_pages(config)
