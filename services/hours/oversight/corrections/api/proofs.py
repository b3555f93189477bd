"""API routes to upload and download evidence for back-entries and correction requests."""

from typing import Any

from flask import Response, request
from marshmallow import Schema
from werkzeug.datastructures import FileStorage
from werkzeug.exceptions import RequestEntityTooLarge

from services.hours.context import Context
from services.hours.oversight.corrections import schemas
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import ProofTooLarge
from services.hours.oversight.corrections.domain.submissions import (
    MAX_MEGABYTES,
    MEDIA_TYPES,
)
from services.hours.oversight.corrections.operations.submissions import attach_proof
from services.hours.oversight.corrections.store.submissions import Submissions
from services.hours.oversight.corrections.views.files import read_proof
from services.hours.oversight.corrections.views.submissions import serialise_for
from services.hours.oversight.corrections.web import as_download
from shared.imports.http import Routes
from shared.pictures import MAX_BYTES
from shared.web import allow, current, sends
from shared.web.problems import on_http, on_refusal

_MAX_BODY_BYTES = MAX_BYTES + 64 * 1024
_UPLOAD_ENDPOINT = "post_proof"


def add_proof_routes(
    routes: Routes, repository: Submissions, answer: Schema, *, role: str, context: Context
) -> None:
    """Add ``POST`` and ``GET`` routes for ``/{id}/proof``.

    ``answer`` is the record's response schema; ``role`` is the role required to upload.
    """

    _allow_large_body(routes)

    @routes.post("/<string:key>/proof")
    @allow(role)
    @routes.arguments(schemas.ProofForm(), location="files", unknown=None)
    @routes.response(200, answer)
    def post_proof(form: dict[str, FileStorage], key: str) -> Submission:
        """Upload or replace the evidence before a decision is made."""
        upload = form["file"].read()
        by = current()
        record = attach_proof(key, upload, by=by, repository=repository, context=context)
        return serialise_for(by, record, context)

    @routes.get("/<string:key>/proof")
    @allow("volunteer")
    @sends(routes, *MEDIA_TYPES)
    def get_proof(key: str) -> Response:
        """Download the evidence (organisers in scope, or the volunteer who proved her request)."""
        return as_download(
            read_proof(key, by=current(), repository=repository, store=context.store)
        )


def _allow_large_body(routes: Routes) -> None:
    """Raise the request size limit for the upload route only."""

    @routes.before_request
    def raise_size_limit() -> None:
        if request.endpoint == f"{routes.name}.{_UPLOAD_ENDPOINT}":
            request.max_content_length = _MAX_BODY_BYTES

    @routes.errorhandler(RequestEntityTooLarge)
    def too_large(error: RequestEntityTooLarge) -> Any:
        if request.endpoint == f"{routes.name}.{_UPLOAD_ENDPOINT}":
            return on_refusal(ProofTooLarge(field="file", megabytes=MAX_MEGABYTES))
        return on_http(error)
