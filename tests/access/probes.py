"""Build one request for each route, with the office's records and the smallest valid input."""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Any

from werkzeug.routing import AnyConverter, Rule

from shared.contracts.catalogue import SERVICES
from shared.web.access import policy_of
from tests.access.office import Office
from tests.simulation.features.field_values import today
from tests.simulation.system import service_of_path

_PARAMETER = re.compile(r"<(?:[^<>]*:)?(\w+)>")
_UNKNOWN_ID = "f" * 24
_TEXT = "情况属实"

# A parameter's record is the first of the collection that is named like the parameter or, for
# ``key``, like the path segment before it. These collections have other names.
_COLLECTIONS = {
    "api_key_id": "api_keys",
    "batch_id": "back_entry_batches",
    "delivery_id": "webhook_deliveries",
    "draft_id": "plan_drafts",
    "endpoint_id": "webhook_endpoints",
    "family_id": "families",
    "hand_over_id": "staff_invitations",
    "import_id": "hour_imports",
    "invitation_id": "staff_invitations",
    "items": "tasks",
    "key_id": "signing_keys",
    "lines": "journals",
    "members": "desk_members",
    "news_id": "news",
    "print_id": "certificate_prints",
    "requests": "help_requests",
    "row_id": "rules",
    "rows": "rules",
    "search_id": "saved_searches",
    "stars": "star_applications",
    "template_id": "handover_templates",
    "transfer_id": "custody",
    "transfers": "custody",
    "view_id": "roster_views",
}
# Parameters and required fields that name no record.
_VALUES = {
    "file_code": "abcdefgh",
    "column_key": "c5",
    "guide_page": "volunteers",
    "drawing": "x",
    "path": "index.html",
    "kind": "csv",
    "name": "places",
    "role": "organiser",
    "sequence": 1,
    "ticket": "x" * 12,
    "token": "x" * 12,
    "version": "1",
    "word": "林梅",
    "reason": _TEXT,
}
# Bodies whose required fields depend on each other, which a schema does not show.
_BODIES = {"POST /api/v1/plans/drafts/{draft_id}/repairs": {"action": "choose_all"}}


@dataclass(frozen=True)
class Probe:
    """A request to one route. ``has_record`` is false if its path names an unknown record."""

    method: str
    route: str
    service: str
    policy: str | None
    path: str
    has_record: bool
    options: dict[str, Any]

    @property
    def name(self) -> str:
        return f"{self.method} {self.route}"


def name_route(rule: Rule) -> str:
    """Return the rule's path as the matrix writes it, such as "/teams/{team_id}"."""
    return _PARAMETER.sub(r"{\1}", rule.rule)


def list_routes(clients: dict[str, Any]) -> dict[tuple[str, str], tuple[str, Rule]]:
    """Return each route with its service. A shared one belongs to the service that nginx asks."""
    routes = {}
    for service, client in clients.items():
        for rule in client.application.url_map.iter_rules():
            route = name_route(rule)
            for method in rule.methods - {"HEAD", "OPTIONS"}:
                if (route, method) not in routes or _is_routed_to(service, route):
                    routes[route, method] = (service, rule)
    return dict(sorted(routes.items()))


def _is_routed_to(service: str, route: str) -> bool:
    try:
        return service_of_path(route) == service
    except LookupError:
        return False


def build_probes(office: Office, only: Collection[str | None] = ()) -> Iterator[Probe]:
    """Yield a request for each route or, with ``only``, for those that declare such a role."""
    clients = office.county.system.clients
    inputs = {service: _Inputs(office, service) for service in SERVICES}
    for (route, method), (service, rule) in list_routes(clients).items():
        policy = policy_of(clients[service].application, rule.endpoint, method)
        if only and policy not in only:
            continue
        values = {name: inputs[service].parameter(rule, route, name) for name in rule.arguments}
        path = route.format(**{name: value or _UNKNOWN_ID for name, value in values.items()})
        options = office.inputs.get(f"{method} {route}") or inputs[service].options(method, route)
        yield Probe(method, route, service, policy, path, all(values.values()), options)


class _Inputs:
    """The values for one service's requests."""

    def __init__(self, office: Office, service: str) -> None:
        county = office.county
        self._county, self._service, self._ids = county, service, office.ids
        self._reference = county.system.clients[service].get(f"/api/{service}/openapi.json").json
        day = today(county)
        self._values = _VALUES | {"year": int(day[:4]), "day": day}

    def parameter(self, rule: Rule, route: str, name: str) -> Any:
        if name in self._ids:
            return self._ids[name]
        converter = rule._converters.get(name)
        if isinstance(converter, AnyConverter):
            return min(converter.items)
        if name == "month":
            return self._values["day"][:7]
        if name in self._values or not converter:
            return self._values.get(name) or rule.defaults[name]
        before = route.partition(f"{{{name}}}")[0].replace("-", "_")
        *_, outer, segment = ["root", "root", *re.findall(r"/(\w+)", before)]
        if "custom_register_id" in rule.arguments and name in ("attachment_id", "job_id"):
            job_id = self._find_import(f"register-{self._find_id('custom_register_id')}")
            return job_id if name == "job_id" else self._ids["attachment of custom_rows"]
        if name == "attachment_id":
            return self._ids.get(f"attachment of {_COLLECTIONS.get(outer, outer)}")
        if name == "job_id":
            kind = outer if segment == "import" else segment.removeprefix("import_")
            return self._find_import("volunteers" if kind == "people" else kind)
        return self._find_id(name) if name.endswith("_id") else self._find_id(segment)

    def _find_id(self, name: str) -> str | None:
        collection = _COLLECTIONS.get(name) or re.sub("_id$", "s", name)
        if known := self._ids.get(name) or self._ids.get(collection):
            return known
        for service in (self._service, *SERVICES):
            if row := self._county.db.of(service)[collection].find_one({}, ["_id"]):
                return row["_id"]
        return None

    def _find_import(self, kind: str) -> str | None:
        row = self._county.db.of(self._service)["imports"].find_one({"name": kind}, ["_id"])
        return row and row["_id"]

    def options(self, method: str, route: str) -> dict[str, Any]:
        """Return the query and body. A page has no schema, so it gets the most common fields."""
        operation = self._reference["paths"].get(route, {}).get(method.lower())
        if operation is None:
            fields = {name: self._ids[name] for name in ("organisation_id", "volunteer_id")}
            return {} if method == "GET" else {"data": fields | {"reason": _TEXT}}
        parameters = map(self._resolve, operation.get("parameters", ()))
        required = [row for row in parameters if row["in"] == "query" and row.get("required")]
        options = {
            "query_string": {
                row["name"]: self._example(row["schema"], row["name"]) for row in required
            }
        }
        body = operation.get("requestBody", {}).get("content", {}).get("application/json")
        if body:
            options["json"] = _BODIES.get(f"{method} {route}") or self._example(body["schema"], "")
        return options

    def _resolve(self, schema: dict[str, Any]) -> dict[str, Any]:
        if "$ref" in schema:
            *_, section, name = schema["$ref"].split("/")
            return self._resolve(self._reference["components"][section][name])
        options = schema.get("allOf") or schema.get("anyOf") or schema.get("oneOf")
        return self._resolve(options[0]) if options else schema

    def _example(self, schema: dict[str, Any], name: str) -> Any:
        """Return a value with only the required fields. It never names a network address."""
        schema = self._resolve(schema)
        kind = schema.get("type")
        kind = kind[0] if isinstance(kind, list) else kind
        if "enum" in schema:
            return schema["enum"][0]
        if kind == "object":
            fields = schema.get("properties", {})
            return {key: self._example(fields[key], key) for key in schema.get("required", ())}
        if kind == "array":
            return [self._example(schema.get("items", {}), name.removesuffix("s"))]
        if kind in ("integer", "number"):
            return self._values["year"] if name == "year" else max(schema.get("minimum", 1), 1)
        if kind == "boolean":
            return True
        if name.endswith("_id"):
            return self._find_id(name) or self._ids["volunteer_id"]
        formats = {"date": self._values["day"], "date-time": self._county.now.isoformat()}
        text = formats.get(schema.get("format")) or (
            self._values["word"] if name == "word" else _TEXT
        )
        return text.ljust(schema.get("minLength", 0), "好")
