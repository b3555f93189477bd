"""API routes for finding, merging and separating duplicate volunteer records."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.domain.duplicates import REASONS
from services.volunteers.http.responses import DuplicateAnswer, VolunteerAnswer
from services.volunteers.operations.people.merge_volunteers import (
    dismiss_duplicate,
    merge_volunteers,
    undo_merge,
)
from services.volunteers.operations.people.view_volunteer import log_list_access
from services.volunteers.views.duplicates import DuplicatePair, list_duplicates, listed_ids
from services.volunteers.views.people import Profile, serialise_profile
from shared.json_types import JsonDict
from shared.paging import CountedPage
from shared.web import allow, current
from shared.web.schemas import CursorArgs, Id, Input, Prose, YesNo


class UnmergeInput(Input):
    reason = Prose(required=True, max=500)


class MergeInput(UnmergeInput):
    into = Id(required=True, metadata={"description": "The volunteer whose profile is kept."})
    documents_checked = YesNo(
        load_default=False,
        metadata={"description": "Must be true if both profiles have an ID document."},
    )


class NotDuplicateInput(Input):
    other_id = Id(required=True)


class DuplicatePairAnswer(Schema):
    duplicate = fields.Nested(DuplicateAnswer())
    survivor = fields.Nested(DuplicateAnswer())
    reasons = fields.List(fields.String(validate=validate.OneOf(REASONS)))


class DuplicatesAnswer(Schema):
    items = fields.List(fields.Nested(DuplicatePairAnswer()))
    next_cursor = fields.String(allow_none=True)
    total = fields.Integer()


def blueprint(context: Context) -> Blueprint:
    """Build the blueprint for /volunteers/duplicates and the merge actions."""
    routes = Blueprint("merges", __name__, url_prefix="/api/v1/volunteers")

    @routes.get("/duplicates")
    @allow("coordinator")
    @routes.arguments(CursorArgs(), location="query")
    @routes.response(200, DuplicatesAnswer())
    def get_duplicates(args: JsonDict) -> CountedPage[DuplicatePair]:
        """List likely duplicate profiles in your scope. Access is logged."""
        paths = current().paths("coordinator")
        page = list_duplicates(paths, args["cursor"], args["limit"], context.store)
        log_list_access(listed_ids(page), actor=current(), context=context)
        return page

    @routes.post("/<string:volunteer_id>/merge")
    @allow("coordinator")
    @routes.arguments(MergeInput())
    @routes.response(200, VolunteerAnswer())
    def merge(body: JsonDict, volunteer_id: str) -> Profile:
        """Merge this profile into another. Hours and sign-ups follow in the background."""
        person = merge_volunteers(volunteer_id, **body, actor=current(), context=context)
        return serialise_profile(person, context.settings, context.clock())

    @routes.post("/<string:volunteer_id>/unmerge")
    @allow("coordinator")
    @routes.arguments(UnmergeInput())
    @routes.response(200, VolunteerAnswer())
    def unmerge(body: JsonDict, volunteer_id: str) -> Profile:
        """Undo the merge of this profile into another."""
        person = undo_merge(volunteer_id, **body, actor=current(), context=context)
        return serialise_profile(person, context.settings, context.clock())

    @routes.post("/<string:volunteer_id>/not-duplicate")
    @allow("coordinator")
    @routes.arguments(NotDuplicateInput())
    @routes.response(204)
    def not_duplicate(body: JsonDict, volunteer_id: str) -> None:
        """Record that two profiles are different people, so that they are no longer suggested."""
        dismiss_duplicate(volunteer_id, **body, actor=current(), context=context)

    return routes
