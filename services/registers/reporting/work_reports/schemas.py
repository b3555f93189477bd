"""The input that both the pages and the API accept."""

from marshmallow import ValidationError, fields, validate, validates_schema

from services.registers.reporting.work_reports.domain.outline import ANNEXES
from services.registers.reporting.work_reports.views.exports import FILE_FORMATS
from shared.imports.http import File
from shared.json_types import JsonDict
from shared.web.schema_fields import Day
from shared.web.schemas import Id, Input, Prose, QueryNumber, Text, WholeNumber, YesNo

MAX_SENTENCE_LENGTH = 5_000


class WhichArgs(Input):
    """The query parameters that select a report's organisation and half-year."""

    organisation_id = Id(
        load_default=None, metadata={"description": ("Defaults to your organisation.")}
    )
    half = QueryNumber(
        load_default=None, min=1, max=2, metadata={"description": "Defaults to the whole year."}
    )


class ReportArgs(WhichArgs):
    format = fields.String(load_default="json", validate=validate.OneOf(("json", *FILE_FORMATS)))


class SentenceInput(Input):
    """An edit to a sentence and the paragraph of that name. Text is stored as typed; a live figure
    is written {{name}}, or {{~name}} to round it. Empty text restores a generated sentence or
    deletes an added one, unless the sentence is being moved.
    """

    name = fields.String(
        load_default=None,
        allow_none=True,
        validate=validate.Length(max=60),
        metadata={"description": "The sentence's or paragraph's name. Omit it to add a sentence."},
    )
    text = Prose(load_default="", min=0, max=MAX_SENTENCE_LENGTH)
    rounded = YesNo(
        load_default=False, metadata={"description": ("Round the live figures, as in 1300多.")}
    )
    left = YesNo(load_default=False, metadata={"description": "Exclude it from the report."})
    section = Text(load_default=None, max=60, metadata={"description": "Move it to this section."})
    position = WholeNumber(
        load_default=None, min=1, max=10_000, metadata={"description": "Its place in its section."}
    )


class ReportSectionInput(Input):
    """An edit to a section, or a new one if ``name`` is omitted. Omitted fields stay as they are.
    An empty title restores a generated section's, or deletes an added section.
    """

    name = Text(max=60)
    title = Prose(min=0, max=100)
    left = YesNo(metadata={"description": "Exclude it from the report."})
    position = WholeNumber(min=1, max=10_000, metadata={"description": "Its place in `sections`."})

    @validates_schema
    def require_title(self, data: JsonDict, **_: object) -> None:
        if not (data.get("name") or data.get("title")):
            raise ValidationError("Missing data for required field.", "title")


class ReportBoxes(Input):
    """The author's own words, in the request's language. An empty box leaves no sentence."""

    opening = Prose(min=0, max=500, metadata={"description": "Words within the first sentence."})
    problems = Prose(min=0, max=2_000, metadata={"description": "One problem a line."})
    closing = Prose(min=0, max=2_000, metadata={"description": "The last paragraph."})


class ReportLayoutInput(Input):
    """The text around the sections, and the annexes. An empty text or date restores the default."""

    title = Prose(min=0, max=100)
    addressee = Prose(min=0, max=100)
    signature = Prose(min=0, max=100)
    date = Day(allow_none=True)
    annexes = fields.List(
        fields.String(validate=validate.OneOf(ANNEXES)), validate=validate.Length(max=len(ANNEXES))
    )
    boxes = fields.Nested(ReportBoxes(), metadata={"description": "Omitted boxes stay."})
    shortfalls = fields.List(
        Text(max=100),
        validate=validate.Length(max=1_000),
        metadata={"description": "The names of all `shortfalls` that the text is to state."},
    )


class ReportPhotoInput(Input):
    photo = File(required=True)
    caption = Prose(load_default="", min=0, max=200)
