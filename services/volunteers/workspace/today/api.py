"""API routes for the first-day checklist."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.volunteers.context import Context
from services.volunteers.workspace.today.operations import change_checklist, read_checklist
from shared.json_types import JsonDict
from shared.office.checklist import STEPS, Checklist
from shared.web import allow, current
from shared.web.schemas import Input, YesNo


class ChecklistChange(Input):
    """Whether Today shows the checklist, and the steps to skip or to restore."""

    is_open = YesNo()
    skip = fields.List(fields.String(validate=validate.OneOf([*STEPS])))
    restore = fields.List(fields.String(validate=validate.OneOf([*STEPS])))


class ChecklistState(Schema):
    """The checklist. ``done`` leaves out signatories, activity and secrets, held elsewhere."""

    is_open = fields.Boolean()
    skipped = fields.List(fields.String())
    done = fields.List(fields.String())


def blueprint(context: Context) -> Blueprint:
    """Build the route /api/v1/checklist."""
    routes = Blueprint("checklist", __name__, url_prefix="/api/v1/checklist")

    @routes.get("")
    @allow("administrator")
    @routes.response(200, ChecklistState())
    def get_checklist() -> Checklist:
        """Get the first-day checklist, as an administrator of the top organisation."""
        return read_checklist(current(), context=context)

    @routes.post("")
    @allow("administrator")
    @routes.arguments(ChecklistChange())
    @routes.response(200, ChecklistState())
    def post_checklist_change(body: JsonDict) -> Checklist:
        """Skip or restore steps, or hide or show the checklist."""
        change_checklist(current(), context=context, **body)
        return read_checklist(current(), context=context)

    return routes
