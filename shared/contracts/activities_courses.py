"""Events about course results and qualifications, published by the activities service."""

from marshmallow import fields

from shared.contracts.envelope import Contract, integer, text


class CoursePassed(Contract):
    """A learner attended enough lessons to pass a course, or an earlier pass changed.

    The highest ``revision`` is current. ``void`` means that an attendance correction cancelled the
    pass. Dates are local.
    """

    type = "activities.course_passed"
    pass_id = text(metadata={"description": "Unique per learner and course."})
    volunteer_id = text()
    activity_id = text()
    activity_title = text()
    organisation_id = text()
    organisation_path = text()
    unit = text(metadata={"description": "The organisation that ran the course."})
    date = text(metadata={"description": "Date of the last lesson, YYYY-MM-DD."})
    lessons = integer()
    attended = integer(metadata={"description": "Number of lessons attended."})
    minutes = integer(metadata={"description": "Minutes of training attended."})
    qualification = fields.String(required=True, allow_none=True)
    until = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "Last day of validity; null if it never expires."},
    )
    void = fields.Boolean(required=True)
    revoked = fields.Boolean(metadata={"description": "The office has revoked the training."})
    revision = integer()


class QualificationDue(Contract):
    """A qualification awarded by a course expires within 30 days.

    Published by a scheduled job. Dates are local. ``next_course`` and ``next_date`` are null if no
    further course is scheduled.
    """

    type = "activities.qualification_due"
    volunteer_id = text()
    qualification = text()
    until = text()
    next_course = fields.String(required=True, allow_none=True)
    next_date = fields.String(required=True, allow_none=True)
