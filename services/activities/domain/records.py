"""Types of activities, shifts, sign-ups and attendance. All times are in UTC.

``Activity`` and ``SignUp`` are not total, because queries project subsets of their keys and updates
hold only the changed ones. A stored document has every key that is not listed as optional.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any, Generic, NotRequired, TypedDict, TypeVar, cast

from shared.contracts.activity_fields import with_defaults

T = TypeVar("T")
Record = Mapping[str, Any]
"""A document or input without a named type."""


class Role(TypedDict):
    """A job within a shift. Its live counts are in store/places.py."""

    role_id: str
    name: str
    places: int
    minimum: NotRequired[int]  # people needed
    gives: NotRequired[str]  # credit type: training | nothing; absent means service
    origin: NotRequired[str]  # id of the role it was repeated from


class ShiftBase(TypedDict):
    """The keys that a stored shift and its view share."""

    shift_id: str
    start: datetime
    end: datetime
    cancelled: str | None  # the reason
    cancelled_at: NotRequired[datetime | None]
    origin: NotRequired[str]  # id of the shift it was repeated from


class Shift(ShiftBase):
    """A period of an activity that people sign up for."""

    roles: list[Role]


class RoleView(Role):
    """A role with its sign-up counts."""

    taken: int
    waiting: int
    applied: int
    free: int


class ShiftView(ShiftBase):
    """A shift with its roles' sign-up counts."""

    roles: list[RoleView]


class GeoPoint(TypedDict):
    type: str  # "Point"
    coordinates: list[float]  # longitude, latitude


class CheckInOptions(TypedDict):
    """Settings for check-in by location. Codes and roll call are always allowed."""

    location: bool
    radius: int | None  # metres around the activity's point


class UndoSnapshot(TypedDict):
    """The values that the last edit replaced."""

    fields: "ActivityChanges"
    revision: int  # the revision that the edit produced
    until: datetime  # deadline for undoing it


class VoidLogEntry(TypedDict):
    """A record of who voided or restored an activity, when and why."""

    action: str  # voided | restored
    reason: str
    by: str
    at: datetime


class HeadCount(TypedDict):
    """The number of volunteers that an imported register gives for a session."""

    start: datetime
    count: int


class Question(TypedDict):
    """An organiser's question on the sign-up form."""

    question_id: str  # derived from the text
    text: str
    options: list[str]  # empty: free text
    required: bool


class SignUpForm(TypedDict):
    """The information that an activity asks for at sign-up."""

    questions: list[Question]
    emergency_contact: str  # off | optional | required


class Answer(TypedDict):
    question_id: str
    question: str  # as worded when it was answered
    answer: str


class EmergencyContact(TypedDict):
    name: str
    phone: str  # E.164
    relation: str | None


class ActivityBase(TypedDict, total=False):
    """The keys that a stored activity and its view share."""

    _id: str
    status: str  # draft | published | cancelled | ended | closed
    title: str
    kind: str  # category
    description: str
    risks: str  # must be stated when recruiting (Regulations, article 12)
    bodily_risk: bool
    insurance: str | None  # required with bodily_risk (article 17)
    address: str
    organisation_id: str
    organisation_path: str
    person_in_charge_id: str
    contact: str | None  # public phone number
    mode: str  # first_come | organiser_chooses
    opens_at: datetime | None  # sign-up opens; None: on publication
    closes_at: datetime | None  # sign-up closes; None: when each shift starts
    withdrawal_minutes: int  # cancellation deadline, before a shift's start
    minimum_age: int | None  # on the day of the shift
    maximum_age: int | None
    qualifications: list[str]  # all are required
    team_ids: list[str]  # open to members of any of these; empty: everyone
    check_in: CheckInOptions
    starts_at: datetime | None  # span of the uncancelled shifts; None in a draft without any
    ends_at: datetime | None
    reason: str | None  # for the cancellation
    search: list[str]  # normalised title and its pinyin
    copied_from: str | None
    created_by: str
    created_at: datetime
    published_at: datetime | None
    ended_at: datetime | None
    revision: int  # increases with every change; the ETag

    # Optional: absent until first set, or in documents from earlier releases.
    bring: str
    sign_up_form: SignUpForm
    place_id: str | None  # the venue
    belongs_to: list[str]  # plan items and projects
    course: dict[str, Any] | None  # see courses.DEFAULT_TERMS
    in_charge_gone: bool  # the person in charge has left or is suspended
    cancelled_at: datetime | None
    handed_over_from: str | None  # its organisation before a merger
    by_closure: bool  # cancelled because its organisation closed
    before: UndoSnapshot | None
    summary: str
    summary_revision: int  # the revision that last wrote the summary
    results: dict[str, Any]  # {guests: people reached, goods: {name: quantity}, fen}
    results_revision: int
    reopened_at: datetime
    series: str  # id of the first activity in its weekly series
    exceptions: list[str]  # values edited in this week alone; see series_edits.py
    before_series_edit: "ActivityChanges"  # previous values, for a retry of that command
    drafted_under: str  # id of the command that created it as one of several
    imported: dict[str, str | None]  # {source, id, job_id}
    head_counts: list[HeadCount]
    void_log: list[VoidLogEntry]
    commands: list[str]  # latest idempotency ids; see shared/storage/repeats.py


class Activity(ActivityBase, total=False):
    """A document of the ``activities`` collection; see also shared/contracts/activity_fields.py."""

    point: GeoPoint | None
    shifts: list[Shift]  # by start time
    voided: "ActivityChanges | None"  # optional: status, reason and cancelled_at before voiding


ShiftT = TypeVar("ShiftT", bound=ShiftView)


class ActivityWithShifts(ActivityBase, Generic[ShiftT], total=False):
    """An activity as pages and API responses receive it."""

    activity_id: str
    organisation: str  # its name
    person_in_charge: dict[str, str]  # {volunteer_id, name}
    needs_somebody: bool  # needs a new person in charge
    point: dict[str, float] | None  # {latitude, longitude}
    shifts: list[ShiftT]
    take_back_until: datetime | None  # deadline for undoing the last edit
    voided: bool


ActivityView = ActivityWithShifts[ShiftView]


class DeviceData(TypedDict, total=False):
    """Evidence from a self check-in, used for anomaly detection."""

    device: str  # keyed hash of the device id
    distance: int  # metres from the activity


class OpenCheckIn(DeviceData):
    """A check-in that has no check-out yet."""

    attendance_id: str
    at: datetime
    by: str  # the method, one of CHECK_WAYS
    recorded_by: str | None  # the organiser; None for a self check-in
    until: NotRequired[datetime]  # latest automatic check-out, if not the shift's current end


class Interval(TypedDict):
    """A completed attendance: a check-in with its check-out, or a back-entry."""

    attendance_id: str
    check_in_at: datetime
    check_out_at: datetime
    checked_in_by: str  # the method
    checked_out_by: str
    recorded_by: str | None
    reason: str | None  # for a correction or an early automatic check-out
    revision: int
    void: bool
    credited: NotRequired[int]  # minutes, once the hours service reports them
    journal_id: NotRequired[str]  # the journal that credited them; later ones sort higher
    corrected_at: NotRequired[datetime]
    corrections: NotRequired[list[str]]  # ids of the approved requests already applied
    history: NotRequired[list[dict[str, object]]]  # earlier revisions


class CheckInView(TypedDict):
    """A check-in as pages and API responses receive it."""

    sign_up_id: str
    shift_id: str
    attendance_id: str
    check_in_at: datetime
    checked_in_by: str  # the method


class CheckOutView(CheckInView):
    """A completed attendance as pages and API responses receive it."""

    check_out_at: datetime
    checked_out_by: str
    void: bool
    revision: int


class BusyTime(TypedDict):
    """A shift that a volunteer has been accepted for."""

    sign_up_id: str
    shift_id: str
    start: datetime
    end: datetime
    title: str


class VolunteerReplica(TypedDict, total=False):
    """A document of the ``people`` collection."""

    # Replicated from the volunteers service; see VolunteerState in shared/contracts/volunteers.py.
    _id: str
    number: str
    name: str
    pinyin: list[str]
    sex: str
    birth_date: str
    phone: str | None
    status: str
    organisation_id: str
    organisation_path: str
    team_ids: list[str]
    qualifications: list[str]
    revision: int

    # Replicated, but absent in documents from earlier releases.
    identified: bool  # False while only the name is known
    qualification_expiry: list[dict[str, str]]
    availability: list[str]
    accepts_invitations: bool
    merged_into: str | None
    merge_chain: list[str]
    merge_targets: list[str]
    merged_ids: list[str]

    # Owned by this service. All but the first two are optional.
    busy: list[BusyTime]
    turn: int  # incremented by every write of ``busy``
    shown: list[str]  # ids of the shifts whose check-in code they recently displayed
    invited_at: list[datetime]  # times of the latest invitations
    calendar_turn: int  # how often the calendar key was rotated
    earned: list[dict[str, Any]]  # course results; see store/learners.py


class TerminationDetails(TypedDict):
    """The cause of a sign-up's early end, and the state needed to restore it."""

    by: str  # one of the event contract's DOERS
    name: str | None  # the organiser's name
    again: bool  # the volunteer may sign up again
    was: str  # previous status
    queue: int | None  # previous waitlist number


class FailedAttempts(TypedDict):
    """The number of wrong check-in codes entered since a given time."""

    since: datetime
    count: int


class VoidedSignUp(TypedDict):
    """A sign-up's state before its activity was voided."""

    status: str
    reason: str | None
    first_in_at: datetime | None
    attendance_ids: list[str]  # intervals that a restore brings back


class SignUp(TypedDict, total=False):
    """A document of the ``sign_ups`` collection: one person's place and attendance in a shift."""

    _id: str  # id_from(shift_id, volunteer_id)
    status: str  # applied | accepted | waitlisted | declined | withdrawn | cancelled | no_show
    queue: int | None  # waitlist order; may have gaps
    reason: str | None  # why it was declined, withdrawn or cancelled
    signed_up_at: datetime
    signed_up_by: str  # the volunteer, or the organiser who added them
    open: OpenCheckIn | None
    intervals: list[Interval]
    marks: list[str]  # roster flags, such as "walk_in"
    revision: int  # increases with every sign-up event

    # Copied from the activity.
    activity_id: str
    activity_revision: int
    activity_title: str
    kind: str
    address: str
    organisation_id: str
    organisation_path: str
    organisation_ids: list[str]  # the organisation and its ancestors
    shift_id: str
    role_id: str
    role: str  # the role's name
    start: datetime
    end: datetime
    opens_at: datetime  # check-in opens
    closes_at: datetime  # check-out closes

    # Copied from the volunteer.
    volunteer_id: str
    person_revision: int
    person_organisation_path: str
    number: str
    name: str
    pinyin: list[str]  # all readings of the name
    name_key: str  # the first reading, for sorting
    phone: str | None
    team_ids: list[str]

    # Optional: absent until first set, or in documents from earlier releases.
    gives: str  # the role's credit type
    withdrawal_minutes: int
    identified: bool  # False while only the person's name is known
    word: str  # how a volunteer added by an organiser confirmed
    guardian_id: str | None  # on every sign-up of a family; see families.py
    answers: list[Answer]
    emergency_contact: EmergencyContact | None  # for the person in charge only
    team_waived: bool  # admitted from outside the activity's teams
    unmet: list[str]  # requirements that the volunteer no longer meets
    bound_at: datetime  # when the place was given, or a change was last notified
    remind_at: datetime | None  # None once the reminder is sent
    ended: TerminationDetails | None
    first_in_at: datetime  # first check-in
    pairs: dict[str, int]  # check-ins per local date
    tries: FailedAttempts  # recent incorrect check-in codes
    shows_code: bool  # this person has displayed the shift's check-in code
    voided: VoidedSignUp | None
    merged_from: str  # the merged volunteer record that this place was given to
    attendance_origins: dict[str, str]  # merged records by the id of their attendance
    displaced: dict[str, "SignUp"]  # the places of the person's other records, for an undo
    changed_at: datetime  # by MongoDB's clock
    commands: list[str]  # latest idempotency ids; see shared/storage/repeats.py


ActivityChanges = Activity
"""The keys of an activity that an update sets."""
SignUpChanges = SignUp
"""The keys of a sign-up that an update sets."""


def required(value: T | None) -> T:
    """Return a nullable field that the record's state guarantees, such as a published start."""
    if value is None:
        raise ValueError("the record lacks a value that its state requires")
    return value


def fill_defaults(activity: Activity) -> Activity:
    """Return a copy of the activity with defaults for the fields that it predates."""
    return cast(Activity, with_defaults(activity))


def select_fields(activity: Activity, names: Iterable[str]) -> ActivityChanges:
    """Return the values of fields chosen at run time, with None for absent ones."""
    return cast(ActivityChanges, {name: activity.get(name) for name in names})
