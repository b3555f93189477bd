"""API routes and schemas to list, scan for and resolve anomalies (findings)."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.hours.context import Context
from services.hours.oversight.anomalies.cases import FINDINGS, decide_finding
from services.hours.oversight.anomalies.domain.explanations import KINDS
from services.hours.oversight.anomalies.operations import request_scan
from services.hours.oversight.anomalies.schemas import FindingArgs
from services.hours.oversight.anomalies.store import FindingFilter
from services.hours.oversight.anomalies.views import (
    findings_in_scope,
    read_finding,
    serialise_finding,
)
from shared.cases.schemas import transition_schema
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Instant


class Concerned(Schema):
    """A person involved in an anomaly."""

    volunteer_id = fields.String()
    name = fields.String(allow_none=True)
    number = fields.String(allow_none=True)
    api_keys = fields.List(
        fields.String(),
        metadata={"description": "For a recorder: the API keys that acted for them."},
    )


class Explanation(Schema):
    """An anomaly's description in Chinese and English."""

    zh = fields.String()
    en = fields.String()


class Finding(Schema):
    """An anomaly flagged for review. Two kinds hold hours: own_approval and same_day_import."""

    finding_id = fields.String()
    kind = fields.String(validate=validate.OneOf(KINDS))
    explanation = fields.Nested(Explanation())
    organisation_id = fields.String(allow_none=True)
    people = fields.List(
        fields.Nested(Concerned()),
        metadata={"description": ("The volunteers credited with the hours.")},
    )
    recorders = fields.List(
        fields.Nested(Concerned()),
        metadata={"description": ("The people who recorded or approved the hours.")},
    )
    evidence = fields.List(
        fields.String(), metadata={"description": "Journal ids: the first 200 of ``size``."}
    )
    size = fields.Integer()
    found_at = Instant()
    status = fields.String(metadata={"description": "open, dismissed, frozen or declined"})
    again_after = fields.String(
        allow_none=True,
        metadata={
            "description": ("The resolved anomaly that this one reopens with more evidence.")
        },
    )
    settled_by = fields.String(
        allow_none=True, metadata={"description": ("The reviewer's volunteer number.")}
    )
    settled_at = Instant(allow_none=True)
    reason = fields.String(allow_none=True)
    frozen = fields.List(
        fields.String(),
        metadata={"description": ("The volunteers whose wallets were frozen as a result.")},
    )


class EvidenceLine(Schema):
    """An hour entry that an anomaly is based on."""

    journal_id = fields.String()
    activity_title = fields.String()
    check_in_at = Instant()


class FindingInFull(Finding):
    """An anomaly with its evidence."""

    journals = fields.List(fields.Nested(EvidenceLine()))


class Findings(Schema):
    """A page of anomalies."""

    items = fields.List(fields.Nested(Finding()))
    next_cursor = fields.String(allow_none=True)
    looked_at = Instant(allow_none=True, metadata={"description": "When the detectors last ran."})


class Asked(Schema):
    """The acknowledgement of a scan request."""

    asked_at = Instant()


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/findings."""
    routes = Blueprint("findings", __name__, url_prefix="/api/v1/findings")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(FindingArgs(), location="query")
    @routes.response(200, Findings())
    def get_findings(args: JsonDict) -> JsonDict:
        """List anomalies in your organisations, newest first, except those about you."""
        query = FindingFilter((), args["kind"], args["status"])
        organisation_id = args["organisation_id"]
        cursor = args["cursor"]
        limit = args["limit"]
        return findings_in_scope(
            organisation_id, query, cursor, limit, by=current(), store=context.store
        )

    @routes.get("/<string:finding_id>")
    @allow("coordinator")
    @routes.response(200, FindingInFull())
    def get_finding(finding_id: str) -> JsonDict:
        """Get an anomaly and the entries it is based on."""
        return read_finding(finding_id, by=current(), context=context)

    def resolve_finding(name: str, key: str, body: JsonDict) -> JsonDict:
        finding = decide_finding(key, name, body, by=current(), context=context)
        return serialise_finding(finding, store=context.store)

    @routes.post("/look")
    @allow("administrator")
    @routes.response(202, Asked())
    def post_scan_request() -> JsonDict:
        """Request an anomaly scan. It starts within a minute."""
        return {"asked_at": request_scan(context=context)}

    @routes.post("/<string:finding_id>/dismiss")
    @allow("coordinator")
    @routes.arguments(transition_schema(FINDINGS, [FINDINGS.transition("dismiss")]))
    @routes.response(200, Finding())
    def post_dismissal(body: JsonDict, finding_id: str) -> JsonDict:
        """Dismiss an anomaly. It is raised again only if the evidence doubles.

        For the kind ``own_approval``, this confirms the held hours and credits them, and needs a
        `reason`.
        """
        return resolve_finding("dismiss", finding_id, body)

    @routes.post("/<string:finding_id>/decline")
    @allow("coordinator")
    @routes.arguments(transition_schema(FINDINGS, [FINDINGS.transition("decline")]))
    @routes.response(200, Finding())
    def post_rejection(body: JsonDict, finding_id: str) -> JsonDict:
        """Reject the hours that an anomaly of the kind ``own_approval`` holds back.

        For the kind ``same_day_import``, this says that the imported hours repeat the listed
        service, so that the two count once. Dismissing it lets both count. Either answer replaces
        the other.
        """
        return resolve_finding("decline", finding_id, body)

    @routes.post("/<string:finding_id>/freeze")
    @allow("coordinator")
    @routes.arguments(transition_schema(FINDINGS, [FINDINGS.transition("freeze")]))
    @routes.response(200, Finding())
    def post_freeze(body: JsonDict, finding_id: str) -> JsonDict:
        """Freeze the wallets involved in an anomaly.

        You cannot freeze your own wallet. Only another coordinator can unfreeze them.
        """
        return resolve_finding("freeze", finding_id, body)

    return routes
