"""The page for logging a past activity that was never published (补录活动)."""

from datetime import timedelta
from typing import Any

from flask import Response, request

from services.activities.closing.pages.results_form import parse_results
from services.activities.context import Context
from services.activities.past_activities.api import HeldInput, log_from_input
from services.activities.programme.views import list_recent
from services.activities.publishing.pages import form as form_pages
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.ids import command_id
from shared.pages import Form, Pages, done, show, t, zone
from shared.web import allow, current

_PATH = "/organise/held"


def pages(context: Context) -> Pages:
    routes = Pages("held", __name__)

    @routes.route(_PATH, methods=["GET", "POST"])
    @allow("organiser")
    def log_activity() -> Any:
        form = Form(_default_values(context))
        if form.sent and form.attempt(lambda: _save_activity(form, context)):
            return form.result
        return _render_page(form, context)

    return routes


def _save_activity(form: Form, context: Context) -> Any:
    """Save and return the redirect; or flag the form and return the activity that it duplicates."""
    values = form.load(HeldInput(exclude=["results", "closed"]))
    results, others = parse_results(form), []
    if not form.ticked("separate"):
        similar = context.store.voiding.duplicates_of(
            values["organisation_id"], values["title"], values["start"], values["end"]
        )
        others = [activity for activity in similar if activity["_id"] != command_id()]
    duplicate = next((other for other in others if other.get("results") in (None, results)), None)
    if duplicate:
        current().must_reach("organiser", duplicate["organisation_path"])
        form.wrong(
            "separate",
            t(
                "本单位同一时间已有同名活动，可能已有人记录过。如确是另一场，请勾选后再保存。",
                "This organisation already has an activity with this title at this time. "
                "If yours is a separate one, tick the box and save again.",
            ),
        )
        return duplicate
    closed = request.form.get("do") != "photos"
    activity = log_from_input({**values, "results": results, "closed": closed}, context)
    zh, en = "已补录，并计入台账和总结。", "Activity logged and included in registers and reports."
    if others:
        zh += "注意：同一时间还有一场同名活动，数字不同。如是同一场，请作废其中一条。"
        en += (
            " Another activity has the same title and time but different results. If it is "
            "a duplicate, void one of them."
        )
    return done(f"/organise/{activity['_id']}/{'archive' if closed else 'summary#photos'}", zh, en)


def _default_values(context: Context) -> dict[str, Any]:
    """Return the form defaults: the caller's only or last used organisation, and the last two full
    hours.
    """
    organisations = form_pages.organisation_options(current(), context.store)
    last = next(iter(list_recent(current(), store=context.store)), {"organisation_id": ""})
    end = context.clock().astimezone(zone()).replace(minute=0)
    return {
        "organisation_id": organisations[0][0]
        if len(organisations) == 1
        else last["organisation_id"],
        "start": f"{end - timedelta(hours=2):%Y-%m-%dT%H:%M}",
        "end": f"{end:%Y-%m-%dT%H:%M}",
    }


def _render_page(form: Form, context: Context) -> Response:
    caller, store = current(), context.store
    return show(
        "past_activities/form.html",
        title=t("补录活动", "Log a past activity"),
        status=form.status,
        form=form,
        field_definitions=FIELDS_BY_NAME,
        organisations=form_pages.organisation_options(caller, store),
        cases=form_pages.plan_and_project_options(caller, form.list("belongs_to"), store),
        venues=[
            (venue["_id"], venue["title"]) for venue in form_pages.list_venues(caller, "", store)
        ],
        kinds=store.organiser_queries.kinds(caller.paths("organiser")),
        back=("/organise", t("活动", "Activities")),
    )
