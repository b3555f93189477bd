"""What courses come to, as the activities service tells it."""

from marshmallow import fields

from shared.contracts.envelope import Contract, text, whole


class CoursePassed(Contract):
    """A learner has passed a course; the highest ``revision`` is the truth. Days are local.

    ``void``: a corrected attendance has taken it back.
    """

    type = "activities.course_passed"
    pass_id = text(metadata={"description": "Of this person and course."})
    volunteer_id = text()
    activity_id = text()
    activity_title = text()
    organisation_id = text()
    organisation_path = text()
    unit = text(metadata={"description": "Who held it."})
    date = text(metadata={"description": "Of the last lesson: 2026-11-21."})
    lessons = whole()
    attended = whole(metadata={"description": "So many of the lessons."})
    minutes = whole(metadata={"description": "In which she learned."})
    qualification = fields.String(required=True, allow_none=True)
    until = fields.String(
        required=True,
        allow_none=True,
        metadata={"description": "The last day it holds; null: it does not end."},
    )
    void = fields.Boolean(required=True)
    revoked = fields.Boolean(metadata={"description": "The office has revoked the training."})
    revision = whole()


class QualificationDue(Contract):
    """What a course gave her ends in 30 days. Days are local; null: no next course is known."""

    type = "activities.qualification_due"
    volunteer_id = text()
    qualification = text()
    until = text()
    next_course = fields.String(required=True, allow_none=True)
    next_date = fields.String(required=True, allow_none=True)
