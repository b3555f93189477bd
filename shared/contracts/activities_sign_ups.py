"""Events about sign-ups, published by the activities service."""

from marshmallow import Schema, fields, validate

from shared.contracts.envelope import Contract, Instant, integer, merge_origin, previous_path, text

# Who or what changed a sign-up. ``suspension`` and ``leaving`` refer to the volunteer's status.
ACTORS = ("volunteer", "organiser", "activity", "suspension", "leaving")
STATUSES = ("applied", "accepted", "waitlisted", "declined", "withdrawn", "cancelled", "no_show")


class DutyShift(Schema):
    sign_up_id = fields.String()
    start = Instant(required=True)
    end = Instant(required=True)
    address = fields.String(metadata={"description": "Set if the event's shifts differ in it."})


def _shifts(description: str) -> fields.List[DutyShift]:
    return fields.List(fields.Nested(DutyShift()), metadata={"description": description})


class SignUpReference(Contract):
    """The ids that place a sign-up."""

    sign_up_id = text()
    volunteer_id = text()
    activity_id = text()
    shift_id = text()
    organisation_id = text()
    organisation_path = text()


class SignUpChanged(SignUpReference):
    """A sign-up changed in a way that no other event states. Nobody is notified.

    Examples are both sides of a move, the later lessons of a course, and a voided activity.
    """

    type = "activities.sign_up_changed"
    status = fields.String(required=True, validate=validate.OneOf(STATUSES))
    revision = integer()
    same_place = fields.Boolean(
        required=True, metadata={"description": "Status, role and organisation are as before."}
    )
    previous_organisation_path = previous_path()


class SignUpFact(Contract):
    """The fields common to events about a volunteer's sign-up for a role in a shift.

    ``restored`` means that a cancellation or decision was undone and the earlier status applies.
    """

    sign_up_id = text()
    activity_id = text()
    activity_title = text()
    organisation_id = text()
    organisation_path = text()
    address = text()
    shift_id = text()
    role = text(metadata={"description": "The role's display name."})
    volunteer_id = text()
    merged_from = merge_origin()
    start = Instant(required=True)
    end = Instant(required=True)
    revision = integer()
    status = fields.String(metadata={"description": "Set if the event's type does not imply it."})
    previous_organisation_path = previous_path()
    withdraw_until = Instant(
        metadata={"description": "The cancellation deadline of an accepted sign-up."}
    )
    done_by = fields.String(
        validate=validate.OneOf(ACTORS),
        metadata={"description": "Who or what made the change, if it may not be the volunteer."},
    )
    done_by_name = fields.String(metadata={"description": "The organiser's name."})
    again = fields.Boolean(metadata={"description": "Ended, but signing up again is allowed."})
    was = fields.String(metadata={"description": "The status before the sign-up ended."})
    restored = fields.Boolean()
    lessons = fields.Integer(
        strict=True,
        metadata={"description": "For a course: lessons affected, starting with this one."},
    )
    dates = fields.Integer(
        strict=True,
        metadata={"description": "For a series: dates affected, starting with this one."},
    )
    other_dates = _shifts("The other dates of a series that this message covers.")
    summarised = fields.Boolean(
        metadata={"description": "duty_roster_changed or another date's event notifies instead."}
    )
    family = fields.Boolean(
        metadata={"description": "Ended because a member of the family cannot attend."}
    )
    profiles_changed = fields.Boolean(
        metadata={"description": "States the status after a profile merge or its undoing."}
    )
    reopened_revision = fields.Integer(
        strict=True,
        metadata={
            "description": "States the status after a recorded death was undone. "
            "The volunteer's revision by then."
        },
    )
    left_at = Instant(
        metadata={"description": "If already checked in: when the attendance stops counting."}
    )


class SignUpReceived(SignUpFact):
    """A volunteer signed up for a shift that needs the organiser's approval."""

    type = "activities.sign_up_received"
    is_at_door = fields.Boolean(
        metadata={"description": "The volunteer has come to the shift, and waits to be accepted."}
    )


class SignUpAccepted(SignUpFact):
    """A sign-up was accepted, either immediately (first come) or by the organiser."""

    type = "activities.sign_up_accepted"


class SignUpWaitlisted(SignUpFact):
    """A volunteer signed up for a full role and joined the waitlist at ``position``."""

    type = "activities.sign_up_waitlisted"
    position = integer()


class SignUpMovedUp(SignUpFact):
    """A place became free and the first waitlisted volunteer able to take it was accepted."""

    type = "activities.sign_up_moved_up"
    lessons_held = fields.Integer(
        strict=True,
        metadata={"description": "The learner's places, if fewer than the course has lessons."},
    )
    lessons_total = fields.Integer(strict=True, metadata={"description": "Sent with lessons_held."})
    lessons_needed = fields.Integer(strict=True, metadata={"description": "Lessons to pass."})


class SignUpEligibilityChanged(SignUpFact):
    """A volunteer stopped meeting the activity's requirements, or meets them again.

    ``unmet`` is empty in the second case. The sign-up keeps its ``status``. If several shifts are
    affected in the same way, it is published for the first only.
    """

    type = "activities.sign_up_eligibility_changed"
    status = text()
    unmet = fields.List(
        fields.String(),
        required=True,
        metadata={
            "description": "not_in_team, too_young, too_old, age_unknown, qualification_missing."
        },
    )
    missing_qualifications = fields.List(fields.String(), required=True)
    team_dissolved = fields.Boolean(
        metadata={"description": "True if not_in_team is due to her team's being dissolved."}
    )


class SignUpDeclined(SignUpFact):
    """The organiser declined a sign-up, which may have been accepted before (see ``was``)."""

    type = "activities.sign_up_declined"
    reason = fields.String(required=True, allow_none=True)


class SignUpWithdrawn(SignUpFact):
    """A volunteer's sign-up was cancelled by them or on their behalf (Regulations, article 22).

    ``done_by`` gives the cause: the volunteer, an organiser, a suspension or the volunteer leaving.
    """

    type = "activities.sign_up_withdrawn"
    handed_over = fields.Boolean(metadata={"description": "A stand-in took the place."})
    reason = fields.String(allow_none=True)


class SignUpRescheduled(SignUpFact):
    """An activity changed in a way that affects an accepted or waiting sign-up.

    ``overlaps`` is set if the shift now clashes with another of the volunteer's shifts; the
    volunteer is then asked to choose.
    """

    type = "activities.sign_up_rescheduled"
    changes = fields.List(fields.String(), required=True)
    overlaps = fields.String(metadata={"description": "The other activity's title."})


class SignUpCancelled(SignUpFact):
    """A sign-up ended because its activity or shift was cancelled."""

    type = "activities.sign_up_cancelled"
    reason = text()


class SignUpReminded(SignUpFact):
    """A reminder of an upcoming shift is due. Published by a scheduled job."""

    type = "activities.sign_up_reminded"
    bring = fields.String(metadata={"description": "What to bring or wear, if specified."})


class NoShowMarked(SignUpFact):
    """An accepted volunteer never checked in and was marked as a no-show after the shift."""

    type = "activities.no_show_marked"
    same_place = fields.Boolean(metadata={"description": "sign_up_changed has stated it already."})


class NoShowWithdrawn(SignUpFact):
    """A recorded absence was taken back, although the volunteer has no attendance.

    Its batch was reversed, a stand-in was recorded for her, or the activity was voided.
    """

    type = "activities.no_show_withdrawn"
    reason = fields.String(required=True, allow_none=True)


STATED_STATUSES = {
    SignUpReceived.type: "applied",
    SignUpAccepted.type: "accepted",
    SignUpMovedUp.type: "accepted",
    SignUpWaitlisted.type: "waitlisted",
    SignUpDeclined.type: "declined",
    SignUpWithdrawn.type: "withdrawn",
    SignUpCancelled.type: "cancelled",
    NoShowMarked.type: "no_show",
}
"""The status that an event type implies."""


class AgreementRevised(Contract):
    """A volunteer who is signed up, or their guardian, is asked to accept the agreement.

    Published once per recipient, series and text, for the earliest date that lacks an acceptance.
    """

    type = "activities.agreement_revised"
    activity_id = text()
    activity_title = text()
    volunteer_id = text()
    agreement_version = integer()
    is_about_child = fields.Boolean(metadata={"description": "Set if only a child is signed up."})
    is_minor = fields.Boolean(metadata={"description": "The recipient may be under 18."})


class DutyRosterChanged(Contract):
    """Staff confirmed a duty's month or edited the duty. Published once per affected volunteer."""

    type = "activities.duty_roster_changed"
    duty_id = text(metadata={"description": "The id of the duty or weekly series."})
    activity_title = text()
    address = text()
    volunteer_id = text()
    added = _shifts("The shifts that the volunteer was given.")
    removed = _shifts("Those that were taken away or cancelled.")
    changed = _shifts("Those with a new time, title or location.")
    clashing = _shifts("Those that now overlap another of the volunteer's shifts.")
    ineligible = _shifts("Those whose requirements the volunteer no longer meets.")
    reason = fields.String(metadata={"description": "Of a closure or holiday that removed them."})


class OfferFact(Contract):
    """The fields common to events about an offered place. ``volunteer_id`` is the recipient."""

    activity_id = text()
    activity_title = text()
    shift_id = text()
    role = text()
    start = Instant(required=True)
    end = Instant(required=True)
    volunteer_id = text()


class PlaceOffered(OfferFact):
    """A waitlisted volunteer may take a place from ``claim_at``; anyone from ``open_at``."""

    type = "activities.place_offered"
    sign_up_id = text(metadata={"description": "The recipient's, on the waitlist."})
    claim_at = Instant(required=True)
    open_at = Instant(required=True)


class StandInChanged(OfferFact):
    """An offer was made, applied for, taken or withdrawn. For the person in charge."""

    type = "activities.stand_in_changed"
    change = fields.String(
        required=True, validate=validate.OneOf(("offered", "applied", "taken", "withdrawn"))
    )


class CoverChanged(OfferFact):
    """Places fell vacant or were filled again, or an offer lapsed. For the person in charge."""

    type = "activities.cover_changed"
    change = fields.String(
        required=True, validate=validate.OneOf(("vacant", "filled", "offer_ended"))
    )
    vacant = fields.Integer(
        strict=True, metadata={"description": "The places that were lost and are still free."}
    )
