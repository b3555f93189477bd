"""API routes for branches' WeCom groups."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.notifications.branch_groups.views import describe_group
from services.notifications.branch_groups.web import save_group
from services.notifications.channels.domain.channels import Channel, group_of
from services.notifications.channels.operations.configure import (
    disable_channel,
    send_test,
)
from services.notifications.channels.schemas import GroupInput
from services.notifications.context import Context
from shared.json_types import JsonDict
from shared.replicas.branches import get_administered, list_administered
from shared.web import allow, current
from shared.web.problems import language
from shared.web.revisions import Tagged, etag, if_match


class BranchGroup(Schema):
    """The group of an organisation directly under the top one. While off, the site's is used."""

    organisation_id = fields.String(required=True)
    is_on = fields.Boolean(required=True)
    is_failing = fields.Boolean(required=True)
    language = fields.String(required=True, allow_none=True)
    revision = fields.Integer(required=True)


class BranchGroupList(Schema):
    items = fields.List(fields.Nested(BranchGroup()), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("groups", __name__, url_prefix="/api/v1/messages/groups")
    store = context.store

    def get_channel(branch_id: str) -> Channel:
        return group_of(get_administered(store.database, branch_id, current()).id)

    @routes.get("")
    @allow("administrator")
    @routes.response(200, BranchGroupList())
    def list_groups() -> JsonDict:
        """List the WeCom groups of your organisations directly under the top one."""
        branches = list_administered(store.database, current())
        return {"items": [describe_group(branch.id, context) for branch in branches]}

    @routes.put("/<string:organisation_id>")
    @allow("administrator", secret=True)
    @routes.arguments(GroupInput())
    @routes.response(200, BranchGroup())
    @if_match(lambda branch_id: store.sending.get_record(get_channel(branch_id)))
    def set_group(body: JsonDict, organisation_id: str) -> Tagged:
        """Announce the organisation's activities in its own WeCom group."""
        save_group(get_channel(organisation_id), body, context)
        view = describe_group(organisation_id, context)
        return view, etag(view)

    @routes.delete("/<string:organisation_id>")
    @allow("administrator")
    @routes.response(204)
    def remove_group(organisation_id: str) -> None:
        """Delete the group's key, and use the site's group again."""
        disable_channel(get_channel(organisation_id), by=current().volunteer_id, context=context)

    @routes.post("/<string:organisation_id>/test")
    @allow("administrator")
    @routes.response(204)
    def send_group_test(organisation_id: str) -> None:
        """Send the organisation's own group a test message."""
        send_test(get_channel(organisation_id), current().volunteer_id, language(), context=context)

    return routes
