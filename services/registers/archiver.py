"""Entry point of the process that the worker starts to build archive packages."""

from itertools import chain

from flask import Flask, g

import services.registers.workspace.case_catalogue.cases  # noqa: F401 (registers the confidential types)
from services.registers import settings
from services.registers.context import Context
from services.registers.store import Store
from services.registers.workspace.annual_archives.api import list_papers
from services.registers.workspace.annual_archives.cases import list_cases
from shared.annual_archives.builder import build_packages
from shared.annual_archives.process import builder_process
from shared.storage.archives import ArchiveStore


def build(context: Context) -> None:
    with Flask(__name__).app_context():
        g.language_chosen = "zh"  # for the labels that archives share with pages
        build_packages(
            ArchiveStore(context.store.database),
            lambda scope: chain(list_papers(scope, context), list_cases(scope, context)),
            context.clock,
        )


if __name__ == "__main__":
    with builder_process("registers") as (general, database):
        own = settings.read()
        build(Context.from_settings(general, Store(database, own.case_keys), own))
