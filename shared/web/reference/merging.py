"""Merge the services' OpenAPI documents into one."""

import json
import re
from collections import defaultdict
from collections.abc import Mapping
from urllib.parse import quote

from shared.contracts.catalogue import SERVICES
from shared.json_types import JsonDict
from shared.version import VERSION
from shared.web.reference.errors import error_response, error_statuses
from shared.web.reference.names import MAIN_JOB, TAGS, operation_id, tag_of

_SCHEMA_REFERENCE = re.compile(r'(?<="#/components/schemas/)[^"]+')
_STEP = re.compile(r"`(GET|POST) (/\S+)`")
_TITLE = "Kindhours API"
_INTRODUCTION = """\
Coordinate volunteers and bank their hours. 组织志愿活动，记录服务时长。

### As a person
1. **Sign in** with `POST /sessions`, and enter the token under **Authorize**.
2. **Publish** an activity: `POST /activities`, then `POST /activities/{activity_id}/publish`.
3. **Sign up** with `POST /shifts/{shift_id}/sign-ups`.
4. **Fetch the check-in code**, as the organiser, with `GET /shifts/{shift_id}/code`.
5. **Check in and out** with the current code: `POST /check-ins` and `POST /check-outs`.
6. **Read** the roster at `GET /rosters` and the hours at `GET /hours/me`.

### As a program, with an API key
1. **Enter the key** under **Authorize**. It opens only the operations that name a permission.
2. **Publish** an activity: `POST /activities` with a `person_in_charge_id`, then \
`POST /activities/{activity_id}/publish`.
3. **Add volunteers** by id or number with `POST /shifts/{shift_id}/entries`.
4. **Check them in and out** with `POST /shifts/{shift_id}/roll-call`.
5. **Read** the roster at `GET /rosters` and the hours at `GET /hours/volunteers/{volunteer_id}`.

Errors are problem details (RFC 9457): `type` is stable, and `Accept-Language` selects Chinese or \
English for `detail`. To read the next page of a list, pass its `next_cursor` as `cursor`.
"""
_SECURITY_SCHEMES = {
    name: {"type": "http", "scheme": "bearer", "description": description}
    for name, description in (
        ("bearer", "A person's `access_token` from `POST /api/v1/sessions`."),
        ("apiKey", "A program's key, for the operations that name a permission."),
    )
}
_IDEMPOTENCY_KEY = {
    "in": "header",
    "name": "Idempotency-Key",
    "description": "Any unique text. For a day, a request repeated with it runs only once.",
    "schema": {"type": "string", "maxLength": 200},
}


def merge(documents: Mapping[str, JsonDict]) -> JsonDict:
    """Return the reference. Services that are not in ``documents`` are named as missing."""
    clashes = _clashing_schemas(documents)
    paths: JsonDict = {}
    webhooks: JsonDict = {}
    components: defaultdict[str, JsonDict] = defaultdict(dict)
    for service, original in documents.items():
        document = _rename_schemas(original, {name: service.title() + name for name in clashes})
        paths |= document["paths"]
        webhooks |= document.get("webhooks", {})
        for kind, entries in document["components"].items():
            components[kind] |= entries
    statuses = {status for path, item in paths.items() for status in _complete(path, item)}
    components["responses"] = {f"Error{code}": error_response(code) for code in sorted(statuses)}
    components["securitySchemes"] = _SECURITY_SCHEMES
    components["parameters"]["IdempotencyKey"] = _IDEMPOTENCY_KEY
    components["schemas"] = dict(sorted(components["schemas"].items()))
    tags = _tags({tag_of(path) for path in paths})
    return {
        "openapi": "3.1.0",
        "info": _info([service for service in SERVICES if service not in documents]),
        "security": [{"bearer": []}],
        "tags": tags,
        "paths": _in_reading_order(paths, [tag["name"] for tag in tags]),
        "webhooks": webhooks,
        "components": dict(components),
    }


def _clashing_schemas(documents: Mapping[str, JsonDict]) -> set[str]:
    """Return the names that differ between services, also through a schema that they refer to."""
    versions: defaultdict[str, list[str]] = defaultdict(list)
    for document in documents.values():
        for name, schema in document["components"]["schemas"].items():
            versions[name].append(json.dumps(schema, sort_keys=True))
    shared = {name: set(texts) for name, texts in versions.items() if len(texts) > 1}
    clashes = {name for name, texts in shared.items() if len(texts) > 1}
    while referring := {
        name
        for name in shared.keys() - clashes
        if clashes.intersection(_SCHEMA_REFERENCE.findall(versions[name][0]))
    }:
        clashes |= referring
    return clashes


def _rename_schemas(document: JsonDict, names: Mapping[str, str]) -> JsonDict:
    """Return a copy of the document with these schemas, and the references to them, renamed."""
    text = _SCHEMA_REFERENCE.sub(lambda found: names.get(found[0], found[0]), json.dumps(document))
    copy: JsonDict = json.loads(text)
    schemas = copy["components"]["schemas"]
    copy["components"]["schemas"] = {names.get(name, name): schemas[name] for name in schemas}
    return copy


def _complete(path: str, item: JsonDict) -> set[int]:
    """Give the path's operations their ids, tags and errors, and return the errors' statuses."""
    used: set[int] = set()
    for method in item.keys() - {"parameters"}:
        operation = item[method]
        errors = error_statuses(method, path, operation)
        used |= errors
        responses = {code: row for code, row in operation["responses"].items() if code < "400"}
        responses |= {str(code): {"$ref": f"#/components/responses/Error{code}"} for code in errors}
        operation["responses"] = dict(sorted(responses.items()))
        operation["operationId"] = operation_id(method, path)
        operation["tags"] = [tag_of(path)]
        if "x-api-key-permission" in operation and operation.get("security") != []:
            operation["security"] = [{"bearer": []}, {"apiKey": []}]
        if method != "get":
            key = {"$ref": "#/components/parameters/IdempotencyKey"}
            operation["parameters"] = [*operation.get("parameters", ()), key]
    return used


def _tags(used: set[str]) -> list[JsonDict]:
    listed = [{"name": tag.name, "description": tag.description} for tag in TAGS]
    others = [{"name": name} for name in sorted(used - {tag.name for tag in TAGS})]
    return [tag for tag in (*listed, *others) if tag["name"] in used]


def _in_reading_order(paths: JsonDict, tags: list[str]) -> JsonDict:
    def position(path: str) -> tuple[int, int, str]:
        names = (operation_id(method, path) for method in paths[path])
        steps = [MAIN_JOB.index(name) for name in names if name in MAIN_JOB]
        return tags.index(tag_of(path)), min(steps, default=len(MAIN_JOB)), path

    return {path: paths[path] for path in sorted(paths, key=position)}


def _link_step(step: re.Match[str]) -> str:
    """Turn a step of the introduction into a link to its operation in Swagger UI."""
    method = step[1]
    path = f"/api/v1{step[2]}"
    return f"[{method} {path}](#/{quote(tag_of(path))}/{operation_id(method.lower(), path)})"


def _info(missing: list[str]) -> JsonDict:
    introduction = _STEP.sub(_link_step, _INTRODUCTION)
    if not missing:
        return {"title": _TITLE, "version": VERSION, "description": introduction}
    warning = (
        f"**These services did not respond, so their routes are missing: {', '.join(missing)}. "
        "部分服务没有响应，接口不全，请稍后重试。**"
    )
    return {
        "title": f"{_TITLE} (incomplete)",
        "version": VERSION,
        "description": f"{warning}\n\n{introduction}",
        "x-missing-services": missing,
    }
