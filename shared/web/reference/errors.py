"""The error responses of an operation, derived from its method, access rule and parameters.

A route declares any other with ``alt_response``; tests/fuzzing finds omissions.
"""

from http import HTTPStatus

from shared.json_types import JsonDict
from shared.web.openapi import PROBLEM

_MEANINGS = {
    400: "The body is not valid JSON.",
    401: "The credentials are missing, wrong or expired.",
    403: "The caller may not do this.",
    404: "A record does not exist, or is hidden from the caller.",
    409: "The current state of a record does not allow this. For `still-running`, send the same "
    "request again after `Retry-After` seconds.",
    412: "The record has changed since it was read.",
    413: "The request or its result is too large.",
    422: "The input is not valid. `errors` names the fields.",
    429: "Too many requests. Try again after `Retry-After` seconds.",
    503: "A service is busy or waiting for another. Try again after `Retry-After` seconds.",
}
_RETRY_AFTER = {"Retry-After": {"description": "Seconds to wait.", "schema": {"type": "integer"}}}


def error_statuses(method: str, path: str, operation: JsonDict) -> set[int]:
    parameters = {parameter.get("name") for parameter in operation.get("parameters", ())}
    is_command = method != "get"
    needs_caller = operation.get("security") != []
    conditions = {
        400: "requestBody" in operation,
        401: is_command or needs_caller,
        403: is_command or needs_caller,
        404: is_command or needs_caller or "{" in path or bool(parameters),
        409: is_command or "{" in path,
        412: "If-Match" in parameters,
        413: "requestBody" in operation,
        422: is_command or "{" in path or bool(parameters),
        429: True,
        503: True,
    }
    declared = {int(status) for status in operation["responses"] if status.startswith(("4", "5"))}
    return declared | {status for status, applies in conditions.items() if applies}


def error_response(status: int) -> JsonDict:
    title = HTTPStatus(status).phrase
    example = {"type": "/problems/…", "title": title, "status": status}
    example |= dict.fromkeys(("detail", "instance", "request_id"), "…")
    schema = {"$ref": "#/components/schemas/Problem"}
    response: JsonDict = {
        "description": _MEANINGS.get(status, title),
        "content": {PROBLEM: {"schema": schema, "example": example}},
    }
    return response | ({"headers": _RETRY_AFTER} if status in (409, 429, 503) else {})
