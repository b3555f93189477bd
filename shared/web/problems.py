"""Convert exceptions to problem+json responses (RFC 9457) in the caller's language."""

import json
import re
from functools import lru_cache
from itertools import islice
from typing import Any

from flask import Flask, Response, g, request
from marshmallow import ValidationError
from pymongo.errors import PyMongoError
from werkzeug.datastructures import LanguageAccept
from werkzeug.exceptions import HTTPException
from werkzeug.http import parse_accept_header

from shared import refusal
from shared.context import request_id
from shared.observability.logs import logger
from shared.security.tokens import NotSignedIn
from shared.storage.faults import RecordFull, is_data_error, is_too_large
from shared.web.messages import NO_SUCH_URL, TITLES, translate
from shared.web.middleware import MAX_BODY_BYTES

# The first match wins, so a subclass must precede its base: Changed is a Conflict.
STATUS: tuple[tuple[type[refusal.Refusal], int], ...] = (
    (NotSignedIn, 401),
    (refusal.Forbidden, 403),
    (refusal.NotFound, 404),
    (refusal.Changed, 412),
    (refusal.Conflict, 409),
    (refusal.TooLarge, 413),
    (refusal.Invalid, 422),
    (refusal.TooMany, 429),
    (refusal.NotYet, 503),
)


def status_of(error: refusal.Refusal) -> int:
    """Return the HTTP status of a refusal, for the API and for pages."""
    return next((code for kind, code in STATUS if isinstance(error, kind)), 409)


def language() -> str:
    """Return "zh" or "en" from the page choice, Accept-Language or the profile, in that order."""
    if chosen := g.get("language_chosen"):
        return str(chosen)
    if accepted := request.environ.get("HTTP_ACCEPT_LANGUAGE"):
        return _best_language(accepted)
    identity = g.get("identity")
    return identity.language if identity else "zh"


@lru_cache(maxsize=64)
def _best_language(accepted: str) -> str:
    """Choose by an Accept-Language header. A page asks for each of its hundreds of texts."""
    return parse_accept_header(accepted, LanguageAccept).best_match(["zh", "en"], "zh") or "zh"


def problem(
    status: int,
    slug: str,
    detail: str,
    errors: list[dict[str, str]] | None = None,
    retry_after: int | None = None,
    questions: list[dict[str, Any]] | None = None,
) -> Response:
    """Build a problem+json response. ``errors`` are field errors; ``retry_after`` is in seconds."""
    lang = language()
    body: dict[str, Any] = {
        "type": f"/problems/{slug}",
        "title": TITLES[lang].get(status, TITLES[lang][500]),
        "status": status,
        "detail": detail,
        "instance": request.path,
        "request_id": request_id.get(),
    }
    if errors:
        body["errors"] = errors
    if questions:
        body["questions"] = questions
    response = Response(
        json.dumps(body, ensure_ascii=False), status, mimetype="application/problem+json"
    )
    if retry_after:
        response.headers["Retry-After"] = str(retry_after)
    if status == 401:
        response.headers["WWW-Authenticate"] = "Bearer"
    return response


def on_refusal(error: refusal.Refusal) -> Response:
    """Convert a domain error, with the status of its base class."""
    status = status_of(error)
    detail = error.text(language())
    errors = [{"field": error.field, "message": detail}] if error.field else None
    wait: int | None = None
    if isinstance(error, refusal.TooMany):
        wait = error.seconds
    elif status == 503:
        wait = 1
    # An import's error may carry questions, whose answers would resolve it.
    questions = [question.to_json() for question in error.questions]
    wait = wait or error.retry_seconds
    return problem(status, error.problem_type, detail, errors, wait, questions)


def on_http(error: HTTPException) -> Response:
    """Convert a framework error: an unknown path, invalid JSON, a size limit or invalid fields."""
    status = error.code or 500
    # webargs attaches the field errors of a request's arguments as ``data``.
    data = getattr(error, "data", None) or {}
    errors = list(islice(flat_messages(data.get("messages", {})), 100))
    slug = re.sub(r"[^a-z]+", "-", (error.name or "problem").lower()).strip("-")
    detail = TITLES[language()].get(status, str(error.description))
    if status == 404:
        detail = NO_SUCH_URL[language()]
    if status == 413:
        megabytes = (request.max_content_length or MAX_BODY_BYTES) // 1_000_000
        limits = {"zh": f"最多 {megabytes} MB。", "en": f" The limit is {megabytes} MB."}
        detail += limits[language()]
    if errors:
        detail = summarise(errors)
    return problem(status, slug, detail, errors or None)


def summarise(errors: list[dict[str, str]]) -> str:
    """Join the first three field errors, each of which is a sentence, into a ``detail``."""
    separator = "" if language() == "zh" else " "
    return separator.join(f"{error['field']}: {error['message']}" for error in errors[:3])


def on_validation_error(error: ValidationError) -> Response:
    """Convert a validation error raised inside an operation, such as for custom fields."""
    errors = list(islice(flat_messages(error.messages), 100))
    return problem(422, "unprocessable-entity", errors[0]["message"], errors)


def on_database_error(error: PyMongoError) -> Response:
    """Respond 503 to a transient MongoDB error, or 500 if MongoDB rejected the data."""
    if is_data_error(error):
        return on_unexpected_error(error)
    logger().warning("database trouble", reason=error)
    return problem(503, "database-away", TITLES[language()][503], retry_after=2)


def on_recursion_error(_: RecursionError) -> Response:
    """Respond 400 to a body that is nested too deeply to parse."""
    return problem(400, "nested-too-deep", TITLES[language()][400])


def find_refusal(error: Exception) -> refusal.Refusal | None:
    """Return the refusal that an exception amounts to: itself, or RecordFull for a write."""
    if isinstance(error, refusal.Refusal):
        return error
    if request.method in ("GET", "HEAD") or not is_too_large(error):
        return None
    logger().warning("record full", path=request.path)
    return RecordFull()


def on_unexpected_error(error: Exception) -> Response:
    """Log an unexpected exception with its traceback and respond with a generic 500."""
    if refused := find_refusal(error):
        return on_refusal(refused)
    logger().error("fault", exc_info=error, path=request.path)
    return problem(500, "fault", TITLES[language()][500])


def register(app: Flask) -> None:
    """Register the problem+json error handlers."""
    app.register_error_handler(refusal.Refusal, on_refusal)
    app.register_error_handler(HTTPException, on_http)
    app.register_error_handler(ValidationError, on_validation_error)
    app.register_error_handler(PyMongoError, on_database_error)
    app.register_error_handler(RecursionError, on_recursion_error)
    app.register_error_handler(Exception, on_unexpected_error)


def flat_messages(messages: Any, path: tuple[str, ...] = (), lang: str = "") -> Any:
    """Flatten marshmallow's nested errors to {field, message}, dropping the request location."""
    if isinstance(messages, dict):
        for key, inner in messages.items():
            yield from flat_messages(inner, (*path, str(key)), lang)
    elif isinstance(messages, list):
        for inner in messages:
            yield from flat_messages(inner, path, lang)
    else:
        field_path = (
            path[1:] if path and path[0] in ("json", "query", "form", "files", "path") else path
        )
        parts = [part for part in field_path if part != "_schema"]
        yield {
            "field": ".".join(parts) or "body",
            "message": translate(str(messages), lang or language()),
        }
