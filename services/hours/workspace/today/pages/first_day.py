"""The hours service's contribution to the first-day checklist: which of its steps are done."""

from flask import Response

from services.hours.context import Context
from services.hours.workspace.today.store import list_done_steps
from shared.health import stored_secrets
from shared.pages import Pages
from shared.pages.gathering import contribute
from shared.web import allow


def pages(context: Context) -> Pages:
    routes = Pages("first_day", __name__, url_prefix="/hours/parts")

    @routes.get("/first-day")
    @allow("administrator")
    def contribute_done_steps() -> Response:
        steps = list_done_steps(context.store.database)
        if stored_secrets.load(context.store.database)["confirmed"]:
            steps.append("secrets")
        return contribute(steps)

    return routes
