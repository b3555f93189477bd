"""API routes for the local settings of branches."""

import base64

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.volunteers.context import Context
from services.volunteers.workspace.branches.operations import change_branch
from services.volunteers.workspace.branches.schemas import BranchFields
from services.volunteers.workspace.branches.views import BranchView, describe_branches
from shared.json_types import JsonDict
from shared.pictures import NotAPhoto
from shared.replicas.branches import get_administered, list_administered
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match


class BranchChange(BranchFields):
    """The settings to change. Null inherits again, and an omitted field stays as it is."""

    logo = fields.String(allow_none=True, metadata={"description": "A picture in base64."})


class EffectiveSite(Schema):
    """The site as the branch's people see it."""

    name = fields.String()
    name_en = fields.String()
    colour = fields.String()
    welcome = fields.String()
    welcome_en = fields.String()
    contact = fields.String()
    hidden_areas = fields.List(fields.String())
    logo_version = fields.String(attribute="logo")


class BranchSettings(Schema):
    """The settings of an organisation directly under the top one."""

    organisation_id = fields.String(required=True)
    organisation_name = fields.String(required=True)
    own = fields.Nested(BranchFields(), required=True)
    effective = fields.Nested(EffectiveSite(), required=True)
    sms_codes_a_day = fields.Integer(required=True)
    has_own_share = fields.Boolean(
        required=True, metadata={"description": "False if others use the same SMS codes."}
    )
    revision = fields.Integer(required=True)


class BranchSettingsList(Schema):
    items = fields.List(fields.Nested(BranchSettings()), required=True)


def blueprint(context: Context) -> Blueprint:
    routes = Blueprint("branches", __name__, url_prefix="/api/v1/branches")
    database = context.store.database

    def load(branch_id: str) -> BranchView:
        return describe_branches([get_administered(database, branch_id, current())], context)[0]

    @routes.get("")
    @allow("administrator")
    @routes.response(200, BranchSettingsList())
    def list_branch_settings() -> JsonDict:
        """List the local settings of your organisations directly under the top one."""
        return {"items": describe_branches(list_administered(database, current()), context)}

    @routes.patch("/<string:organisation_id>")
    @allow("administrator")
    @routes.arguments(BranchChange())
    @routes.response(200, BranchSettings())
    @if_match(lambda branch_id: load(branch_id)["own"], key=lambda: "site")
    def change_branch_settings(body: JsonDict, organisation_id: str) -> Tagged:
        """Change local settings. Only the top administrator may change `sms_code_limit`."""
        if body.get("logo"):
            body["logo"] = _decode_picture(body["logo"])
        change_branch(organisation_id, body, actor=current(), context=context)
        view = load(organisation_id)
        return view, etag(view)

    return routes


def _decode_picture(text: str) -> bytes:
    try:
        return base64.b64decode(text, validate=True)
    except ValueError:
        raise NotAPhoto(field="logo") from None
