"""Helpers that test_likely_answers.py shares with other test files."""

from datetime import date
from functools import partial

from services.registers.casework.families.cases.sheets import columns
from services.registers.casework.families.cases.sheets.interpret import (
    interpret as interpret_families,
)
from services.registers.records.committee.cases.importing import CommitteeImporter
from services.volunteers.core.registration.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS as HOUR_COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.interpret import interpret
from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from tests.unit.volunteers.earlier_hours.built_hours_helpers import csv

DAY, PHONE = "2025-04-12", "13800138000"
FOR_REVIEW = {"for_review": True}
HOURS = HOUR_COLUMNS, interpret
PEOPLE = COLUMNS, None
COMMITTEE = CommitteeImporter.columns, CommitteeImporter.interpret
FAMILIES = columns.COLUMNS, partial(interpret_families, today=date(2026, 1, 1))


def as_ticked(question):
    assert question.ticks, question.en
    return Choices.combine(tick.on if tick.is_on else tick.off for tick in question.ticks)


def first_round(importer, table, choices=None):
    file, mapping = ("a", csv(table)), choices and add_choices(None, choices)
    found = extract_table(importer[0], mapping, file, interpret=importer[1], **FOR_REVIEW)
    return found, [tick for card in found.proposals for tick in card.ticks]
