"""API routes for course attendance (出勤簿) and for leaving a course."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.activities.context import Context
from services.activities.core.courses.operations.lessons import (
    excuse_absence,
    record_learner_present,
)
from services.activities.core.courses.views import attendance_sheet
from services.activities.core.programme.views import get_managed_activity
from services.activities.core.sign_ups import views as sign_ups_views
from services.activities.core.sign_ups.operations.withdrawal import leave_course
from services.activities.core.sign_ups.schemas import SignUpsAnswer
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.schemas import Instant

ATTENDANCE_STATUSES = ("present", "late", "early", "excused", "absent")


class LessonAnswer(Schema):
    shift_id = fields.String(required=True)
    start = Instant(required=True)
    end = Instant(required=True)


class CellAnswer(Schema):
    """One learner at one lesson. ``standing`` is the attendance status, such as "late"."""

    sign_up_id = fields.String(required=True)
    standing = fields.String(
        required=True,
        validate=validate.OneOf(("", *ATTENDANCE_STATUSES)),
        metadata={"description": "Empty if not yet known."},
    )


class LearnerAnswer(Schema):
    """A learner's row in the attendance sheet, with one cell per lesson."""

    volunteer_id = fields.String(required=True)
    number = fields.String(required=True)
    name = fields.String(required=True)
    cells = fields.List(
        fields.Nested(CellAnswer(), allow_none=True),
        required=True,
        metadata={"description": "One per lesson; null before the learner joined."},
    )
    attended = fields.Integer(required=True, metadata={"description": "Lessons attended."})
    passed = fields.Boolean(required=True)


class SheetAnswer(Schema):
    """A course's attendance sheet: lessons as columns and learners as rows."""

    lessons = fields.List(fields.Nested(LessonAnswer()), required=True)
    learners = fields.List(fields.Nested(LearnerAnswer()), required=True)


def blueprint(context: Context) -> Blueprint:
    """Build the routes. They require only sign-in, as a person in charge may have no role."""
    routes = Blueprint("lessons", __name__, url_prefix="/api/v1")

    @routes.get("/activities/<string:activity_id>/lessons")
    @allow("volunteer")
    @routes.response(200, SheetAnswer())
    def get_attendance_sheet(activity_id: str) -> JsonDict:
        """Get a course's attendance sheet, as its organiser."""
        activity = get_managed_activity(activity_id, current(), store=context.store)
        return attendance_sheet(activity, context=context, now=context.clock())

    @routes.post("/sign-ups/<string:sign_up_id>/excuse")
    @allow("volunteer")
    @routes.response(204)
    def excuse_learner(sign_up_id: str) -> None:
        """Excuse a learner's absence from a lesson."""
        excuse_absence(sign_up_id, current(), context=context)

    @routes.post("/sign-ups/<string:sign_up_id>/was-there")
    @allow("volunteer")
    @routes.response(204)
    def mark_present(sign_up_id: str) -> None:
        """Mark a learner who did not check in as present throughout."""
        record_learner_present(sign_up_id, current(), context=context)

    @routes.post("/activities/<string:activity_id>/sign-ups/withdraw")
    @allow("volunteer", provisional=True)
    @routes.response(200, SignUpsAnswer())
    def withdraw_from_course(activity_id: str) -> JsonDict:
        """Leave a course.

        Cancels your sign-ups for all lessons whose cancellation deadline has not passed.
        """
        rows = leave_course(activity_id, current().volunteer_id, context=context)
        now = context.clock()
        items = [sign_ups_views.serialise_sign_up(row, context=context, now=now) for row in rows]
        return {"items": items, "next_cursor": None}

    return routes
