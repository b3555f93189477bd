"""Generate a case type's API.

The routes only require a role somewhere; the repository checks access to each case. The inner view
functions' docstrings are published in the API reference.
"""

from collections.abc import Callable
from dataclasses import asdict
from typing import Any

from flask import Response, request
from flask_smorest import Blueprint
from marshmallow import Schema

from shared.cases import schemas
from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext
from shared.cases.permissions import warn_of_children
from shared.cases.repository import PAGE_SIZE, CaseRepository
from shared.cases.retention import RetentionPage, RetentionStatus
from shared.cases.timeline import entry_fields
from shared.cases.transitions import by_verdict
from shared.cases.views import AccessLogPage, CasePage, CaseView, HistoryPage
from shared.cases.web import attachment_response
from shared.conditions import distinct
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.access import current_or_none
from shared.web.middleware import MAX_UPLOAD_BODY_BYTES
from shared.web.revisions import Tagged, etag, if_match

View = Callable[..., Any]
HISTORY_PAGE = schemas.page_schema(schemas.CaseChange())
_ACCESS_LOG_PAGE = schemas.page_schema(schemas.CaseDisclosure())
_RETENTION = schemas.CaseRetention()
_RETENTION_PAGE = schemas.page_schema(_RETENTION)
_RETENTION_DECISION = schemas.input_schema("retention_decision", schemas.RETENTION_INPUTS)
_CORRECTION = schemas.input_schema("case_correction", [schemas.CORRECTION])
_ACCESS_REQUEST = schemas.input_schema("case_access_request", [schemas.REASON])


def routes(
    kind: CaseType,
    context: CaseContext,
    path: str,
    *,
    answer: Schema | None = None,
    lines: int = PAGE_SIZE,
    key: str = "key",
) -> Blueprint:
    """Build all routes of a case type at ``/api/v1/<path>``.

    ``answer`` replaces the response schema, ``lines`` is the default page size, and ``key`` names
    the id parameter.
    """
    blueprint = Blueprint(
        kind.collection, __name__, url_prefix=f"/api/v1/{path}", description=kind.title[1]
    )
    CaseRoutes(blueprint, kind, context, response=answer, id_parameter=key).add_all(lines)
    return blueprint


def dump_history(case_type: CaseType, page: HistoryPage) -> JsonDict:
    items = []
    for entry in page["items"]:
        fields = entry_fields(case_type, entry)
        item = asdict(entry)
        for name in ("values", "previous"):
            item[name] = schemas.dump_values(fields, item[name])
        items.append(item)
    return {**page, "items": items}


class CaseRoutes:
    """A builder that adds some or all of a case type's routes to a blueprint."""

    def __init__(
        self,
        blueprint: Blueprint,
        case_type: CaseType,
        context: CaseContext,
        *,
        response: Schema | None = None,
        id_parameter: str = "key",
    ) -> None:
        self._blueprint = blueprint
        self._type = case_type
        self._context = context
        self._policy = case_type.policy
        self._cases = CaseRepository(case_type, context)
        self._response = response or schemas.response_schema(case_type)
        self.page_schema = schemas.page_schema(self._response)
        self._id = id_parameter
        self._case_rule = f"/<string:{id_parameter}>"
        if case_type.has_attachments:
            blueprint.before_request(allow_uploads)

    def add_all(self, page_size: int = PAGE_SIZE) -> None:
        self.add_lists(page_size)
        self.add_create()
        self.add_get()
        self.add_transitions()
        if self._type.editable:
            self.add_edit()
        if self._type.has_timeline:
            self.add_history()
        if self._type.has_attachments:
            self.add_attachments()
        if self._type.number_prefix:
            self.add_search()
        if self._type.confidential:
            self.add_disclosures()
            self.add_retention()

    def add_lists(self, page_size: int = PAGE_SIZE) -> None:
        def get_mine(args: JsonDict) -> CasePage:
            """List your own records, newest first."""
            return self._cases.own_page(by=current(), **args)

        def get_cases(args: JsonDict) -> CasePage:
            """List the records that you may see, newest first."""
            state = args.pop("status")
            # The only other value that the schema allows is "all".
            state = state if state in self._type.states else None
            return self._cases.page(by=current(), state=state, **args)

        if self._policy.owner_field or not self._policy.conceals_cases:
            paging = schemas.paging_schema(page_size)
            self._add("GET", "/mine", get_mine, paging, self.page_schema, role="volunteer")
        self._add(
            "GET", "", get_cases, schemas.list_schema(self._type, page_size), self.page_schema
        )

    def add_create(self) -> None:
        def post_case(body: JsonDict | None = None) -> CaseView:
            """Create a record."""
            return self._cases.create(body or {}, by=current())

        schema = schemas.create_schema(self._type)
        self._add("POST", "", post_case, schema, role=self._policy.create_role, status=201)

    def add_get(self) -> None:
        def get_case(**path: str) -> Tagged:
            """Get one record, with its ETag."""
            case = self._cases.get(path[self._id], by=current())
            tag = etag(case)
            unmet = self._cases.unmet_conditions(path[self._id], by=current())
            warnings = warn_of_children(self._type, case, self._context)
            case["unmet_conditions"] = distinct([unmet, *warnings.values()])
            return case, tag

        self._add("GET", self._case_rule, get_case)

    def add_edit(self) -> None:
        @if_match(lambda case_id: self._cases.get(case_id, by=current()))
        def put_case(body: JsonDict | None = None, **path: str) -> Tagged:
            """Replace the record's editable fields."""
            case = self._cases.edit(path[self._id], body or {}, by=current())
            return case, etag(case)

        schema = schemas.edit_schema(self._type)
        self._add("PUT", self._case_rule, put_case, schema, role=self._policy.create_role)

    def add_transitions(self) -> None:
        for segment in self._type.routes:
            self._add_transition(segment)

    def add_history(self) -> None:
        def get_history(args: JsonDict, **path: str) -> JsonDict:
            """List a record's changes, newest first."""
            page = self._cases.history(path[self._id], by=current(), **args)
            return dump_history(self._type, page)

        def post_correction(body: JsonDict, sequence: int, **path: str) -> CaseView:
            """Append a correction to an entry of the history. The entry itself stays."""
            return self._cases.correct(path[self._id], sequence, body["text"], by=current())

        rule = f"{self._case_rule}/history"
        self._add("GET", rule, get_history, schemas.paging_schema(PAGE_SIZE), HISTORY_PAGE)
        self._add("POST", f"{rule}/<int:sequence>/corrections", post_correction, _CORRECTION)

    def add_attachments(self) -> None:
        binary = {"type": "string", "format": "binary"}

        @self._blueprint.get(f"{self._case_rule}/attachments/<string:attachment_id>")
        @allow(self._policy.read_role)
        @self._blueprint.response(200, binary, content_type="application/octet-stream")
        def get_attachment(attachment_id: str, **path: str) -> Response:
            """Download an attachment."""
            file = self._cases.attachment(path[self._id], attachment_id, by=current())
            return attachment_response(file, attachment_id, confidential=self._type.confidential)

    def add_search(self) -> None:
        def post_search(body: JsonDict) -> CasePage:
            """Find records by an exact value, which a POST keeps out of URLs and logs."""
            where = self._cases.lookup_filter(body["index"], body["text"])
            return self._cases.page(by=current(), where=where, cursor=body["cursor"])

        self._add(
            "POST", "/search", post_search, schemas.search_schema(self._type), self.page_schema
        )

    def add_disclosures(self) -> None:
        def post_reveal(body: JsonDict, **path: str) -> JsonDict:
            """Reveal a masked field. This is logged."""
            [field] = [field for field in self._type.fields if field.name == body["field"]]
            value = self._cases.reveal(path[self._id], field.name, body["reason"], by=current())
            return {"value": schemas.dump_values([field], {field.stored_name: value})[field.name]}

        def post_access_request(body: JsonDict, **path: str) -> CaseView:
            """Open a record for an hour by giving a reason, which its handlers will see."""
            return self._cases.request_access(path[self._id], body["reason"], by=current())

        def get_accesses(args: JsonDict, **path: str) -> AccessLogPage:
            """List who has seen the record's content, newest first."""
            return self._cases.access_log(path[self._id], by=current(), **args)

        rule = self._case_rule
        paging = schemas.paging_schema(PAGE_SIZE)
        if self._type.masked_fields:
            schema = schemas.reveal_schema(self._type)
            self._add("POST", f"{rule}/reveal", post_reveal, schema, schemas.RevealedValue())
        self._add("POST", f"{rule}/request-access", post_access_request, _ACCESS_REQUEST)
        self._add("GET", f"{rule}/accesses", get_accesses, paging, _ACCESS_LOG_PAGE)

    def add_retention(self) -> None:
        def list_retention(args: JsonDict) -> RetentionPage:
            """List the records that you handle by retention stage."""
            return self._cases.retention_page(by=current(), **args)

        def get_retention(**path: str) -> RetentionStatus:
            """Get a record's retention period, legal hold and destruction."""
            return self._cases.retention_status(path[self._id], by=current())

        def post_retention(body: JsonDict, **path: str) -> RetentionStatus:
            """Propose, approve or cancel destruction, or place or release a legal hold."""
            return self._cases.decide_retention(path[self._id], body, by=current())

        rule = f"{self._case_rule}/retention"
        self._add("GET", "/retention", list_retention, schemas.RetentionArgs(), _RETENTION_PAGE)
        self._add("GET", rule, get_retention, response=_RETENTION)
        self._add("POST", rule, post_retention, _RETENTION_DECISION, _RETENTION)

    def _add_transition(self, segment: str) -> None:
        """Add one route for the transitions that share a path segment.

        The body's ``verdict``, such as "rejected", selects among several. The route requires the
        first one's role, and the repository then checks that of the selected one.
        """
        transitions = self._type.routes[segment]

        def post_transition(body: JsonDict | None = None, **path: str) -> CaseView:
            values = body or {}
            transition = transitions[0]
            if len(transitions) > 1:
                transition = by_verdict(transitions)[values.pop("verdict")]
            return self._cases.apply(path[self._id], transition.name, values, by=current())

        post_transition.__name__ = segment
        post_transition.__doc__ = " / ".join(transition.en for transition in transitions) + "."
        rule = f"{self._case_rule}/{segment}"
        schema = schemas.transition_schema(self._type, transitions)
        self._add("POST", rule, post_transition, schema, role=transitions[0].role)

    def _add(
        self,
        method: str,
        rule: str,
        view: View,
        arguments: Schema | None = None,
        response: Schema | None = None,
        *,
        role: str = "",
        status: int = 200,
    ) -> None:
        view = self._blueprint.response(status, response or self._response)(view)
        if arguments and arguments.fields:
            location = "query" if method == "GET" else "json"
            view = self._blueprint.arguments(arguments, location=location)(view)
        # A stored response would be in clear, and would be replayed after access has ended.
        view = allow(role or self._policy.read_role, secret=self._policy.conceals_cases)(view)
        self._blueprint.route(rule, methods=[method])(view)


def allow_uploads() -> None:
    if current_or_none():
        request.max_content_length = MAX_UPLOAD_BODY_BYTES
