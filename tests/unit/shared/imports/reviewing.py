"""Helpers that the tests of this folder share."""

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from tests.support.workbooks import build_workbook, parse_rows
from tests.unit.shared.imports.likely_answers_helpers import PEOPLE


def review(tables, *choices, importer=PEOPLE, **options):
    data = build_workbook({name: parse_rows(table) for name, table in tables.items()})
    mapping = add_choices(None, Choices.combine(choices))
    options = {"interpret": importer[1], "for_review": True} | options
    table = extract_table(importer[0], mapping, ("a.xlsx", data), **options)
    return table, [tick for question in table.proposals for tick in question.ticks]
