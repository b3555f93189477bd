"""API routes to preview, perform and undo the ending of an activity."""

from dataclasses import asdict
from typing import Any

from flask_smorest import Blueprint
from marshmallow import Schema, ValidationError, fields, validate, validates

from services.activities.context import Context
from services.activities.core.closing.domain.attendance import Times
from services.activities.core.closing.operations.ending import (
    EndActivity,
    check_ending,
    end_activity,
    undo_ending,
)
from services.activities.core.closing.schemas import ResultsInput
from services.activities.core.closing.views import load_hours
from services.activities.core.programme.schemas import ActivityAnswer
from services.activities.core.programme.views import serialise_activity
from shared.imports.http import Routes
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import etag
from shared.web.schemas import Id, Input, Instant, Prose, Text, YesNo

_MAX_EDITS = 500


def _about(description: str) -> JsonDict:
    return {"description": description}


class PersonTimesInput(Input):
    """A change to a person's first arrival or last departure, or that she did not attend."""

    sign_up_id = Id(required=True)
    check_in_at = Instant(load_default=None)
    check_out_at = Instant(load_default=None)
    absent = YesNo(load_default=False)


class EndingPreviewInput(Input):
    shift_id = Id(load_default=None, metadata=_about("By default, the running or latest shifts."))
    at = Instant(
        load_default=None, metadata=_about("By default now, and never later than the planned end.")
    )
    from_start = YesNo(
        load_default=False,
        metadata=_about("Count everyone whom an organiser checked in from the shift's start."),
    )
    times = fields.List(
        fields.Nested(PersonTimesInput()),
        load_default=list,
        validate=validate.Length(max=_MAX_EDITS),
    )

    @validates("times")
    def _check_unique(self, times: list[JsonDict], **_: Any) -> None:
        ids = [row["sign_up_id"] for row in times if "sign_up_id" in row]  # also sees invalid rows
        if len({*ids}) < len(ids):
            raise ValidationError("Name each sign-up only once.")


class EndingInput(EndingPreviewInput):
    fingerprint = Text(
        load_default=None,
        max=64,
        metadata=_about("From the preview. If attendance has changed since, nothing is ended."),
    )
    results = fields.Nested(ResultsInput(), load_default=None)
    summary = Prose(load_default=None, max=5000, min=0)


class AdjustmentAnswer(Schema):
    """A rule that changes the minutes attended.

    `minutes` is the amount for `outside` (the shift), `overlap`, `rest`, `travel` and `day_limit`
    (held for approval), the step for `rounded`, and the minimum for `short`.
    """

    rule = fields.String(required=True)
    minutes = fields.Integer(required=True)


class EndingLineAnswer(Schema):
    sign_up_id = fields.String(required=True)
    volunteer_id = fields.String(required=True)
    name = fields.String(required=True)
    shift_id = fields.String(required=True)
    state = fields.String(required=True, metadata=_about("due, credited, no_hours or absent."))
    check_in_at = Instant(required=True, allow_none=True)
    check_out_at = Instant(required=True, allow_none=True)
    minutes = fields.Integer(required=True)
    held = fields.String(
        required=True,
        allow_none=True,
        metadata=_about("Why the minutes wait: unconfirmed, identity_required or own_witness."),
    )
    adjustments = fields.List(fields.Nested(AdjustmentAnswer()), required=True)


class EndingPreviewAnswer(Schema):
    """The result of ending now. `people` and `minutes` leave out held hours."""

    at = Instant(required=True)
    planned_end = Instant(required=True)
    shift_ids = fields.List(fields.String(), required=True)
    remaining_shift_ids = fields.List(fields.String(), required=True)
    closes = fields.Boolean(required=True)
    people = fields.Integer(required=True)
    minutes = fields.Integer(required=True)
    held_minutes = fields.Integer(required=True)
    absent = fields.Integer(required=True)
    has_rules = fields.Boolean(
        required=True, metadata=_about("False until the hour rules have reached this service.")
    )
    fingerprint = fields.String(required=True)
    items = fields.List(fields.Nested(EndingLineAnswer()), required=True)


def _to_request(activity_id: str, body: JsonDict) -> EndActivity:
    times = {row.pop("sign_up_id"): Times(**row) for row in body["times"]}
    return EndActivity(activity_id, current(), **{**body, "times": times})


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Routes("ending", __name__, url_prefix="/api/v1/activities")

    @routes.post("/<string:activity_id>/end/preview")
    @allow("volunteer")
    @routes.arguments(EndingPreviewInput())
    @routes.response(200, EndingPreviewAnswer())
    def preview(body: JsonDict, activity_id: str) -> JsonDict:
        """Preview the hours that ending an activity would credit. Nothing is saved."""
        checked = check_ending(_to_request(activity_id, body), context=context)
        scope = checked.scope
        hours = load_hours(checked.activity, checked.outcomes, scope.at, context)
        totals = ("people", "minutes", "held_minutes", "absent", "has_rules")
        return {
            "at": scope.at,
            "planned_end": scope.planned_end,
            "shift_ids": [shift["shift_id"] for shift in scope.shifts],
            "remaining_shift_ids": [shift["shift_id"] for shift in scope.remaining],
            "closes": scope.closes,
            **{name: getattr(hours, name) for name in totals},
            "fingerprint": checked.fingerprint,
            "items": [
                {**asdict(line), "adjustments": [item._asdict() for item in line.adjustments]}
                for line in hours.lines
            ],
        }

    @routes.post("/<string:activity_id>/end")
    @allow("volunteer")
    @routes.arguments(EndingInput())
    @routes.response(200, ActivityAnswer())
    def end(body: JsonDict, activity_id: str) -> Any:
        """End an activity at any time after its start.

        Checks everyone out and marks the others absent. Shifts that have not started stay as they
        are. If none remains and the caller is an organiser, the activity is also closed.
        """
        activity = end_activity(_to_request(activity_id, body), context=context)
        response = serialise_activity(activity, context.store)
        return response, 200, etag(response)

    @routes.post("/<string:activity_id>/end/undo")
    @allow("volunteer")
    @routes.response(200, ActivityAnswer())
    def undo(activity_id: str) -> Any:
        """Undo the last ending, within 24 hours. The hours that it credited are reversed."""
        activity = undo_ending(activity_id, current(), context=context)
        response = serialise_activity(activity, context.store)
        return response, 200, etag(response)

    return routes
