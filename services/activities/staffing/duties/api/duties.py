"""API routes for duties, their people and leave."""

from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.staffing.duties import schemas
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Duty, Entry
from services.activities.staffing.duties.operations import duties, members
from shared.impacts.schemas import ConsentInput, take_consent
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match

PREFIX = "/api/v1/schedule/duties"


def duty_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("duties", __name__, url_prefix=PREFIX)

    def load(duty_id: str) -> Duty:
        return duties.get_duty(duty_id, current(), context)

    @routes.get("")
    @allow("organiser")
    @routes.response(200, schemas.DutyList())
    def list_duties() -> JsonDict:
        """List the standing duties of your organisations by title."""
        return {"items": context.store.duties.list_within(current().paths("organiser"))}

    @routes.post("")
    @allow("organiser")
    @routes.arguments(schemas.NewDuty())
    @routes.response(201, schemas.DutyResponse())
    def create_duty(body: JsonDict) -> Duty:
        """Create a standing duty. Its shifts appear ahead and close by themselves."""
        return duties.create_duty(body, current(), context=context)

    @routes.get("/<string:duty_id>")
    @allow("organiser")
    @routes.response(200, schemas.DutyResponse())
    def get_duty(duty_id: str) -> Tagged:
        """Get a duty's settings."""
        duty = load(duty_id)
        return duty, etag(duty)

    @routes.patch("/<string:duty_id>")
    @allow("organiser")
    @routes.arguments(schemas.DutyChanges())
    @routes.response(200, schemas.DutyResponse())
    @if_match(load)
    def update_duty(body: JsonDict, duty_id: str) -> Tagged:
        """Edit a duty from a day on. Each person affected gets one message.

        A day that has started stays as it is, and so does whatever was set for one day alone.
        """
        consent = take_consent(body)
        from_day = body.pop("from_day", None)
        duty = duties.change_duty(
            duty_id, body, current(), consent, from_day=from_day, context=context
        )
        return duty, etag(duty)

    @routes.post("/<string:duty_id>/end")
    @allow("organiser")
    @routes.arguments(ConsentInput(), location="query")
    @routes.response(200, schemas.DutyResponse())
    def end_duty(query: JsonDict, duty_id: str) -> Duty:
        """Make today a duty's last day, and cancel its later shifts."""
        return duties.end_duty(duty_id, current(), take_consent(query), context=context)

    return routes


def people_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("duty_people", __name__, url_prefix=f"{PREFIX}/<string:duty_id>")

    def list_members(duty_id: str) -> JsonDict:
        month = members.load_members(duty_id, current(), context)
        return {"items": [_serialise_member(month, key) for key in month.members]}

    def load(duty_id: str, volunteer_id: str) -> Entry:
        return members.require_member(
            members.load_members(duty_id, current(), context), volunteer_id
        )

    def read_member(duty_id: str, volunteer_id: str) -> Tagged:
        month = members.load_members(duty_id, current(), context)
        tag = etag(members.require_member(month, volunteer_id))
        return _serialise_member(month, volunteer_id), tag

    @routes.get("/people")
    @allow("organiser")
    @routes.response(200, schemas.DutyMemberList())
    def list_duty_people(duty_id: str) -> JsonDict:
        """List a duty's people with their availability and leave."""
        return list_members(duty_id)

    @routes.post("/people")
    @allow("organiser")
    @routes.arguments(schemas.DutyPeopleInput())
    @routes.response(200, schemas.DutyMemberList())
    def add_duty_people(body: JsonDict, duty_id: str) -> JsonDict:
        """Add people to a duty, so that they can be proposed for its shifts."""
        members.add_members(members.AddMembers(duty_id, current(), **body), context=context)
        return list_members(duty_id)

    @routes.get("/people/<string:volunteer_id>")
    @allow("organiser")
    @routes.response(200, schemas.DutyMember())
    def get_duty_person(duty_id: str, volunteer_id: str) -> Tagged:
        """Get one of a duty's people."""
        return read_member(duty_id, volunteer_id)

    @routes.patch("/people/<string:volunteer_id>")
    @allow("organiser")
    @routes.arguments(schemas.DutyMemberInput())
    @routes.response(200, schemas.DutyMember())
    @if_match(load)
    def update_duty_person(body: Entry, duty_id: str, volunteer_id: str) -> Tagged:
        """Set a person's weekdays and monthly limit in a duty."""
        members.change_member(duty_id, volunteer_id, body, current(), context=context)
        return read_member(duty_id, volunteer_id)

    @routes.delete("/people/<string:volunteer_id>")
    @allow("organiser")
    @routes.response(204)
    def remove_duty_person(duty_id: str, volunteer_id: str) -> None:
        """Remove a person from a duty. Her confirmed shifts stay."""
        members.remove_member(duty_id, volunteer_id, current(), context=context)

    return routes


def leave_blueprint(context: Context) -> Blueprint:
    routes = Blueprint("duty_leave", __name__, url_prefix=f"{PREFIX}/<string:duty_id>")

    @routes.post("/leave")
    @allow("organiser")
    @routes.arguments(schemas.DutyLeaveInput())
    @routes.response(201, schemas.DutyLeave())
    def record_duty_leave(body: JsonDict, duty_id: str) -> Entry:
        """Record leave, which drafts the removal of the person's shifts in that period."""
        period = (body["first_day"], body["last_day"] or body["first_day"])
        return members.record_leave(
            duty_id, body["volunteer_id"], period, current(), context=context
        )

    @routes.delete("/leave/<string:leave_id>")
    @allow("organiser")
    @routes.response(204)
    def cancel_duty_leave(duty_id: str, leave_id: str) -> None:
        """Call off leave, which drafts the person back into the shifts that it took."""
        members.cancel_leave(duty_id, leave_id, current(), context=context)

    return routes


def _serialise_member(month: Month, volunteer_id: str) -> JsonDict:
    leave = month.entries_of("leave", volunteer_id)
    return {
        **month.members[volunteer_id],
        "name": month.people[volunteer_id]["name"],
        "leave": leave,
    }
