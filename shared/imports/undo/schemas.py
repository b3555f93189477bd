"""The requests and responses of an import's undo."""

from marshmallow import Schema, fields, validate

from shared.impacts.schemas import ConsentInput
from shared.imports.undo import views
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant, Prose


class ImportUndoDecision(ConsentInput):
    """With ``preview_id``, nothing is undone that this preview of yours did not list.

    With its ``fingerprint``, the undo is refused if it would now take other hours.
    """

    preview_id = Id(load_default=None)
    reason = Prose(
        load_default="",
        min=0,
        max=500,
        metadata={"description": "Shown to those who lose hours or honours."},
    )


class ImportUndoCount(Schema):
    """The changes of one kind."""

    kind = fields.String()
    title = fields.String()
    effect = fields.String(metadata={"description": "what the undo does to these records"})
    undone = fields.Integer(metadata={"description": "in a preview, those that would be undone"})
    staying = fields.Integer()


class ImportUndo(Schema):
    """An import's latest preview or undo. Poll it while it is checking or undoing."""

    id = fields.String()
    state = fields.String(
        validate=validate.OneOf(("none", "checking", "previewed", "undoing", "done"))
    )
    by = fields.String()
    at = Instant()
    done = fields.Integer(metadata={"description": "changes judged so far"})
    total = fields.Integer()
    waiting_for = fields.List(
        fields.String(), metadata={"description": "the services that have yet to report uses"}
    )
    counts = fields.List(fields.Nested(ImportUndoCount()))
    fingerprint = fields.String(metadata={"description": "in a preview, of the hours to reverse"})
    undo_until = Instant()
    undone_at = Instant()
    obstacle = fields.String(metadata={"description": "why no undo can be started"})


class ImportUndoQuery(Input):
    """The records that stay, or those that a preview would undo."""

    outcome = fields.String(load_default="staying", validate=validate.OneOf(("staying", "going")))
    cursor = Prose(load_default="", min=0, max=200)


class ImportUndoRecord(Schema):
    """A record that an import added or changed."""

    kind = fields.String()
    record_id = fields.String()
    name = fields.String(metadata={"description": "empty if you may not see the record"})
    reason = fields.String(metadata={"description": "a code for why it stays, or empty"})
    explanation = fields.Function(
        lambda record: views.choose(record["explanation"], language()), metadata={"type": "string"}
    )


class ImportUndoRecords(Schema):
    """Up to 100 records."""

    items = fields.List(fields.Nested(ImportUndoRecord()))
    next_cursor = fields.String(allow_none=True)
