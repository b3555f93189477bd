"""Entry point of the process that the worker starts to build archive packages."""

from functools import partial

from services.activities import settings
from services.activities.context import Context
from services.activities.store import Store
from services.activities.workspace.annual_archives.views import list_entries
from shared.annual_archives.builder import build_packages
from shared.annual_archives.process import builder_process
from shared.storage.archives import ArchiveStore


def build(context: Context) -> None:
    source = partial(list_entries, context=context)
    build_packages(ArchiveStore(context.store.database), source, context.clock)


if __name__ == "__main__":
    with builder_process("activities") as (general, database):
        build(Context.from_settings(general, Store(database), settings.read()))
