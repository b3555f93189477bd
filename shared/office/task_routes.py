"""The API route that lists a service's tasks. ``task_pages`` gives the same tasks to Today."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from shared.office.tasks import URGENCIES, Task, TaskSource, sort_tasks
from shared.web import allow, current
from shared.web.schemas import Instant


class OfficeTaskAction(Schema):
    """A button: a link to a page or, with ``values``, a form of that page."""

    label = fields.String()
    href = fields.String()
    values = fields.Dict(keys=fields.String(), values=fields.String())
    question = fields.String(metadata={"description": "Asked before the form is sent."})


class OfficeTask(Schema):
    """Something that awaits the caller, worded in the caller's language."""

    kind = fields.String()
    subject_id = fields.String(metadata={"description": "The record's id, if there is one."})
    title = fields.String()
    detail = fields.String()
    href = fields.String(metadata={"description": "The subject's page, if the caller may open it."})
    symbol = fields.String(metadata={"description": "The name of a Bootstrap icon."})
    due = Instant(allow_none=True)
    urgency = fields.String(validate=validate.OneOf(URGENCIES))
    is_decision = fields.Boolean()
    actions = fields.List(fields.Nested(OfficeTaskAction()))
    more = fields.Integer(
        metadata={"description": "Above 0 in a kind's last item, which counts its unlisted tasks."}
    )
    is_capped = fields.Boolean(metadata={"description": "`more` is a lower bound."})


class OfficeTasks(Schema):
    """One service's tasks, most urgent first."""

    items = fields.List(fields.Nested(OfficeTask()))


def task_api(service: str, list_tasks: TaskSource) -> Blueprint:
    """Build the route ``/api/v1/today/<service>``."""
    prefix = f"/api/v1/today/{service}"
    routes = Blueprint("today", __name__, url_prefix=prefix, description="Tasks for Today")

    @routes.get("")
    @allow("organiser")
    @routes.response(200, OfficeTasks())
    def get_office_tasks() -> dict[str, list[Task]]:
        """List what awaits the caller in this service, most urgent first."""
        return {"items": sort_tasks(list_tasks(current()))}

    return routes
