"""The API routes that preview and undo an import."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from shared.imports import jobs
from shared.imports.importer import Importer
from shared.imports.undo import requests, views
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock
from shared.web import allow, current
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant, Prose


class ImportUndoDecision(Input):
    """With ``preview_id``, nothing is undone that this preview of yours did not list."""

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


def add_routes(routes: Blueprint, importer: Importer, database: Db, clock: Clock) -> None:
    """Add the routes to an importer's blueprint."""

    def open_job(job_id: str) -> Document:
        return jobs.get_authorised(database, importer, job_id, current())

    def describe(job: Document) -> Document:
        return views.describe_undo(importer, job, clock(), language())

    @routes.get("/<job_id>/undo")
    @allow("coordinator")
    @routes.response(200, ImportUndo())
    def get_undo(job_id: str) -> Document:
        """Get the progress and result of an import's undo, or of its preview."""
        return describe(open_job(job_id))

    @routes.get("/<job_id>/undo/records")
    @allow("coordinator")
    @routes.arguments(ImportUndoQuery(), location="query")
    @routes.response(200, ImportUndoRecords())
    def list_undo_records(args: dict[str, Any], job_id: str) -> views.RecordPage:
        """List by name the records that stay, each with its reason."""
        job = open_job(job_id)
        return views.list_records(
            importer, job, args["outcome"], args["cursor"], current(), database
        )

    @routes.post("/<job_id>/undo/preview")
    @allow("coordinator")
    @routes.response(202, ImportUndo())
    def preview_undo(job_id: str) -> Document:
        """Start to check what an undo would take back. No record changes."""
        open_job(job_id)
        return describe(requests.start_preview(job_id, current(), database=database, now=clock()))

    @routes.post("/<job_id>/undo")
    @allow("coordinator")
    @routes.arguments(ImportUndoDecision(), required=False)
    @routes.response(202, ImportUndo())
    def undo(body: dict[str, Any], job_id: str) -> Document:
        """Undo an import, except for the records that were used or edited since."""
        open_job(job_id)
        job = requests.start_undo(job_id, current(), database=database, now=clock(), **body)
        return describe(job)
