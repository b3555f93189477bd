"""The import API routes, shared by every service that imports tables.

A question's ``count`` is the number of rows that it holds up.
"""

from collections.abc import Callable
from typing import Any

from flask import Request, Response
from flask_smorest import Blueprint
from flask_smorest.fields import Upload
from marshmallow import Schema, ValidationError, fields, validate
from webargs.flaskparser import FlaskParser
from werkzeug.datastructures import CombinedMultiDict, FileStorage

from shared.imports import jobs, sheets, uploads
from shared.imports.choices import Choices
from shared.imports.importer import Importer
from shared.imports.masking import mask_ids
from shared.imports.review import schemas
from shared.imports.review.model import count_pages
from shared.imports.review.repairs import Review
from shared.imports.review.statuses import REFUSED
from shared.imports.undo import api as undo_api
from shared.imports.web import file_response, mapping_response, raise_upload_limit
from shared.refusal import NotFound
from shared.storage.mongo import Db, Document
from shared.time.clock import Clock
from shared.web import allow, current, sends
from shared.web.openapi import ImportQuestion
from shared.web.problems import language
from shared.web.schemas import Id, Input, Instant

ScopeOf = Callable[[str], str]


class Multipart(FlaskParser):
    """A parser that merges form fields and files, so that one schema describes the body."""

    def load_files(self, req: Request, schema: Schema) -> Any:
        return self._makeproxy(CombinedMultiDict([req.files, req.form]), schema)


class Routes(Blueprint):  # type: ignore[misc]
    """A blueprint that parses arguments from multipart uploads."""

    ARGUMENTS_PARSER = Multipart()


class File(Upload):  # type: ignore[misc]
    """An uploaded file. A plain text value is rejected."""

    def _deserialize(self, value: Any, attr: Any, data: Any, **more: Any) -> FileStorage:
        if not isinstance(value, FileStorage):
            raise ValidationError("Missing data for required field.")
        return value


class List(Input):
    """The file to import and the import options."""

    file = File(required=True)
    mapping = File(load_default=None)
    organisation_id = Id(required=True)
    dry_run = fields.Boolean(load_default=False)
    preview = fields.Boolean(
        load_default=False,
        metadata={"description": "A dry run whose file is kept for a day so it can be confirmed."},
    )
    accept_valid = fields.Boolean(load_default=False)
    remembered = fields.Boolean(
        load_default=False,
        metadata={"description": "Apply the choices of this file or layout, and update them."},
    )


class Decision(Input):
    """The confirmation of a preview. ``accept_valid`` imports valid rows and skips the rest."""

    accept_valid = fields.Boolean(load_default=False)
    discard = fields.Boolean(
        load_default=False,
        metadata={"description": "Delete the preview's file and import nothing."},
    )


class Format(Input):
    """The query parameter that selects a download's file format."""

    format = fields.String(load_default="xlsx", validate=validate.OneOf(("xlsx", "csv")))


class Job(Input):
    """The status of an import with its first 100 errors. The error report lists the rest."""

    id = fields.String(attribute="_id")
    state = fields.String(
        validate=validate.OneOf(("waiting", "writing", "done", "refused", "failed")),
        metadata={"description": "refused: some rows are invalid and nothing was imported"},
    )
    dry_run = fields.Boolean()
    accept_valid = fields.Boolean()
    organisation_id = fields.String()
    file_name = fields.String()
    done = fields.Integer(metadata={"description": "rows validated so far"})
    total = fields.Integer()
    written = fields.Integer(metadata={"description": "rows imported so far"})
    accepted = fields.Integer(metadata={"description": "new valid rows, also in a dry run"})
    repeated = fields.Integer(metadata={"description": "rows that already exist"})
    refused = fields.Integer()
    skipped = fields.Integer(metadata={"description": "rows filtered out by the mapping"})
    ignored = fields.List(fields.String(), metadata={"description": "unused columns"})
    left_out = fields.List(
        fields.Dict(),
        metadata={"description": "skipped sheets, hidden rows and totals, as {zh, en}"},
    )
    unused_text = fields.List(
        fields.Dict(),
        dump_default=list,
        metadata={"description": "unused words of sheet names, titles and notes, as {zh, en}"},
    )
    defaults = fields.List(
        fields.Dict(),
        dump_default=list,
        metadata={"description": "what was applied without a question, as {zh, en}"},
    )
    problems = fields.Function(lambda job: job["problems"][:100])
    mistakes = fields.Function(
        lambda job: sheets.group_problems(job["problems"])[:100],
        metadata={"description": "identical errors grouped, with their rows"},
    )
    questions = fields.List(
        fields.Nested(ImportQuestion()),
        metadata={"description": "the open questions; only when getting a job, and for a day"},
    )
    proposals = fields.List(
        fields.Nested(ImportQuestion()),
        metadata={"description": "the questions whose first option is the likely answer"},
    )
    unconfirmed = fields.Function(
        lambda job: bool(job.get("unconfirmed")),
        metadata={"type": "boolean", "description": "open proposals hold up the file"},
    )
    edits = fields.List(fields.Dict(), metadata={"description": "the choices made, as {zh, en}"})
    remembered = fields.Boolean(metadata={"description": "remembered choices were applied"})
    replaced_by = fields.String(metadata={"description": "the preview with further choices"})
    created_at = Instant()
    finished_at = Instant(allow_none=True)
    discarded_at = Instant(metadata={"description": "when the preview was given up"})
    kept_until = Instant(metadata={"description": "deadline for confirming a preview"})
    undo_until = Instant(metadata={"description": "deadline for undoing the import"})
    undone_at = Instant()


def blueprint(
    importer: Importer,
    scope_of: ScopeOf,
    *,
    database: Db,
    clock: Clock,
    upload_schema: type[List] = List,
    job_schema: type[Job] = Job,
    decision_schema: type[Decision] = Decision,
    rule: str = "",
) -> Blueprint:
    """Build the routes. ``scope_of`` returns an organisation's path or raises NotFound.

    With a ``rule`` in place of its name, ``importer`` may be a proxy that the URL resolves.
    """
    name = rule or importer.name
    routes = Routes(f"imports_{name}", __name__, url_prefix=f"/api/v1/imports/{name}")
    routes.before_request(raise_upload_limit)

    def open_review(job_id: str) -> Review:
        job = jobs.get_authorised(database, importer, job_id, current(), clock())
        return Review(importer, job, database, clock())

    @routes.get("/template")
    @allow("coordinator")
    @routes.arguments(Format(), location="query")
    @sends(routes, sheets.CSV, sheets.XLSX)
    def template(args: dict[str, str]) -> Response:
        """Download the import template."""
        data = sheets.template(importer.columns, language(), args["format"])
        return file_response(data, importer.name, args["format"], "导入模板")

    @routes.get("/<job_id>")
    @allow("coordinator")
    @routes.response(200, job_schema())
    def one(job_id: str) -> Document:
        """Get the progress and result of an import."""
        review = open_review(job_id)
        return review.job | _list_questions(review)

    @routes.get("/<job_id>/review")
    @allow("coordinator")
    @routes.arguments(schemas.ImportReviewQuery(), location="query")
    @routes.response(200, schemas.ImportReview())
    def get_review(args: dict[str, Any], job_id: str) -> Document:
        """Get a preview's tables, questions and choices, with one page of a table's rows."""
        return _describe_review(open_review(job_id), **args)

    @routes.get("/<job_id>/mapping")
    @allow("coordinator")
    @routes.response(200, schemas.ImportMapping())
    def get_mapping(job_id: str) -> Response:
        """Download a preview's choices as a mapping file, without edits of ID numbers."""
        return mapping_response(open_review(job_id))

    # Edited cells may hold ID numbers. ``secret`` stores nothing of this under an Idempotency-Key.
    @routes.post("/<job_id>/choices")
    @allow("coordinator", secret=True)
    @routes.arguments(schemas.ImportChoices())
    @routes.response(202, job_schema())
    def choose(args: dict[str, Any], job_id: str) -> Document:
        """Replace a preview with one that has further choices, and return the new job to poll."""
        review = open_review(job_id)
        by = current().volunteer_id
        added = Choices.from_json(args["choices"])
        return review.revise(added, args["remove"], by, forget=args["forget"])

    @routes.get("/<job_id>/problems")
    @allow("coordinator")
    @routes.arguments(Format(), location="query")
    @sends(routes, sheets.CSV, sheets.XLSX)
    def problems(args: dict[str, str], job_id: str) -> Response:
        """Download the error report."""
        job = jobs.get_authorised(database, importer, job_id, current(), clock())
        data = sheets.build_error_report(job["problems"], args["format"])
        return file_response(data, f"{importer.name}-problems", args["format"], "导入问题清单")

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(upload_schema(), location="files", unknown=None)
    @routes.response(202, job_schema())
    def begin(args: dict[str, Any]) -> Document:
        """Queue an import and return a job to poll."""
        path = scope_of(args["organisation_id"])
        caller = current()
        caller.must_reach("coordinator", path)
        upload = args.pop("file")
        mapping = args.pop("mapping")
        use_remembered = args.pop("remembered")
        args["dry_run"] = args["dry_run"] or args["preview"]
        return uploads.start(
            importer,
            (upload.filename or "table", upload.read()),
            mapping.read() if mapping else None,
            {**args, "organisation_path": path, "by": caller.volunteer_id},
            database=database,
            now=clock(),
            use_remembered=use_remembered,
        )

    @routes.post("/<job_id>/decision")
    @allow("coordinator")
    @routes.arguments(decision_schema())
    @routes.response(202, job_schema())
    def decide(args: dict[str, bool], job_id: str) -> Document:
        """Confirm or discard a previewed import. Repeating this has no effect."""
        return _decide(open_review(job_id), **args)

    undo_api.add_routes(routes, importer, database, clock)
    return routes


def _decide(review: Review, accept_valid: bool, discard: bool) -> Document:
    if discard:
        return review.discard()
    return jobs.confirm_preview(
        review.job["_id"],
        accept_valid,
        current().volunteer_id,
        name=review.importer.name,
        database=review.database,
        now=review.now,
    )


def _list_questions(review: Review) -> Document:
    """List whatever holds up the file or some of its rows, and the proposals among that."""
    asked = review.questions
    return {
        "questions": asked,
        "proposals": [question for question in asked if question.get("is_proposal")],
    }


def _describe_review(review: Review, table: int, page: int, only_problems: bool) -> Document:
    overview = review.require_overview()
    if table >= len(overview["tables"]):
        raise NotFound
    tables = [
        {**item, "columns": [{**c, "name": mask_ids(c["name"])} for c in item["columns"]]}
        for item in overview["tables"]
    ]
    rows = review.rows(table, page, REFUSED if only_problems else "")
    settled = review.settled(rows)
    return {
        "tables": tables,
        "problem": overview["problem"],
        "defaults": overview.get("defaults", []),
        "unused": overview.get("unused", []),
        "choices": [{**c, "path": [*map(mask_ids, c["path"])]} for c in overview["choices"]],
        **_list_questions(review),
        "pages": count_pages(overview["tables"][table], only_problems),
        "rows": [
            {**row, "settled": [settled[key] for key in row.get("settled", ()) if key in settled]}
            for row in rows
        ],
    }
