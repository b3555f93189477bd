"""Read the fields of an activity that has taken place."""

from datetime import UTC, date, datetime

from flask import request
from marshmallow import ValidationError, fields

from services.activities.context import Context
from services.activities.core.closing.pages.results_form import parse_results
from services.activities.core.programme.domain.general_kind import name_general_kind, suggest_kind
from services.activities.core.programme.domain.records import Activity
from services.activities.core.publishing.pages.options import (
    find_own_organisation,
    organisation_options,
)
from services.activities.past.past_activities.operations import LogPastActivity
from services.activities.past.past_activities.schemas import HeldInput
from services.activities.past.past_activities.web import to_message
from shared.contracts.activity_fields import CLASS
from shared.ids import command_id
from shared.json_types import JsonDict
from shared.pages import Form, t, zone
from shared.parsing.times_of_day import parse_time_of_day
from shared.web import current
from shared.web.schemas import Input

_CARRIED_FIELDS = ("title", "kind", "nature", "address", "people", "organisation_id", "start")


class _Days(Input):
    day = fields.Date(required=True)
    last_day = fields.Date(load_default=None)


def default_values(context: Context) -> JsonDict:
    """Suggest today, the general category and the caller's own organisation."""
    by = current()
    return {
        "organisation_id": find_own_organisation(by, organisation_options(by, context.store)),
        "kind": name_general_kind(t),
        "day": context.today.isoformat(),
        "proposed.day": context.today.isoformat(),  # so that a 接龙's date may replace it
        "nature": CLASS if request.args.get("training") else "",
    }


def values_from_start_now(context: Context) -> JsonDict:
    """Return the values posted by the "Start now" form, with its end only if that has passed."""
    values = default_values(context) | {"proposed.day": ""}
    values |= {name: request.form.get(name, "") for name in _CARRIED_FIELDS}
    values["belongs_to"] = request.form.getlist("belongs_to")
    end = request.form.get("end", "")
    if end <= f"{context.clock().astimezone(zone()):%Y-%m-%dT%H:%M}":
        last_day, _, values["end"] = end.partition("T")
        values["last_day"] = "" if last_day == values["day"] else last_day
    return values


def read_activity(form: Form, context: Context) -> LogPastActivity:
    """Return the request to log the activity. Raises ValidationError, naming every faulty field."""
    errors: JsonDict = {}
    # The form's trainees are written names, which are read with the other people.
    values: JsonDict = {"closed": True, "trainee_ids": None}
    readers = (
        lambda: form.load(HeldInput(exclude=["results", "closed", "start", "end", "trainee_ids"])),
        lambda: {"results": parse_results(form)},
        lambda: _read_times(form),
    )
    for read in readers:
        try:
            values |= read()
        except ValidationError as error:
            errors |= error.messages_dict
    if errors:
        raise ValidationError(errors)
    if values["kind"] == name_general_kind(t):  # the office keeps its own spelling of it
        kinds = context.store.organiser_queries.kinds(current().paths("organiser"))
        values["kind"] = suggest_kind(kinds, t)
    photos = [upload.read() for upload in request.files.getlist("photo") if upload]
    return to_message(values, photos)


def _read_times(form: Form) -> JsonDict:
    days = form.load(_Days())
    typed = {name: parse_time_of_day(form.value(name)) for name in ("start", "end")}
    if not (typed["start"] and typed["end"]):
        message = t("请填写时间，例如 9:30。", "Enter a time, like 9:30.")
        raise ValidationError({name: [message] for name, time in typed.items() if time is None})
    last_day: date = days["last_day"] or days["day"]
    if not all(2000 <= day.year <= 2200 for day in (days["day"], last_day)):
        raise ValidationError({"day": [t("请核对年份。", "Check the year.")]})
    start = datetime.combine(days["day"], typed["start"], zone())
    end = datetime.combine(last_day, typed["end"], zone())
    if end <= start:
        message = t("结束时间须晚于开始时间。", "The end must be after the start.")
        advice = t(
            "跨天的活动，请填写最后一天。", "If it ended on a later day, enter the last day."
        )
        raise ValidationError({"end": [message], "last_day": [advice]})
    return {"start": start.astimezone(UTC), "end": end.astimezone(UTC)}


def list_twins(message: LogPastActivity, context: Context) -> list[Activity]:
    """Return the organisation's other activities with this title at this time."""
    similar = context.store.voiding.duplicates_of(
        message.fields["organisation_id"], message.fields["title"], message.start, message.end
    )
    # On a retry, the activity that the first attempt saved is no duplicate.
    return [activity for activity in similar if activity["_id"] != command_id()]
