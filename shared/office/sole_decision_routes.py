"""The API route that lists a service's decisions that were taken without a second person."""

from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from shared.sole_decisions.kinds import KINDS
from shared.sole_decisions.store import SoleDecision, SoleDecisions
from shared.storage.mongo import Db
from shared.storage.paging import CursorPage
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Instant


class SoleDecisionEntry(Schema):
    """A decision taken without a second person, because the office had none."""

    kind = fields.String(validate=validate.OneOf([*KINDS]))
    record_id = fields.String()
    organisation_id = fields.String()
    reason = fields.String()
    by = fields.String()
    name = fields.String(metadata={"description": "The decider's name."})
    at = Instant()


class SoleDecisionEntries(Schema):
    """A page of one service's sole decisions, newest first."""

    items = fields.List(fields.Nested(SoleDecisionEntry()))
    next_cursor = fields.String(allow_none=True)


def blueprint(service: str, database: Db) -> Blueprint:
    """Build the route ``/api/v1/sole-decisions/<service>``."""
    prefix = f"/api/v1/sole-decisions/{service}"
    routes = Blueprint("sole_decisions", __name__, url_prefix=prefix, description="Decided alone")

    @routes.get("")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, SoleDecisionEntries())
    def list_sole_decisions(args: dict[str, Any]) -> CursorPage[SoleDecision]:
        """List the decisions in your scope that were taken alone, with `alone_reason`."""
        return SoleDecisions(database).list_page(current().paths("coordinator"), **args)

    return routes
