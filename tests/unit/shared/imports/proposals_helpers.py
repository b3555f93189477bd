"""Helpers that test_proposals.py shares with other test files."""

from dataclasses import replace

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from tests.unit.shared.imports.layouts_helpers import COLUMNS, book

CHECKED = [replace(c, fits=str.isdecimal) if c.unit else c for c in COLUMNS]


def read(rows, *choices, merged=(), interpret=None):
    mapping, file = add_choices(None, Choices.combine(choices)), ("a", book(("a", rows, *merged)))
    return extract_table(CHECKED, mapping, file, interpret=interpret, for_review=True)


def with_column(heading, values):
    return [["姓名", "时长", heading], *(["王芳", "2", value] for value in values)]
