"""Entry point of the process that the worker starts to build archive packages."""

from services.registers import settings
from services.registers.archiver import build
from services.registers.context import Context
from services.registers.store import Store
from shared.archives.process import builder_process

if __name__ == "__main__":
    with builder_process("registers") as (general, database):
        own = settings.read()
        build(Context.from_settings(general, Store(database, own.case_keys), own))
