"""The API routes that preview and undo an import."""

from typing import Any

from flask_smorest import Blueprint

from shared.impacts.schemas import take_consent
from shared.imports import jobs
from shared.imports.importer import Importer
from shared.imports.undo import requests, views
from shared.imports.undo.schemas import (
    ImportUndo,
    ImportUndoDecision,
    ImportUndoQuery,
    ImportUndoRecords,
)
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock
from shared.web import allow, current
from shared.web.problems import language


def add_routes(routes: Blueprint, importer: Importer, database: Db, clock: Clock) -> None:
    """Add the routes to an importer's blueprint."""

    def open_job(job_id: str) -> Document:
        return jobs.get_authorised(database, importer, job_id, current(), clock())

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
        consent = take_consent(body)
        job = requests.start_undo(
            importer, job_id, current(), consent, database=database, now=clock(), **body
        )
        return describe(job)
