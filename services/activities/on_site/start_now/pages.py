"""The short form that starts an activity at once (开始活动)."""

from datetime import UTC, datetime, timedelta
from typing import Any

from flask import redirect
from marshmallow import ValidationError

from services.activities.context import Context
from services.activities.core.programme.domain.general_kind import name_general_kind, suggest_kind
from services.activities.core.publishing.pages.options import (
    find_own_organisation,
    organisation_options,
)
from services.activities.core.publishing.pages.related_work import related_work
from services.activities.core.publishing.pages.will_count import FormKind, describe_count
from services.activities.on_site.start_now.operations import MAX_HOURS_AGO
from services.activities.on_site.start_now.schemas import StartNowInput
from services.activities.on_site.start_now.web import start_from_input
from shared.contracts.activity_fields import FIELDS_BY_NAME
from shared.json_types import JsonDict
from shared.office.back_entry_links import RECORD_URL
from shared.pages import Form, Pages, done, show, t, zone
from shared.parsing.times_of_day import parse_time_of_day
from shared.web import allow, current

_USUAL_LENGTH = timedelta(hours=4)
_USUAL_PLACES = 50


def pages(context: Context) -> Pages:
    routes = Pages("start_now", __name__)

    @routes.route("/organise/now", methods=["GET", "POST"])
    @allow("organiser")
    def start_now() -> Any:
        caller = current()
        store = context.store
        organisations = organisation_options(caller, store)
        kinds = store.organiser_queries.kinds(caller.paths("organiser"))
        form = Form(_default_values(find_own_organisation(caller, organisations), context))
        if form.sent and _is_over_or_long_begun(form, context):
            # Status 307 makes the browser post the same input to "Log a past activity".
            return redirect(f"{RECORD_URL}?from=now", 307)
        if form.sent and form.attempt(
            lambda: start_from_input(_read_form(form, kinds, context), context)
        ):
            url = f"/onsite/{form.result['shifts'][0]['shift_id']}"
            if form.value("people").strip():  # the browser posts the list again, to its preview
                return redirect(f"{url}/enter?preview", 307)
            return done(url, "活动已开始。", "The activity has started.")
        return show(
            "start_now/form.html",
            title=t("开始活动", "Start now"),
            status=form.status,
            form=form,
            max_hours_ago=MAX_HOURS_AGO,
            field_definitions=FIELDS_BY_NAME,
            organisations=organisations,
            kinds=kinds,
            work=related_work(form, context, is_new=True),
            figures=describe_count(FormKind.START_NOW, form.value),
            back=("/organise", t("活动", "Activities")),
        )

    return routes


def _is_over_or_long_begun(form: Form, context: Context) -> bool:
    """Return whether the typed times are too early for Start now, and so need a back-entry."""
    now = context.clock().astimezone(zone()).replace(second=0, microsecond=0)
    start = parse_time_of_day(form.value("start"))
    if start is None or start > now.time():
        return False
    is_long_begun = now - datetime.combine(now.date(), start, zone()) > timedelta(
        hours=MAX_HOURS_AGO
    )
    end = form.value("end")
    # ``end`` is text such as "2026-05-03T11:30", which sorts in time order.
    return is_long_begun or f"{now:%Y-%m-%d}T{start:%H:%M}" < end <= f"{now:%Y-%m-%dT%H:%M}"


def _read_form(form: Form, kinds: list[str], context: Context) -> JsonDict:
    """Load the form, whose start is a time of today. Raises ValidationError."""
    body = form.load(StartNowInput(exclude=("start",)))
    if body["kind"] == name_general_kind(t):  # the office keeps its own spelling of it
        body["kind"] = suggest_kind(kinds, t)
    if text := form.value("start").strip():
        if (typed := parse_time_of_day(text)) is None:
            message = t("请填写时间，例如 9:30。", "Enter a time, like 9:30.")
            raise ValidationError({"start": [message]})
        today = context.clock().astimezone(zone()).date()
        body["start"] = datetime.combine(today, typed, zone()).astimezone(UTC)
    return body


def _default_values(organisation_id: str, context: Context) -> JsonDict:
    end = (context.clock() + _USUAL_LENGTH).astimezone(zone())
    return {
        "organisation_id": organisation_id,
        "kind": name_general_kind(t),
        "end": f"{end:%Y-%m-%dT%H:00}",
        "places": _USUAL_PLACES,
    }
