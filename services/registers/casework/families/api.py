"""The API of families, pairings, visits, gifts and their safeguards."""

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.casework.families.cases.catalogue import CARE_TYPES
from services.registers.casework.families.cases.confirmation import (
    PendingVisit,
    confirm_visits,
    pending_visits,
)
from services.registers.casework.families.cases.duplicates import duplicate_pairs
from services.registers.casework.families.cases.families import (
    FAMILIES,
    PAIRINGS,
    families_to_visit,
)
from services.registers.casework.families.cases.team_members import list_members
from services.registers.casework.families.cases.visits import VISITS, start_visit
from services.registers.casework.families.schemas import (
    START,
    FamilyExportScope,
    VisitConfirmation,
)
from services.registers.casework.families.web import download_families
from services.registers.context import Context
from shared.cases import Access, CasePage, CaseRepository, CaseView, schemas
from shared.cases.refusals import ActionNotAllowed
from shared.cases.repository import PAGE_SIZE
from shared.cases.routes import CaseRoutes, routes
from shared.json_types import JsonDict
from shared.storage.paging import CursorPage
from shared.web import allow, current, sends
from shared.web.conditions import unmet_conditions_field
from shared.web.schemas import Instant


class VisitsConfirmed(Schema):
    confirmed = fields.Integer()


class UnconfirmedVisitQuery(Schema):
    month = fields.String(validate=validate.Regexp(r"[0-9]{4}-(0[1-9]|1[0-2])\Z"))
    cursor = fields.String()


class UnconfirmedVisit(Schema):
    visit_id = fields.String()
    number = fields.String()
    organisation_id = fields.String()
    volunteer_id = fields.String()
    volunteer_name = fields.String()
    day = fields.String()
    started_at = Instant()
    ended_at = Instant(allow_none=True, metadata={"description": "Null if it was never ended."})
    minutes = fields.Integer(allow_none=True)
    outcome = fields.String(allow_none=True)
    is_corrected = fields.Boolean()
    is_withheld = fields.Boolean(
        metadata={"description": "A merge made its confirmation the visitor's own."}
    )
    is_own = fields.Boolean()
    unmet_conditions = unmet_conditions_field()


def visit_routes(context: Context) -> Blueprint:
    blueprint = Blueprint("visits", __name__, url_prefix="/api/v1/visits", description="Visits")
    response = schemas.response_schema(VISITS)
    CaseRoutes(blueprint, VISITS, context, response=response).add_all()

    @blueprint.post("/start")
    @allow("volunteer", secret=True)
    @blueprint.arguments(START)
    @blueprint.response(201, response)
    def post_start(body: JsonDict) -> CaseView:
        """Start a timed visit under one of your pairings."""
        return start_visit(body["pairing_id"], by=current(), context=context)

    @blueprint.get("/pending")
    @allow("coordinator", secret=True)
    @blueprint.arguments(UnconfirmedVisitQuery, location="query")
    @blueprint.response(200, schemas.page_schema(UnconfirmedVisit()))
    def get_pending(args: JsonDict) -> CursorPage[PendingVisit]:
        """List the visits that await confirmation or were never ended."""
        return pending_visits(current(), context, **args)

    @blueprint.post("/confirmations")
    @allow("coordinator", secret=True)
    @blueprint.arguments(VisitConfirmation)
    @blueprint.response(200, VisitsConfirmed)
    def post_confirmations(body: JsonDict) -> JsonDict:
        """Confirm other people's visits with the times that you reviewed: all of them, or none."""
        return {"confirmed": confirm_visits(body["visits"], by=current(), context=context)}

    return blueprint


class FamilyDuplicate(Schema):
    """A record that a higher level added, and the one that it may repeat."""

    family_id = fields.String()
    number = fields.String()
    other_id = fields.String()
    other_number = fields.String()


class FamilyDuplicates(Schema):
    items = fields.List(fields.Nested(FamilyDuplicate))


EXPORT_REASON = schemas.input_schema("family_export", [schemas.REASON])


def blueprints(context: Context) -> list[Blueprint]:
    extended = (FAMILIES, VISITS, PAIRINGS)
    others = {path: kind for path, kind in CARE_TYPES.items() if kind not in extended}
    return [
        _families(context),
        visit_routes(context),
        _pairings(context),
        *(routes(kind, context, path) for path, kind in others.items()),
    ]


class PairingMember(Schema):
    volunteer_id = fields.String()
    number = fields.String()
    name = fields.String()
    status = fields.String(metadata={"description": "waiting, confirmed or declined."})


class PairingMembers(Schema):
    items = fields.List(fields.Nested(PairingMember))


def _pairings(context: Context) -> Blueprint:
    blueprint = routes(PAIRINGS, context, "pairings")

    @blueprint.get("/<string:key>/members")
    @allow("coordinator", secret=True)
    @blueprint.response(200, PairingMembers)
    def get_members(key: str) -> JsonDict:
        """List the members of a whole team that is paired with a family. Confirmed ones read it."""
        pairing = CaseRepository(PAIRINGS, context).get(key, by=current())
        if pairing.access is not Access.CONTENT:
            raise ActionNotAllowed
        return {"items": list_members([pairing], context).get(pairing["_id"], [])}

    return blueprint


def _families(context: Context) -> Blueprint:
    blueprint = Blueprint(
        "families", __name__, url_prefix="/api/v1/families", description="Families"
    )
    generated = CaseRoutes(blueprint, FAMILIES, context)
    generated.add_all()

    @blueprint.get("/due")
    @allow("coordinator", secret=True)
    @blueprint.arguments(schemas.paging_schema(PAGE_SIZE), location="query")
    @blueprint.response(200, generated.page_schema)
    def get_due(args: JsonDict) -> CasePage:
        """List your organisation's families, longest unvisited first."""
        return families_to_visit(current(), context, **args)

    @blueprint.post("/export")
    @allow("coordinator", secret=True)
    @blueprint.arguments(FamilyExportScope, location="query")
    @blueprint.arguments(EXPORT_REASON)
    @sends(blueprint, "application/zip")
    def post_export(args: JsonDict, body: JsonDict) -> Response:
        """Export your own families, gifts, pairings and visits unencrypted. Each read is logged."""
        return download_families(args["organisation_id"], body["reason"], context)

    @blueprint.get("/duplicates")
    @allow("coordinator", secret=True)
    @blueprint.response(200, FamilyDuplicates)
    def get_duplicates() -> JsonDict:
        """List the newest 50 possible duplicates among your organisation's families."""
        return {"items": duplicate_pairs(CaseRepository(FAMILIES, context), current(), context)}

    return blueprint
