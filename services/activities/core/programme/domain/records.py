"""Types of activities, shifts and roles. All times are in UTC.

``Activity`` is not total, because queries project subsets of its keys and updates hold only the
changed ones. A stored document has every key that is not listed as optional.

An *archived* activity is a past one that was imported.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any, Generic, Literal, NotRequired, TypedDict, TypeVar, cast

from shared.contracts.activity_fields import with_defaults

T = TypeVar("T")
Record = Mapping[str, Any]
"""A document or input without a named type."""
DropCause = Literal["settings", "closure", "holiday"]


class Role(TypedDict):
    """A job within a shift. Its live counts are in programme/store/places.py."""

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
    is_witness: NotRequired[bool]  # the attendance that this restores also rests on her word


class Ending(TypedDict):
    """A record of who ended shifts by hand, with what its undo restores."""

    ending_id: str
    by: str
    at: datetime  # the check-out time
    undo_until: datetime
    planned_ends: dict[str, datetime]  # by the id of each shift that it ended
    closed: bool  # it also closed the activity


class HeadCount(TypedDict):
    """The number of volunteers that an imported register gives for a session."""

    start: datetime
    count: int


class SignUpQuestion(TypedDict):
    """An organiser's question on the sign-up form."""

    question_id: str  # stays when the question is reworded
    text: str
    options: list[str]  # empty: free text
    option_ids: list[str]  # in the order of the options
    required: bool


class SignUpForm(TypedDict):
    """The information that an activity asks for at sign-up."""

    questions: list[SignUpQuestion]
    emergency_contact: str  # off | optional | required


class ActivityBase(TypedDict, total=False):
    """The keys that a stored activity and its view share."""

    _id: str
    status: str  # draft | published | cancelled | ended | closed
    title: str
    kind: str  # category
    nature: str  # what it counts as; see natures.py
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

    location: str  # the venue's name and the address; only in a copy for readers, never stored
    typed_qualifications: list[str]  # likewise; people's qualifications are compared with these

    # Optional: absent until first set.
    bring: str
    co_hosts: list[str]  # names of other organisations
    picture_id: str | None  # its public picture; see news/store.py
    sign_up_form: SignUpForm
    agreements: list[str]  # the service agreement's texts, from version 1; "" where it was removed
    place_id: str | None  # the venue
    belongs_to: list[str]  # plan items and projects
    outside_plan: bool  # staff said that it belongs to no plan item
    course: dict[str, Any] | None  # see courses.DEFAULT_TERMS
    in_charge_gone: bool  # the person in charge has left, is suspended or has lost her role
    charge_ended: bool  # she lost the role through which she was in charge; see charge.py
    in_charge_since: datetime  # when she was appointed or kept, if not at its creation
    is_from_tour: bool  # created in the example's guided tour
    is_joining_off: bool  # nobody can join at the door
    cancelled_at: datetime | None
    handed_over_from: str | None  # its organisation before a merger
    by_closure: bool  # cancelled because its organisation closed
    before: UndoSnapshot | None
    undone_by: str  # who last undid an edit or a cancellation, if anybody has
    summary: str
    summary_revision: int  # the revision that last wrote the summary
    results: dict[str, Any]  # {guests: people reached, goods: {name: quantity}, fen}
    results_revision: int
    reopened_at: datetime
    endings: list[Ending]  # oldest first; an undo removes the last
    series: str  # id of the first activity in its weekly series
    duty_id: str  # of a duty's day; also its ``series``
    duty_day: str  # the ISO date that it was created for
    is_folded: bool  # hidden from activity lists, which show only one day of each duty
    is_dropped: bool  # a duty's day that its duty cancelled
    dropped_for: DropCause | None  # the dropped day comes back once this cause has gone
    own_keys: list[str]  # set for this duty day alone, though equal to the duty's; see day_edits.py
    staffed_shift_ids: list[str]  # of a duty's day: the shifts that somebody attended
    summarised_revision: int  # made by an edit of its duty, which sent its own messages
    exceptions: list[str]  # values edited in this week alone; see series_edits.py
    before_series_edit: "ActivityChanges"  # previous values, for a retry of that command
    drafted_under: str  # id of the command that created it as one of several
    imported: dict[str, str | None]  # {source, id, job_id, key}; see import_export/domain
    import_undone: bool  # voided and folded by the undo of its import
    head_counts: list[HeadCount]
    held_in: list[str]  # first and last month or year of an archived activity without days
    day_part: str  # of an archived activity without times; see held_dates.py
    void_log: list[VoidLogEntry]
    commands: list[str]  # latest idempotency ids; see shared/storage/repeats.py


class CodePresenter(TypedDict):
    """A member of staff who has displayed a shift's check-in code."""

    volunteer_id: str
    since: datetime


class Activity(ActivityBase, total=False):
    """A document of the ``activities`` collection; see also shared/contracts/activity_fields.py."""

    point: GeoPoint | None
    shifts: list[Shift]  # by start time
    voided: "ActivityChanges | None"  # optional: status, reason and cancelled_at before voiding
    code_presenters: dict[str, list[CodePresenter]]  # optional: by shift id, the earliest first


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


ActivityChanges = Activity
"""The keys of an activity that an update sets."""


class PlaceCounter(TypedDict, total=False):
    """A document of the ``places`` collection: the capacity and counts of one role in one shift."""

    _id: str  # see counter_id
    activity_id: str
    activity_revision: int
    shift_id: str
    role_id: str
    places: int  # the capacity
    taken: int  # accepted sign-ups
    waiting: int  # waitlisted sign-ups
    applied: int  # applications awaiting the organiser's decision
    queued: int  # the last waitlist number issued; only increases

    # Optional.
    turn: int  # increased to lock the counter
    started: bool  # the sweep of waitlists has seen the shift start; an edit clears it
    taken_before: int  # the highest ``taken`` that has fallen since ``report_cover`` last ran
    cover: Any  # what the person in charge was notified of: a Cover of sign_ups/domain/cover.py
    is_watched: bool  # True while there is ``taken_before`` or ``cover``
    got_place: bool  # not stored: ``take_or_queue`` sets it if it took a place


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


def counter_id(shift_id: str, role_id: str) -> str:
    """Return the id of a role's capacity counter."""
    return f"{shift_id}:{role_id}"
