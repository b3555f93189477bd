"""The form on which a coordinator matches the headings of an uploaded file to import columns."""

import json
from collections.abc import Sequence
from dataclasses import asdict

from shared.imports.columns import Column
from shared.imports.extraction import FileColumn
from shared.imports.mapping import ColumnChoices
from shared.pages.forms import Form
from shared.refusal import Invalid


class ColumnChosenTwice(Invalid):
    zh = "“{heading}”已对应到这一项，每一项只能对应一列。"
    en = "“{heading}” is already matched to this field. Match each field to one column."


class ValueAndColumn(Invalid):
    zh = "表格的“{heading}”列已对应到这一项。请清空此处，或不导入该列。"
    en = "The column “{heading}” already supplies this. Clear this value or leave that column out."


def build_form(file_columns: Sequence[FileColumn], choices: ColumnChoices) -> Form:
    """Build the form. Fields are numbered, because a heading may be any text."""
    matches = {f"column_{index}": column.target for index, column in enumerate(file_columns)}
    return Form(matches | {f"all_{name}": text for name, text in choices.constants.items()})


def read_form(form: Form, file_columns: Sequence[FileColumn], columns: Sequence[Column]) -> bytes:
    """Return the submitted choices as a mapping file. Raises Invalid, naming the form field."""
    headings: dict[str, str] = {}
    for index, file_column in enumerate(file_columns):
        target = form.value(f"column_{index}")
        for other in file_columns[:index]:
            if target and headings[other.heading] == target and other.sheets & file_column.sheets:
                raise ColumnChosenTwice(field=f"column_{index}", heading=other.label)
        headings[file_column.heading] = target
    constants: dict[str, str] = {}
    for column in columns:
        field = f"all_{column.name}"
        if not (column.same_for_all and (text := form.value(field).strip())):
            continue
        for file_column in file_columns:
            if headings[file_column.heading] == column.name:
                raise ValueAndColumn(field=field, heading=file_column.label)
        try:
            column.value(text, ())
        except Invalid as error:
            error.field = field
            raise
        constants[column.name] = text
    return json.dumps(asdict(ColumnChoices(headings, constants))).encode()
