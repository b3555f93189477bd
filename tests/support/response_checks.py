"""Check services' responses against their OpenAPI documents.

The ``check_openapi`` fixture in tests/conftest.py applies this to a test's responses.
"""

import json
import re
from collections.abc import Iterator
from typing import Any, ClassVar
from weakref import WeakKeyDictionary

import jsonschema_rs
from flask import Flask, Response, request

Plain = dict[str, Any]
_PART = re.compile(r"<(?:[^<>]*:)?(\w+)>")
_REFERENCE = re.compile(r'"#/components/schemas/([^"/]+)')


class ResponseChecker:
    """Checks responses against one document, strictly: undocumented fields are faults."""

    def __init__(self, document: Plain) -> None:
        self.paths = document["paths"]
        self._parts = json.loads(json.dumps(document["components"]))
        for schema in self._parts["schemas"].values():
            if "properties" in schema:
                schema.setdefault("additionalProperties", False)
        self._known: dict[str, Any] = {}

    def fault(self, operation: Plain, status: int, kind: str, body: bytes) -> str | None:
        """Return what is wrong with a response. ``kind`` is its Content-Type."""
        documented = operation["responses"].get(str(status))
        if documented is None and status < 400:
            return f"{status} is not told of"
        documented = documented or operation["responses"]["default"]
        if "$ref" in documented:
            documented = self._parts["responses"][documented["$ref"].rpartition("/")[2]]
        kind, contents = kind.partition(";")[0], documented.get("content", {})
        if not contents and (status == 204 or not body):
            return None
        if kind not in contents:
            return f"{kind} instead of {', '.join(contents) or 'nothing'}"
        if not kind.endswith("json"):
            return None
        return next(self._wrong(contents[kind].get("schema", {}), json.loads(body)), None)

    def _wrong(self, schema: Plain, data: Any) -> Iterator[str]:
        key = json.dumps(schema)
        if key not in self._known:
            whole = {**schema, "components": {"schemas": self._used_by(key)}}
            self._known[key] = jsonschema_rs.validator_for(whole)
        for error in self._known[key].iter_errors(data):
            yield f"{'.'.join(map(str, error.instance_path))}: {error.message}"

    def _used_by(self, schema_text: str) -> Plain:
        """Return the schemas that a schema refers to. A validator compiles all that it is given."""
        used: Plain = {}
        names = _REFERENCE.findall(schema_text)
        while names:
            name = names.pop()
            if name not in used:
                used[name] = self._parts["schemas"][name]
                names += _REFERENCE.findall(json.dumps(used[name]))
        return used


class ResponseListener:
    """Checks every response in this process, and collects the problems in ``faults``."""

    _documents: ClassVar[WeakKeyDictionary[Flask, ResponseChecker]] = WeakKeyDictionary()
    _by_routes: ClassVar[dict[tuple[str, ...], ResponseChecker]] = {}

    def __init__(self) -> None:
        self.faults: list[str] = []

    def __call__(self, app: Flask, response: Response, **_: Any) -> None:
        rule = request.url_rule
        if rule is None or not rule.rule.startswith("/api/v1/") or response.is_streamed:
            return
        if app not in self._documents:
            self._documents[app] = self._get_checker(app)
        document = self._documents[app]
        operation = document.paths[_PART.sub(r"{\1}", rule.rule)].get(request.method.lower())
        if operation is None:  # HEAD, OPTIONS
            return
        kind = response.headers.get("Content-Type", "")
        fault = document.fault(operation, response.status_code, kind, response.get_data())
        if response.status_code < 300:
            fault = fault or _request_faults(operation)
        if fault:
            self.faults.append(f"{request.method} {rule.rule} {response.status_code}: {fault}")

    def _get_checker(self, app: Flask) -> ResponseChecker:
        """Build one document for all applications with the same routes: it takes up to a second."""
        routes = (app.name, *(f"{rule.endpoint} {rule}" for rule in app.url_map.iter_rules()))
        if routes not in self._by_routes:
            api = app.extensions["flask-smorest"]["apis"][""]["ext_obj"]
            self._by_routes[routes] = ResponseChecker(api.document())
        return self._by_routes[routes]


def _request_faults(operation: Plain) -> str | None:
    """Report what the document requires but a successful request left out."""
    if "Authorization" not in request.headers and operation.get("security") != []:
        return "is open, and declared as closed"
    if not request.content_length and operation.get("requestBody", {}).get("required"):
        return "takes no body, and one is declared as required"
    return None
