"""What becomes of a person's place in an activity, as the activities service tells it."""

from marshmallow import fields, validate

from shared.contracts.envelope import Contract, Instant, text, whole

# Who or what ended a sign-up: she was suspended, or has left, where it is one of these.
DOERS = ("volunteer", "organiser", "activity", "suspension", "leaving")


class SignUpFact(Contract):
    """One person's place in one role of one shift, and what happened to it.

    ``restored``: a cancellation or a decision was taken back, and it stands again as it was.
    """

    sign_up_id = text()
    activity_id = text()
    activity_title = text()
    organisation_id = text()
    organisation_path = text()
    address = text()
    shift_id = text()
    role = text(metadata={"description": "The role's name, as people read it."})
    volunteer_id = text()
    start = Instant(required=True)
    end = Instant(required=True)
    revision = whole()
    withdraw_until = Instant(
        metadata={"description": "Until when she may give the place back, where she has one."}
    )
    done_by = fields.String(
        validate=validate.OneOf(DOERS),
        metadata={"description": "Who did it, where it may have been another than she herself."},
    )
    done_by_name = fields.String(metadata={"description": "The organiser's name."})
    again = fields.Boolean(metadata={"description": "It has ended, and she may sign up again."})
    was = fields.String(metadata={"description": "The status it had before, where it has ended."})
    restored = fields.Boolean()
    lessons = fields.Integer(
        strict=True,
        metadata={"description": "Of a course: how many lessons it speaks of; this is the first."},
    )
    left_at = Instant(
        metadata={"description": "Where she had checked in: until when her presence counts."}
    )


class SignUpReceived(SignUpFact):
    """The organiser chooses: the application waits for her."""

    type = "activities.sign_up_received"


class SignUpAccepted(SignUpFact):
    type = "activities.sign_up_accepted"


class SignUpWaitlisted(SignUpFact):
    type = "activities.sign_up_waitlisted"
    position = whole()


class SignUpMovedUp(SignUpFact):
    """A place came free and the first of the waitlist has it."""

    type = "activities.sign_up_moved_up"
    lessons_held = fields.Integer(
        strict=True,
        metadata={"description": "The learner's places, if fewer than the course has lessons."},
    )
    lessons_total = fields.Integer(strict=True, metadata={"description": "Sent with lessons_held."})
    lessons_needed = fields.Integer(strict=True, metadata={"description": "To pass; likewise."})


class SignUpEligibilityChanged(SignUpFact):
    """The volunteer stopped meeting the activity's requirements, or meets them again (``unmet`` is
    empty). The sign-up keeps its ``status``. For several shifts alike it is sent for the first."""

    type = "activities.sign_up_eligibility_changed"
    status = text()
    unmet = fields.List(
        fields.String(),
        required=True,
        metadata={"description": "not_in_team, too_young, too_old, qualification_missing."},
    )
    missing_qualifications = fields.List(fields.String(), required=True)


class SignUpDeclined(SignUpFact):
    """The organiser declined an application, or took a place away again (``was``)."""

    type = "activities.sign_up_declined"
    reason = fields.String(required=True, allow_none=True)


class SignUpWithdrawn(SignUpFact):
    """The place was given back (Regulations, article 22): by the volunteer, by the organiser whom
    she told, or because she was suspended or has left (``done_by``)."""

    type = "activities.sign_up_withdrawn"
    reason = fields.String(allow_none=True)


class SignUpRescheduled(SignUpFact):
    """The activity changed under an accepted or waiting sign-up. ``overlaps``: another place of
    hers is at the same time now; she is asked which one she keeps."""

    type = "activities.sign_up_rescheduled"
    changes = fields.List(fields.String(), required=True)
    overlaps = fields.String(metadata={"description": "The other activity's title."})


class SignUpCancelled(SignUpFact):
    """The activity or the shift was cancelled."""

    type = "activities.sign_up_cancelled"
    reason = text()


class SignUpReminded(SignUpFact):
    """The shift comes near, and she can still say no."""

    type = "activities.sign_up_reminded"
    bring = fields.String(metadata={"description": "What to bring or wear, where that was said."})


class NoShowMarked(SignUpFact):
    type = "activities.no_show_marked"
