"""The routes by which a service offers its tasks: to Today, and as JSON."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, post_load, validate

from shared.office.task_lists import present_tasks
from shared.office.tasks import URGENCIES, Action, Task, TaskSource, sort_tasks
from shared.pages import Pages, fragment
from shared.pages.gathering import contribute
from shared.pages.rendering import empty_fragment
from shared.web import allow, current
from shared.web.schemas import Instant


class OfficeTaskAction(Schema):
    """A button: a link to a page or, with ``values``, a form of that page."""

    label = fields.String()
    href = fields.String()
    values = fields.Dict(keys=fields.String(), values=fields.String())
    question = fields.String(metadata={"description": "Asked before the form is sent."})

    @post_load
    def _build(self, data: dict[str, Any], **_: Any) -> Action:
        return Action(**data)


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

    @post_load
    def _build(self, data: dict[str, Any], **_: Any) -> Task:
        return Task(**data)


class OfficeTasks(Schema):
    """One service's tasks, most urgent first."""

    items = fields.List(fields.Nested(OfficeTask()))


class _GatheredTask(OfficeTask):
    parts = fields.List(fields.Nested(OfficeTask()))


TASKS = _GatheredTask(many=True)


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


def task_pages(service: str, list_tasks: TaskSource) -> Pages:
    """Build the service's contribution to Today, and the same tasks as a fragment."""
    routes = Pages("tasks", __name__, url_prefix=f"/{service}/parts")

    @routes.get("/tasks")
    @allow("organiser")
    def contribute_tasks() -> Response:
        return contribute(TASKS.dump(list(list_tasks(current()))))

    @routes.get("/office")
    @allow("organiser")
    def show_tasks() -> Response:
        return task_fragment(list_tasks)

    return routes


def task_fragment(list_tasks: TaskSource) -> Response:
    """Render tasks as list items, for the addresses that earlier releases embedded."""
    rows = present_tasks(sort_tasks(list_tasks(current())), "/office")
    return fragment("today/task_items.html", rows=rows) if rows else empty_fragment()
