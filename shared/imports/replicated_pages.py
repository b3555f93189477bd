"""Build the import pages of a service that holds only copies of organisations."""

from collections.abc import Callable
from functools import partial
from typing import Any

from shared.context import Context
from shared.imports.importer import Importer
from shared.imports.page_config import ImportPageConfig
from shared.imports.pages import MOVE_IN, pages
from shared.imports.web import scope_in_replicas
from shared.pages import Bilingual, Pages
from shared.web import current


def import_pages(
    factory: Callable[[Any], Importer], href: str, title: Bilingual, context: Context[Any, Any]
) -> Pages:
    config = ImportPageConfig(
        new_importer=partial(factory, context),
        href=href,
        title=title,
        back=MOVE_IN,
        scope_of=partial(scope_in_replicas, context.store.replicas),
        organisations=lambda: context.store.replicas.choices(current().paths("coordinator")),
        database=context.store.database,
        clock=context.clock,
    )
    return pages(config)
