"""Whether what a service answers is what its OpenAPI document says.

``answers_as_documented`` in tests/conftest.py holds every answer against it that a test gets.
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


class Documented:
    """Holds answers against one document. Schemas are strict here: no field may be untold."""

    def __init__(self, document: Plain) -> None:
        self.paths = document["paths"]
        self._parts = json.loads(json.dumps(document["components"]))
        for schema in self._parts["schemas"].values():
            if "properties" in schema:
                schema.setdefault("additionalProperties", False)
        self._known: dict[str, Any] = {}

    def fault(self, operation: Plain, status: int, kind: str, body: bytes) -> str | None:
        """What is wrong with an answer; ``kind`` is its Content-Type."""
        said = operation["responses"].get(str(status))
        if said is None and status < 400:
            return f"{status} is not told of"
        said = said or operation["responses"]["default"]
        if "$ref" in said:
            said = self._parts["responses"][said["$ref"].rpartition("/")[2]]
        kind, contents = kind.partition(";")[0], said.get("content", {})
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
            whole = {**schema, "components": self._parts}
            self._known[key] = jsonschema_rs.validator_for(whole)
        for error in self._known[key].iter_errors(data):
            yield f"{'.'.join(map(str, error.instance_path))}: {error.message}"


class Listener:
    """Hears every answer of every application in this process; ``faults`` has what was wrong."""

    _documents: ClassVar[WeakKeyDictionary[Flask, Documented]] = WeakKeyDictionary()

    def __init__(self) -> None:
        self.faults: list[str] = []

    def __call__(self, app: Flask, response: Response, **_: Any) -> None:
        rule = request.url_rule
        if rule is None or not rule.rule.startswith("/api/v1/") or response.is_streamed:
            return
        if app not in self._documents:
            api = app.extensions["flask-smorest"]["apis"][""]["ext_obj"]
            self._documents[app] = Documented(api.document())
        document = self._documents[app]
        operation = document.paths[_PART.sub(r"{\1}", rule.rule)].get(request.method.lower())
        if operation is None:  # HEAD, OPTIONS
            return
        kind = response.headers.get("Content-Type", "")
        found = document.fault(operation, response.status_code, kind, response.get_data())
        if response.status_code < 300:
            found = found or _asked(operation)
        if found:
            self.faults.append(f"{request.method} {rule.rule} {response.status_code}: {found}")


def _asked(operation: Plain) -> str | None:
    """What the document wants of a request, and did not get: yet it was taken."""
    if "Authorization" not in request.headers and operation.get("security") != []:
        return "is open, and declared as closed"
    if not request.content_length and operation.get("requestBody", {}).get("required"):
        return "takes no body, and one is declared as required"
    return None
