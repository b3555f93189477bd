"""Generate a service's OpenAPI document, adding access rules, errors and file responses."""

import json
import threading
import zlib
from collections.abc import Callable
from copy import deepcopy
from typing import Any, TypeVar

from apispec import BasePlugin
from flask import Flask, Response
from flask_smorest import Api, Blueprint
from marshmallow import Schema, fields

from shared.json_types import JsonDict
from shared.memory import release_free_memory_soon
from shared.security.api_keys import permission_for, route_name
from shared.web.access import policy_of
from shared.web.schemas import Instant

View = TypeVar("View", bound=Callable[..., Any])
PROBLEM = "application/problem+json"
_ACCESS_DESCRIPTIONS = {"public": "No sign-in required.", "volunteer": "Requires sign-in."}
_IF_MATCH = {
    "in": "header",
    "name": "If-Match",
    "description": "The ETag you read. The response is 412 if the record has changed since.",
    "schema": {"type": "string"},
}

# Each route decorator of flask-smorest deep-copies the schemas that it documents, though nothing
# changes them. The copies took 15 MB across the services.
Schema.__deepcopy__ = lambda self, _: self  # type: ignore[attr-defined]


def documents_if_match(view: View) -> View:
    """Add the If-Match header to the parameters that the framework derives for a route."""
    documented: View = Blueprint.doc(if_match=True)(view)
    return documented


def sends(routes: Blueprint, *kinds: str) -> Callable[[View], View]:
    """Document a view that returns a file of one of these media types in its own Response."""

    def decorate(view: View) -> View:
        for kind in kinds:
            schema = {"type": "string", "format": "binary"}
            view = routes.response(200, schema, content_type=kind.partition(";")[0])(view)
        return view

    return decorate


class FieldProblem(Schema):
    """A validation error in one request field."""

    field = fields.String(required=True, metadata={"description": "dotted path of the field"})
    message = fields.String(required=True)


class ImportOption(Schema):
    """An answer to an import's question."""

    zh = fields.String()
    en = fields.String()
    choices = fields.Dict(metadata={"description": "the part of a mapping that gives this answer"})


class ImportQuestion(Schema):
    """A question that an import asks instead of guessing."""

    key = fields.String()
    zh = fields.String()
    en = fields.String()
    options = fields.List(fields.Nested(ImportOption()))
    typed = fields.List(
        fields.String(), metadata={"description": "the path of a typed answer in a mapping, if any"}
    )
    group = fields.List(
        fields.String(),
        allow_none=True,
        metadata={"description": "[zh, en] shared by questions whose first options are alike"},
    )
    ticks = fields.List(
        fields.Dict(),
        metadata={"description": "parts: {zh, en, is_on, is_open (ask a person)}, choices on, off"},
    )
    is_proposal = fields.Boolean(metadata={"description": "the first option is proposed"})
    count = fields.Integer(metadata={"description": "rows held up; 0 or absent for the whole file"})
    rows = fields.String(metadata={"description": "the first of those rows, such as 2, 5–7"})


class Problem(Schema):
    """An error response (RFC 9457)."""

    type = fields.String(required=True, metadata={"description": "error type: /problems/…"})
    title = fields.String(required=True)
    status = fields.Integer(required=True)
    detail = fields.String(required=True, metadata={"description": "human-readable explanation"})
    instance = fields.String(required=True)
    request_id = fields.String(required=True)
    errors = fields.List(fields.Nested(FieldProblem()))
    questions = fields.List(fields.Nested(ImportQuestion()))


class DocumentedApi(Api):  # type: ignore[misc]
    """A flask-smorest API that documents problem+json errors and required roles."""

    ERROR_SCHEMA = Problem

    def __init__(self, app: Flask) -> None:
        self._options = app.config["API_SPEC_OPTIONS"]
        super().__init__(app)
        self._blueprints: list[Blueprint] = []
        self._compressed = b""
        self._lock = threading.Lock()

    def register_blueprint(self, blueprint: Blueprint) -> None:
        """Register the routes, but leave their documentation until someone asks for it."""
        self._app.extensions["flask-smorest"]["blp_name_to_api"][blueprint.name] = self
        self._app.register_blueprint(blueprint)
        self._blueprints.append(blueprint)

    def document(self) -> JsonDict:
        """Return the OpenAPI document."""
        document: JsonDict = json.loads(zlib.decompress(self.compressed_document()))
        return document

    def compressed_document(self) -> bytes:
        """Return the document as zlib-compressed JSON. It is built once, and only this is kept."""
        with self._lock:
            if not self._compressed:
                try:
                    self._compressed = zlib.compress(self._build().encode())
                finally:
                    self._init_spec()
                    release_free_memory_soon()
            return self._compressed

    def _build(self) -> str:
        for blueprint in self._blueprints:
            blueprint.register_views_in_doc(
                self, self._app, self.spec, name=blueprint.name, parameters=None
            )
            self.spec.tag({"name": blueprint.name, "description": blueprint.description})
        return json.dumps(self.spec.to_dict(), ensure_ascii=False)

    def _openapi_json(self) -> Response:
        return Response(zlib.decompress(self.compressed_document()), mimetype="application/json")

    def _init_spec(self, **_: Any) -> None:
        # The document's components are merged into these options, which must not keep them.
        self._app.config["API_SPEC_OPTIONS"] = deepcopy(self._options)
        super()._init_spec(extra_plugins=[_OperationPlugin(self._app)])
        self._register_field(Instant, "string", "date-time")
        self.ma_plugin.converter.add_attribute_function(_drop_file_default)

    def _register_responses(self) -> None:
        """Register error responses as problem+json; the framework has one type for all."""
        self.DEFAULT_RESPONSE_CONTENT_TYPE = PROBLEM
        super()._register_responses()
        self.DEFAULT_RESPONSE_CONTENT_TYPE = Api.DEFAULT_RESPONSE_CONTENT_TYPE


class _OperationPlugin(BasePlugin):
    """An apispec plugin that adds access rules and corrects each operation's parameters."""

    def __init__(self, app: Flask) -> None:
        self._app = app

    def init_spec(self, spec: Any) -> None:
        self._spec = spec

    def operation_helper(
        self, path: str | None = None, operations: JsonDict | None = None, **kwargs: Any
    ) -> None:
        for method, operation in (operations or {}).items():
            role = policy_of(self._app, kwargs["rule"].endpoint, method) or ""
            requirement = _ACCESS_DESCRIPTIONS.get(role, f"Requires the {role} role or higher.")
            if permission := permission_for(route_name(method, kwargs["rule"].rule)):
                requirement += f" An API key needs the permission `{permission}`."
                operation["x-api-key-permission"] = permission
            operation["description"] = f"{requirement} {operation.get('description', '')}".strip()
            if role == "public":
                operation["security"] = []
            for parameter in operation.get("parameters", ()):
                _remove_null(parameter.get("schema", {}))
            if operation.pop("if_match", False):
                operation["parameters"] = [*operation.get("parameters", ()), dict(_IF_MATCH)]
            if "requestBody" in operation:
                operation["requestBody"]["required"] = self._is_body_required(
                    operation["requestBody"]
                )

    def _is_body_required(self, body: JsonDict) -> bool:
        """Return whether the body has required fields. A missing body counts as empty."""
        schemas = (media["schema"] for media in body["content"].values())
        return any(self._resolve_schema(schema).get("required") for schema in schemas)

    def _resolve_schema(self, schema: JsonDict) -> JsonDict:
        name = schema.get("$ref", "").rpartition("/")[2]
        resolved: JsonDict = self._spec.components.schemas[name] if name else schema
        return resolved


def _drop_file_default(_: Any, __: Any, *, ret: JsonDict) -> JsonDict:
    """Remove the null default of optional file fields."""
    if ret.get("format") == "binary":
        ret.pop("default", None)
    return {}


def _remove_null(schema: JsonDict) -> None:
    """Remove null from a parameter's schema, since a URL cannot express it."""
    if "null" in schema.get("type", ()):
        schema["type"] = next(kind for kind in schema["type"] if kind != "null")
    if "enum" in schema:
        schema["enum"] = [value for value in schema["enum"] if value is not None]
    if "default" in schema and schema["default"] is None:
        del schema["default"]
