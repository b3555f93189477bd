"""API routes to list, scan for and resolve anomalies (findings).

A finding is a stored anomaly: a suspicious pattern of hours that a coordinator must review.
"""

from flask_smorest import Blueprint

from services.hours.cases.findings import FINDINGS
from services.hours.context import Context
from services.hours.http import findings_schemas as schemas
from services.hours.operations.findings.request_scan import request_scan
from services.hours.store.findings.rows import FindingFilter
from services.hours.views.findings.findings import (
    findings_in_scope,
    read_finding,
    serialise_finding,
)
from shared.cases import (
    CaseRepository,
)
from shared.cases.schemas import transition_schema
from shared.json_types import JsonDict
from shared.web import allow, current


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/findings."""
    routes = Blueprint("findings", __name__, url_prefix="/api/v1/findings")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(schemas.FindingArgs(), location="query")
    @routes.response(200, schemas.Findings())
    def get_findings(args: JsonDict) -> JsonDict:
        """List anomalies in your organisations, newest first."""
        query = FindingFilter((), args["kind"], args["status"])
        organisation_id, cursor, limit = args["organisation_id"], args["cursor"], args["limit"]
        return findings_in_scope(
            organisation_id, query, cursor, limit, by=current(), store=context.store
        )

    @routes.get("/<string:finding_id>")
    @allow("coordinator")
    @routes.response(200, schemas.FindingInFull())
    def get_finding(finding_id: str) -> JsonDict:
        """Get an anomaly and the entries it is based on."""
        return read_finding(finding_id, by=current(), context=context)

    def resolve_finding(name: str, key: str, body: JsonDict) -> JsonDict:
        finding = CaseRepository(FINDINGS, context).apply(key, name, body, by=current())
        return serialise_finding(finding, store=context.store)

    @routes.post("/look")
    @allow("administrator")
    @routes.response(202, schemas.Asked())
    def post_scan_request() -> JsonDict:
        """Request an anomaly scan. It starts within a minute."""
        return {"asked_at": request_scan(context=context)}

    @routes.post("/<string:finding_id>/dismiss")
    @allow("coordinator")
    @routes.arguments(transition_schema(FINDINGS, [FINDINGS.transition("dismiss")]))
    @routes.response(200, schemas.Finding())
    def post_dismissal(body: JsonDict, finding_id: str) -> JsonDict:
        """Dismiss an anomaly. It is raised again only if the evidence doubles."""
        return resolve_finding("dismiss", finding_id, body)

    @routes.post("/<string:finding_id>/freeze")
    @allow("coordinator")
    @routes.arguments(transition_schema(FINDINGS, [FINDINGS.transition("freeze")]))
    @routes.response(200, schemas.Finding())
    def post_freeze(body: JsonDict, finding_id: str) -> JsonDict:
        """Freeze the wallets involved in an anomaly.

        You cannot freeze your own wallet. Only another coordinator can unfreeze them.
        """
        return resolve_finding("freeze", finding_id, body)

    return routes
