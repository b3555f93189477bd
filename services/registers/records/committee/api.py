"""API routes for terms, members, duties, rosters, contact villages and the list's import."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.registers.context import Context
from services.registers.core.replicas.views import resolve_organisation
from services.registers.records.committee.cases import contacts, rosters
from services.registers.records.committee.cases.handover import hand_over
from services.registers.records.committee.cases.importing import CommitteeImporter
from services.registers.records.committee.cases.records import DUTIES, MEMBERS, TERMS
from services.registers.records.committee.domain import MAX_CONTACTS
from services.registers.records.committee.schemas import (
    HANDOVER,
    CommitteeArgs,
    CommitteeRosterArgs,
    CommitteeYearArgs,
)
from shared.cases import CaseRepository, CaseView
from shared.cases.routes import routes
from shared.cases.schemas import response_schema
from shared.imports.replicated import import_routes
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Id, Input

_TERM, _MEMBER, _DUTY = (response_schema(kind) for kind in (TERMS, MEMBERS, DUTIES))


class CommitteeRoster(Schema):
    term = fields.Nested(_TERM, allow_none=True)
    items = fields.List(fields.Nested(_MEMBER))


class VillageContact(Schema):
    member_id = fields.String(allow_none=True, metadata={"description": "If you may open her."})
    name = fields.String()
    post = fields.String(allow_none=True)
    is_delegate = fields.Boolean()
    organisation = fields.String()


class VillageCoverage(Schema):
    village_id = fields.String()
    name = fields.String()
    town = fields.String()
    contacts = fields.List(fields.Nested(VillageContact))
    is_covered = fields.Boolean(metadata={"description": "By the organisation's own members."})


class VillageCoverages(Schema):
    items = fields.List(fields.Nested(VillageCoverage))


class CommitteeYear(Schema):
    member = fields.Nested(_MEMBER)
    year = fields.Integer()
    duties = fields.List(fields.Nested(_DUTY))
    counts = fields.Dict(fields.String(), fields.Integer())
    hours = fields.Float(allow_none=True, metadata={"description": "Null without a profile."})


class NewContactVolunteers(Input):
    volunteer_ids = fields.List(Id(), required=True, validate=validate.Length(1, MAX_CONTACTS))


class ContactVolunteer(Schema):
    volunteer_id = fields.String(attribute="_id")
    name = fields.String()
    number = fields.String()
    organisation_id = fields.String()


class ContactVolunteers(Schema):
    items = fields.List(fields.Nested(ContactVolunteer))
    absent = fields.Integer(metadata={"description": "Those who moved away, left or died."})


def blueprints(context: Context) -> list[Blueprint]:
    committee = Blueprint("committee", __name__, url_prefix="/api/v1/committee")
    terms = routes(TERMS, context, "committee-terms", answer=_TERM)
    members = routes(MEMBERS, context, "committee-members", answer=_MEMBER)

    @committee.get("")
    @allow("coordinator")
    @committee.arguments(CommitteeRosterArgs(), location="query")
    @committee.response(200, CommitteeRoster())
    def get_roster(args: JsonDict) -> JsonDict:
        """List an organisation's members and delegates who were in office on a day."""
        by = current()
        day = args["day"] or context.today.isoformat()
        organisation = resolve_organisation(args["organisation_id"], by, context=context)
        term = rosters.term_on(rosters.list_terms(organisation["_id"], by, context), day)
        items = rosters.list_members(term["_id"], by, context, day) if term else []
        return {"term": term, "items": items}

    @committee.get("/villages")
    @allow("coordinator")
    @committee.arguments(CommitteeArgs(), location="query")
    @committee.response(200, VillageCoverages())
    def get_coverage(args: JsonDict) -> JsonDict:
        """List an organisation's villages with the members who keep in touch with them."""
        organisation = resolve_organisation(args["organisation_id"], current(), context=context)
        return {"items": rosters.list_coverage(organisation, current(), context)}

    @terms.post("/<string:key>/handover")
    @allow("coordinator")
    @terms.arguments(HANDOVER)
    @terms.response(201, _TERM)
    def post_handover(body: JsonDict, key: str) -> CaseView:
        """End this term and return the next. To undo that, `reopen` this term."""
        return hand_over(key, body, by=current(), context=context)

    @members.get("/<string:key>/record")
    @allow("coordinator")
    @members.arguments(CommitteeYearArgs(), location="query")
    @members.response(200, CommitteeYear())
    def get_yearly_record(args: JsonDict, key: str) -> JsonDict:
        """Get a member's duties and credited hours in a year."""
        year = args["year"] or context.today.year
        return rosters.yearly_record(key, year, current(), context)._asdict()

    @members.get("/<string:key>/volunteers")
    @allow("coordinator")
    @members.response(200, ContactVolunteers())
    def get_volunteers(key: str) -> JsonDict:
        """List the volunteers with whom a member keeps in touch."""
        member = CaseRepository(MEMBERS, context).get(key, by=current())
        return contacts.list_contacts(member, context)._asdict()

    @members.post("/<string:key>/volunteers")
    @allow("coordinator")
    @members.arguments(NewContactVolunteers())
    @members.response(200, ContactVolunteers())
    def post_volunteers(body: JsonDict, key: str) -> JsonDict:
        """Add volunteers to a member's list, all or none."""
        return contacts.add_contacts(key, body["volunteer_ids"], current(), context)._asdict()

    @members.delete("/<string:key>/volunteers/<string:volunteer_id>")
    @allow("coordinator")
    @members.response(204)
    def delete_volunteer(key: str, volunteer_id: str) -> None:
        """Remove a volunteer from a member's list."""
        contacts.remove_contact(key, volunteer_id, current(), context)

    duties = routes(DUTIES, context, "committee-duties", answer=_DUTY)
    return [committee, terms, members, duties, import_routes(CommitteeImporter(context), context)]
