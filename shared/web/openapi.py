"""The OpenAPI document of a service, made true where the framework cannot know."""

from collections.abc import Callable
from typing import Any, TypeVar

from apispec import BasePlugin
from flask import Flask
from flask_smorest import Api, Blueprint
from marshmallow import Schema, fields

from shared.web.access import policy_of

Plain = dict[str, Any]
View = TypeVar("View", bound=Callable[..., Any])
PROBLEM = "application/problem+json"
_WHO = {"public": "For everybody.", "volunteer": "For everybody signed in."}
_IF_MATCH = {
    "in": "header",
    "name": "If-Match",
    "description": "The ETag you read. The response is 412 if the record has changed since.",
    "schema": {"type": "string"},
}


def documents_if_match(view: View) -> View:
    """Add the If-Match header to the parameters that the framework derives for a route."""
    documented: View = Blueprint.doc(if_match=True)(view)
    return documented


def sends(routes: Blueprint, *kinds: str) -> Callable[[View], View]:
    """Declares a view whose answer is a file of one of these types; it makes the Response."""

    def decorate(view: View) -> View:
        for kind in kinds:
            told = {"type": "string", "format": "binary"}
            view = routes.response(200, told, content_type=kind.partition(";")[0])(view)
        return view

    return decorate


class FieldProblem(Schema):
    field = fields.String(required=True, metadata={"description": "its name, with dots within"})
    message = fields.String(required=True)


class Problem(Schema):
    """Why not, as RFC 9457 has it."""

    type = fields.String(required=True, metadata={"description": "/problems/… names the reason"})
    title = fields.String(required=True)
    status = fields.Integer(required=True)
    detail = fields.String(required=True, metadata={"description": "for people"})
    instance = fields.String(required=True)
    request_id = fields.String(required=True)
    errors = fields.List(fields.Nested(FieldProblem()))


class Documented(Api):  # type: ignore[misc]
    """The framework's document, with our refusals and who may call what."""

    ERROR_SCHEMA = Problem

    def __init__(self, app: Flask) -> None:
        super().__init__(app, spec_kwargs={"extra_plugins": [_Truth(app)]})

    def _init_spec(self, **more: Any) -> None:
        super()._init_spec(**more)
        self.ma_plugin.converter.add_attribute_function(_no_default_of_a_file)

    def _register_responses(self) -> None:
        """The framework knows one type for all answers, refusals or not."""
        self.DEFAULT_RESPONSE_CONTENT_TYPE = PROBLEM
        super()._register_responses()
        self.DEFAULT_RESPONSE_CONTENT_TYPE = Api.DEFAULT_RESPONSE_CONTENT_TYPE


class _Truth(BasePlugin):
    """Corrects each operation when it is written down."""

    def __init__(self, app: Flask) -> None:
        self._app = app

    def init_spec(self, spec: Any) -> None:
        self._spec = spec

    def operation_helper(
        self, path: str | None = None, operations: Plain | None = None, **more: Any
    ) -> None:
        for method, operation in (operations or {}).items():
            role = policy_of(self._app, more["rule"].endpoint, method) or ""
            who = _WHO.get(role, f"For {role}s and those above them.")
            operation["description"] = f"{who} {operation.get('description', '')}".strip()
            if role == "public":
                operation["security"] = []
            for one in operation.get("parameters", ()):
                _without_null(one.get("schema", {}))
            if operation.pop("if_match", False):
                operation["parameters"] = [*operation.get("parameters", ()), dict(_IF_MATCH)]
            if "requestBody" in operation:
                operation["requestBody"]["required"] = self._must_be_sent(operation["requestBody"])

    def _must_be_sent(self, body: Plain) -> bool:
        """No body is taken for an empty one: that will do where no field is required."""
        schemas = (one["schema"] for one in body["content"].values())
        return any(self._found(schema).get("required") for schema in schemas)

    def _found(self, schema: Plain) -> Plain:
        name = schema.get("$ref", "").rpartition("/")[2]
        found: Plain = self._spec.components.schemas[name] if name else schema
        return found


def _no_default_of_a_file(_: Any, __: Any, *, ret: Plain) -> Plain:
    """A file that is left out is no null in a form."""
    if ret.get("format") == "binary":
        ret.pop("default", None)
    return {}


def _without_null(schema: Plain) -> None:
    """Nobody can send null in an address; the framework reads it from the default."""
    if "null" in schema.get("type", ()):
        schema["type"] = next(kind for kind in schema["type"] if kind != "null")
    if "enum" in schema:
        schema["enum"] = [one for one in schema["enum"] if one is not None]
    if "default" in schema and schema["default"] is None:
        del schema["default"]
