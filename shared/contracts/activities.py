"""Events about activities and attendance, published by the activities service."""

from typing import Any, ClassVar

from marshmallow import Schema, fields, validate

from shared.contracts.activities_sign_ups import SignUpReference
from shared.contracts.activity_fields import CREDIT_TYPES, DETAILS_IN_EVENTS, NATURES
from shared.contracts.envelope import Contract, Instant, integer, merge_origin, previous_path, text
from shared.contracts.volunteers import StatedAge
from shared.contracts.volunteers_privacy import DataReply
from shared.fields import DetailField

# ``offline``: recorded on an organiser's phone without a connection and uploaded later.
CHECK_METHODS = (
    "code",
    "qr",
    "roll_call",
    "location",
    "system",
    "correction",
    "walk_in",
    "offline",
)


class ShiftTimes(Schema):
    shift_id = text()
    start = Instant(required=True)
    end = Instant(required=True)
    gives = fields.List(
        fields.String(validate=validate.OneOf(CREDIT_TYPES)),
        metadata={
            "description": ("What the shift's roles count as; absent if all count as service.")
        },
    )


class PlaceOnEarth(Schema):
    """A location in degrees (WGS 84), with the check-in radius in metres."""

    latitude = fields.Float(required=True)
    longitude = fields.Float(required=True)
    radius = integer(allow_none=True)


class CourseTerms(Schema):
    """A course's required attendance, the qualification it awards and how long that is valid."""

    qualification = fields.String(required=True, allow_none=True)
    share = integer(metadata={"description": "Percentage of lessons required to pass."})
    months = integer(allow_none=True, metadata={"description": "Null if it never expires."})


class Results(Schema):
    """The results that the organiser entered when closing the activity."""

    guests = integer(metadata={"description": "People reached who had no sign-up."})
    goods = fields.Dict(
        keys=fields.String(),
        values=fields.Integer(strict=True),
        required=True,
        metadata={"description": "Quantity of goods distributed, by item name."},
    )
    fen = integer(metadata={"description": "Money distributed, in fen (0.01 yuan)."})


class HeadCount(Schema):
    """The number of volunteers that an imported register gives for a session."""

    start = Instant(required=True)
    count = integer()


class SharedTexts(Schema):
    """An activity's title and address without protected names and personal numbers."""

    title = text()
    address = text()


def _detail_field(definition: DetailField) -> fields.Field[Any]:
    """Build an optional field, because the events from before its declaration lack it."""
    options: dict[str, Any] = {
        "allow_none": definition.blank is None,
        "metadata": {"description": definition.about or definition.words[1]},
    }
    if definition.kind == "texts":
        return fields.List(fields.String(), **options)
    if definition.kind == "number":
        return fields.Integer(strict=True, **options)
    if definition.kind == "yes":
        return fields.Boolean(**options)
    return fields.String(**options)


class ActivityState(Contract):
    """The public state of an activity. The highest ``revision`` is current."""

    class Meta(Contract.Meta):
        include: ClassVar = {field.name: _detail_field(field) for field in DETAILS_IN_EVENTS}

    activity_id = text()
    title = text()
    kind = text()
    nature = fields.String(
        validate=validate.OneOf([*NATURES]),
        metadata={"description": "What it counts as. Events from before release 0.9 lack it."},
    )
    organisation_id = text()
    organisation_path = text()
    previous_organisation_path = previous_path()
    person_in_charge_id = text()
    address = text()
    status = fields.String(
        required=True,
        validate=validate.OneOf(("draft", "published", "cancelled", "ended", "closed")),
    )
    shifts = fields.List(fields.Nested(ShiftTimes()), required=True)
    held_at = Instant(
        allow_none=True,
        metadata={"description": "The date of an imported activity that has no shifts."},
    )
    held_in = fields.String(
        metadata={"description": "YYYY-MM or YYYY, if only that is known; held_at is its start."}
    )
    place = fields.Nested(PlaceOnEarth(), allow_none=True)
    revision = integer()
    belongs_to = fields.List(
        fields.String(), metadata={"description": "Case ids of linked plan items and projects."}
    )
    outside_plan = fields.Boolean(
        metadata={"description": "True if staff said that it belongs to no plan item; else absent."}
    )
    place_id = fields.String(allow_none=True, metadata={"description": "Case id of the venue."})
    co_hosts = fields.List(
        fields.String(), metadata={"description": "Names of the co-hosts; absent if it has none."}
    )
    team_ids = fields.List(
        fields.String(), metadata={"description": "Teams it is limited to; empty if open to all."}
    )
    course = fields.Nested(
        CourseTerms(),
        allow_none=True,
        metadata={"description": "Null unless it is a course, whose shifts are its lessons."},
    )
    results = fields.Nested(Results(), allow_none=True)
    summary_excerpt = fields.String(
        metadata={"description": "The opening sentences of the organiser's summary."}
    )
    shared_texts = fields.Nested(
        SharedTexts(),
        metadata={
            "description": "What to show in public, if the title or address has something to "
            "hide. Not on a duty's day or a closed activity's event."
        },
    )
    head_counts = fields.List(fields.Nested(HeadCount()))
    duty_id = fields.String(metadata={"description": "Set if it is one day of a standing duty."})
    series_id = fields.String(
        metadata={"description": "Of a duty's day: the duty. Of a weekly repeat: its first week."}
    )
    staffed_shift_ids = fields.List(
        fields.String(),
        metadata={"description": "Of a duty's day: the shifts that somebody attended so far."},
    )
    voided = fields.Boolean(
        metadata={"description": "True: no shift counts, even past ones. False: just restored."}
    )


class ActivityPublished(ActivityState):
    """An organiser published a draft activity, making it visible to volunteers."""

    type = "activities.activity_published"


class ActivityChanged(ActivityState):
    """A published activity changed. ``changes`` lists the changed fields for notifications."""

    type = "activities.activity_changed"
    changes = fields.List(fields.String(), required=True)


class ActivityCancelled(ActivityState):
    """An activity was cancelled or, if ``voided`` is true, voided."""

    type = "activities.activity_cancelled"
    reason = text()
    cancelled_at = Instant(metadata={"description": "If absent, the time of the event."})


class ActivityClosed(ActivityState):
    """An activity was closed, or a past activity was logged or imported.

    Published again when the archive of a closed activity is edited.
    """

    type = "activities.activity_closed"
    imported = fields.Boolean(metadata={"description": "True if an import of history caused this."})


class ActivityRevised(Contract):
    """An activity changed in a way that affects no sign-up or figure: it ended, for example."""

    type = "activities.activity_revised"
    activity_id = text()
    organisation_id = text()
    organisation_path = text()
    previous_organisation_path = previous_path()
    status = text()
    revision = integer()


class MessageSent(Contract):
    """An organiser sent a message to the people who signed up.

    Published once per recipient. For a recipient with several shifts it refers to the first.
    """

    type = "activities.message_sent"
    message_id = text()
    sign_up_id = text()
    activity_id = text()
    activity_title = text()
    shift_id = text()
    volunteer_id = text()
    merged_from = merge_origin()
    start = Instant(required=True)
    end = Instant(required=True)
    message = text(metadata={"description": "The organiser's text, untranslated."})
    sender = text(metadata={"description": "The organiser's name."})


class PersonEntered(Contract):
    """An organiser added a walk-in by name, without an account or ID document.

    ``volunteer_id`` becomes the person's permanent id. The office completes the profile later.
    """

    type = "activities.person_entered"
    volunteer_id = text()
    name = text()
    sex = fields.String(required=True, validate=validate.OneOf(("female", "male")))
    birth_date = text(metadata={"description": "YYYY-MM-DD; often only the year is accurate."})
    phone = fields.String(required=True, allow_none=True, metadata={"description": "E.164"})
    organisation_id = text()
    entered_by = text()


class NameEntered(Contract):
    """Like ``activities.person_entered``, for a person whose sex or age is not known.

    Without a ``birth_date``, ``entered_by`` has stated that the person is an adult.
    """

    type = "activities.name_entered"
    volunteer_id = text()
    name = text()
    sex = fields.String(required=True, allow_none=True, validate=validate.OneOf(("female", "male")))
    birth_date = fields.String(
        required=True, allow_none=True, metadata={"description": "YYYY-MM-DD, perhaps estimated."}
    )
    phone = fields.String(required=True, allow_none=True, metadata={"description": "E.164"})
    organisation_id = text()
    entered_by = text()


class ChildAdded(Contract):
    """A volunteer named a child on a sign-up form, as the child's guardian (``entered_by``).

    ``volunteer_id`` becomes the permanent id of a new profile, which is linked to her.
    """

    type = "activities.child_added"
    volunteer_id = text()
    name = text()
    stated_age = fields.Nested(StatedAge(), required=True)
    organisation_id = text()
    entered_by = text()


class PairCheckOpened(Contract):
    """One of a shift's staff is about to ask a person on it whether two profiles are both hers.

    The volunteers service accepts the answer of ``checker_id`` up to ``until``.
    """

    type = "activities.pair_check_opened"
    volunteer_id = text(metadata={"description": "The profile that is on the shift."})
    checker_id = text()
    until = Instant(required=True)


class EarlierTestimony(Schema):
    """The part of a corrected attendance for which its earlier witnesses still vouch."""

    start = Instant(required=True)
    end = Instant(required=True)
    witness_ids = fields.List(fields.String(), required=True)


class AttendanceRecorded(Contract):
    """An attendance interval was completed by a check-out, or was corrected or voided.

    The highest ``revision`` is current. ``check_out_at`` is never before ``check_in_at``. Both are
    server time, except that ``offline`` times come from the phone. A ``void`` interval earns no
    hours.
    """

    type = "activities.attendance_recorded"
    attendance_id = text(metadata={"description": "Id of the interval; corrections keep it."})
    sign_up_id = text()
    activity_id = text()
    activity_title = text()
    kind = text()
    organisation_id = text()
    organisation_path = text()
    shift_id = text()
    role = text()
    volunteer_id = text()
    shift_start = Instant(required=True)
    shift_end = Instant(required=True)
    check_in_at = Instant(required=True)
    check_out_at = Instant(required=True)
    checked_in_by = fields.String(required=True, validate=validate.OneOf(CHECK_METHODS))
    checked_out_by = fields.String(required=True, validate=validate.OneOf(CHECK_METHODS))
    recorded_by = fields.String(required=True, allow_none=True)
    also_recorded_by = fields.List(
        fields.String(),
        metadata={"description": "Any other staff who recorded the arrival or the departure."},
    )
    witness_ids = fields.List(
        fields.String(),
        metadata={
            "description": "The staff on whose word these times rest: who showed the code, set up "
            "the kiosk, recorded a time or approved it. If absent, those who recorded it."
        },
    )
    earlier_testimonies = fields.List(fields.Nested(EarlierTestimony()))
    has_overtime = fields.Boolean(
        metadata={"description": "A coordinator approved that the times count outside the shift."}
    )
    api_key = fields.String(
        metadata={"description": "The name of the API key that acted for `recorded_by`, if any."}
    )
    reason = fields.String(required=True, allow_none=True)
    void = fields.Boolean(required=True)
    device = fields.String(
        metadata={"description": "Keyed hash of the device id, if one was sent at check-in."},
    )
    identified = fields.Boolean(
        metadata={"description": "False for a walk-in whose identity is not yet confirmed."}
    )
    merged_from = merge_origin()
    distance = fields.Integer(
        strict=True,
        metadata={"description": "Metres from the activity, for a check-in by location."},
    )
    gives = fields.String(
        validate=validate.OneOf([*CREDIT_TYPES]),
        metadata={"description": "What the role counts as; service if absent."},
    )
    team_ids = fields.List(
        fields.String(), metadata={"description": "The volunteer's teams at the time."}
    )
    revision = integer()
    reassignments = fields.Integer(
        strict=True, metadata={"description": "As in attendance_reassigned; 0 if absent."}
    )


class AttendanceReassigned(SignUpReference):
    """A merge of profiles, or its undoing, moved an unchanged attendance to another sign-up."""

    type = "activities.attendance_reassigned"
    attendance_id = text()
    void = fields.Boolean(required=True)
    revision = integer()
    reassignments = integer(metadata={"description": "How often it has been moved."})


class ActivitiesDataProcessed(DataReply):
    """The activities service completed its part of a data download or erasure."""

    type = "activities.activities_data_processed"


class PeopleSearched(Contract):
    """Somebody who manages an activity looked these people up, or learned whether they are free."""

    type = "activities.people_searched"
    reader_id = text()
    volunteer_ids = fields.List(fields.String(), required=True)
    api_key = fields.String(metadata={"description": "The name of the reader's API key, if used."})
