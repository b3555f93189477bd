"""The office package of the annual archive: plans, reports, registers and closed cases."""

from itertools import chain

from flask import Flask, g

from services.registers.archiver.cases import list_cases
from services.registers.archiver.documents import list_papers
from services.registers.context import Context
from shared.archives.builder import build_packages
from shared.storage.archives import ArchiveStore


def build(context: Context) -> None:
    with Flask(__name__).app_context():
        g.language_chosen = "zh"  # for the labels that archives share with pages
        build_packages(
            ArchiveStore(context.store.database),
            lambda scope: chain(list_papers(scope, context), list_cases(scope, context)),
            context.clock,
        )
