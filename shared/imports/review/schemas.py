"""The API's schemas of a review and of further choices."""

from typing import get_args

from marshmallow import Schema, fields, validate

from shared.imports.choices import PARTS
from shared.imports.review.model import PAGE_SIZE, Result
from shared.web.openapi import ImportQuestion
from shared.web.schemas import Input


def _about(description: str) -> dict[str, str]:
    return {"description": description}


class ImportReviewQuery(Input):
    """The table, counted from 0, and the page of its rows."""

    table = fields.Integer(load_default=0, validate=validate.Range(min=0))
    page = fields.Integer(load_default=1, validate=validate.Range(min=1, max=1_000_000))
    only_problems = fields.Boolean(load_default=False)


class ImportChoices(Input):
    """Changes to a preview's choices. Without any, the file is only checked again."""

    choices = fields.Dict(
        keys=fields.String(validate=validate.OneOf(PARTS)),
        load_default=dict,
        metadata=_about("parts of a mapping file, such as the choices of a question's option"),
    )
    remove = fields.List(
        fields.List(fields.String()),
        load_default=list,
        metadata=_about("the paths of choices to take back"),
    )
    forget = fields.Boolean(
        load_default=False, metadata=_about("forget the choices remembered for this layout")
    )


class ImportReviewRow(Schema):
    """A line of a sheet. ID numbers are masked."""

    number = fields.Integer()
    cells = fields.List(fields.String(), metadata=_about("in the order of the table's columns"))
    result = fields.String(validate=validate.OneOf(get_args(Result)))
    text = fields.Dict(metadata=_about("{zh, en}: the record, or why the line is not read"))
    problems = fields.List(
        fields.Dict(), metadata=_about("{cell, positions, has_question, zh, en}")
    )
    inherited = fields.List(fields.Dict(), metadata=_about("{position, row, text, is_merged}"))
    masked = fields.List(fields.Integer(), metadata=_about("positions"))
    edited = fields.List(fields.Integer(), metadata=_about("positions"))
    settled = fields.List(
        fields.Nested(ImportQuestion()),
        metadata=_about("whom the row was taken for; an option's choices make it somebody else"),
    )


class ImportReviewColumn(Schema):
    """A column of a sheet. Choices refer to it by ``name``."""

    name = fields.String()
    position = fields.Integer()
    letter = fields.String()
    field = fields.String(metadata=_about("empty if the column is not used"))
    unit = fields.String()
    blanks = fields.String()
    merged = fields.String()
    is_hidden = fields.Boolean()


class ImportReviewTable(Schema):
    """A table of the file."""

    key = fields.String(metadata=_about("its name in the sheets of a mapping"))
    sheet = fields.String(metadata=_about("what precedes ! in the addresses of its cells"))
    label = fields.String(metadata=_about("what precedes ! in the names of its rows"))
    columns = fields.List(fields.Nested(ImportReviewColumn()))
    captions = fields.List(fields.Dict(), metadata=_about("{name, text, fields, values}"))
    head = fields.List(fields.Nested(ImportReviewRow()), metadata=_about("titles and header"))
    lines = fields.Integer()
    refused = fields.Integer()
    problem = fields.Dict(allow_none=True, metadata=_about("{zh, en}: why it is not read"))


class ImportReview(Schema):
    """A preview as it was understood."""

    tables = fields.List(fields.Nested(ImportReviewTable()))
    problem = fields.Dict(allow_none=True, metadata=_about("{zh, en}: why no row was checked"))
    questions = fields.List(fields.Nested(ImportQuestion()))
    proposals = fields.List(fields.Nested(ImportQuestion()))
    choices = fields.List(fields.Dict(), metadata=_about("{path, zh, en}"))
    defaults = fields.List(fields.Dict(), metadata=_about("{zh, en}: stored without a cell"))
    unused = fields.List(fields.String(), metadata=_about("unused columns, with some values"))
    pages = fields.Integer(metadata=_about(f"of {PAGE_SIZE} rows"))
    rows = fields.List(fields.Nested(ImportReviewRow()))


class ImportMapping(Schema.from_dict({part: fields.Dict() for part in PARTS})):  # type: ignore[misc]
    """A mapping file. Every part is optional."""

    where = fields.Dict()
    dates = fields.List(fields.String())
    sources = fields.Dict(data_key="fields")
