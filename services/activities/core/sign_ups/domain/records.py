"""Types of a sign-up and its attendance intervals. All times are in UTC.

``SignUp`` is not total, because queries project subsets of its keys and updates hold only the
changed ones. A stored document has every key that is not listed as optional.
"""

from datetime import datetime
from typing import Literal, NotRequired, TypedDict

from services.activities.core.programme.domain.records import CodePresenter

BACK_ENTRY = "back_entry"
"""The check-in and check-out method of a back-entry."""


EndingCause = Literal["leave", "exchange", "cover", "death", "excuse"]
"""Why a sign-up ended, where something later depends on that.

- leave: she took leave from a duty. Cancelling the leave drafts her into the shift again.
- exchange: a one-off swap, replacement or move. Copying the duty's month gives her the shift back.
- cover: an exchange without a record of who covers for her.
- death: her death was recorded. Undoing that restores the sign-up.
- excuse: her absence from a lesson was excused. Her child does not count as left alone.
"""


Unrecorded = Literal["waiting", "submitted", "replaced"]
"""Why an accepted person without attendance is not marked absent after her shift.

- waiting: nobody has recorded anything for the shift.
- submitted: a batch of back-entries names her and awaits its decision.
- replaced: an approved batch says that somebody stood in for her.
"""


class Answer(TypedDict):
    question_id: str
    question: str  # as worded when it was answered
    answer: str  # for a choice, the option as worded when it was chosen
    option_id: NotRequired[str]


class EmergencyContact(TypedDict):
    name: str
    phone: str  # E.164
    relation: str | None


class DeviceData(TypedDict, total=False):
    """Evidence from a self check-in, used for anomaly detection."""

    device: str  # keyed hash of the device id
    distance: int  # metres from the activity


class KeyUsed(TypedDict, total=False):
    """The name of the API key with which a program acted for the organiser, if one did."""

    api_key: str


class OpenCheckIn(DeviceData, KeyUsed):
    """A check-in that has no check-out yet."""

    attendance_id: str
    at: datetime
    by: str  # the method, one of CHECK_WAYS
    recorded_by: str | None  # the organiser; None for a self check-in
    until: NotRequired[datetime]  # latest automatic check-out, if not the shift's current end
    scanned_at: NotRequired[datetime]  # when it was recorded, which may be later than ``at``
    is_presumed: NotRequired[bool]  # one of several readings of a scan; an answer replaces it
    is_bridge: NotRequired[bool]  # ends with the shift, because she goes on to her next one
    held_at: NotRequired[datetime]  # when an ordinary check-in became a bridge
    held_by: NotRequired[str]  # the method of that scan
    counts_from: NotRequired[datetime]  # the end of the bridge that leads to this check-in
    reopened_by: NotRequired[str]  # who undid a colleague's ending of it, or a cancellation
    screen: NotRequired[int]  # whose code she scanned; see ``list_presenters`` in witnesses.py
    witness_ids: NotRequired[list[str]]  # if neither ``screen`` nor ``recorded_by`` names them


class EarlierTestimony(TypedDict):
    """The part of a corrected attendance for which its earlier witnesses still vouch."""

    start: datetime
    end: datetime
    witness_ids: list[str]


class Witnesses(TypedDict):
    """The staff on whose word an attendance rests; see witnesses.py."""

    arrival: list[str]
    departure: list[str]
    earlier: list[EarlierTestimony]


class EndingTrace(TypedDict):
    """The state of an attendance before an ending wrote it."""

    ending_id: str
    revision: int  # as the ending left it; an undo keeps a later correction
    was: str  # open | closed | missing
    is_edited: bool  # the organiser changed its times
    added_mark: NotRequired[bool]  # that edit gave the sign-up its mark "corrected"
    before: "Interval"
    opened: OpenCheckIn | None
    voiding_journal: NotRequired[int]  # the number of the reversal that a voiding caused


class CancellationTrace(TypedDict):
    """How to take back what the cancellation of a shift did to an attendance."""

    revision: int  # as the cancellation left it; an undo keeps a later correction
    opened: OpenCheckIn | None  # the check-in that it closed; None if it only voided the interval


class MovedTimes(TypedDict):
    """An arrival and a departure, before and after they followed a corrected shift."""

    before: list[datetime]
    after: list[datetime]


class Interval(KeyUsed):
    """A completed attendance: a check-in with its check-out, or a back-entry."""

    attendance_id: str
    check_in_at: datetime
    check_out_at: datetime
    checked_in_by: str  # the method
    checked_out_by: str
    recorded_by: str | None  # the organiser who last changed it
    arrival_recorded_by: NotRequired[list[str]]  # see witnesses.py
    departure_recorded_by: NotRequired[list[str]]
    witnesses: NotRequired[Witnesses]  # optional; see witnesses.py
    reason: str | None  # for a correction or an early automatic check-out
    revision: int
    void: bool
    has_overtime: NotRequired[bool]  # it counts outside its shift too; see shared/overtime.py
    credited: NotRequired[int]  # minutes, once the hours service reports them
    journal_id: NotRequired[str]  # the journal that credited them; later ones sort higher
    is_withheld: NotRequired[bool]  # of a reversal: whether a merge made it, and not a person
    explanation: NotRequired[dict[str, str]]  # by language, if credited is not as attended
    corrected_at: NotRequired[datetime]
    moves: NotRequired[dict[str, MovedTimes]]  # by the id of a batch that had no line for it
    corrections: NotRequired[list[str]]  # ids of the approved requests already applied
    history: NotRequired[list[dict[str, object]]]  # earlier revisions
    ending: NotRequired[EndingTrace]
    cancellation: NotRequired[CancellationTrace]


class TerminationDetails(TypedDict):
    """The cause of a sign-up's early end, and the state needed to restore it."""

    by: str  # one of the event contract's DOERS
    name: str | None  # the organiser's name
    again: bool  # the volunteer may sign up again
    was: str  # previous status
    queue: int | None  # previous waitlist number
    handed_over: NotRequired[bool]  # a stand-in took the place
    cause: NotRequired[EndingCause]


class StandInOffer(TypedDict):
    """A volunteer's offer of their place; see stand_ins.py."""

    offer_id: str  # the link's secret; new each time the place is offered
    offered_by: str
    generation: NotRequired[int]  # of the giver's account; 0 if absent
    bound_at: datetime | None  # the sign-up's when it was offered; None once it is withdrawn
    offered_at: datetime
    open_at: datetime  # from then on anyone may take it
    queues: list[int]  # the waitlist numbers that have first claim, in order
    times: int  # how often the place was offered


class Covering(TypedDict):
    """The fact that a volunteer has a place on one shift only; see covering.py."""

    for_id: str | None  # whose shift it usually is; None after a move to a free place


class Decision(KeyUsed):
    """An organiser's latest acceptance or refusal of a sign-up."""

    by: str
    at: datetime
    status: str  # the decision applies while the sign-up has this status


class FailedAttempts(TypedDict):
    """The number of wrong check-in codes entered since a given time."""

    since: datetime
    count: int


WaitReason = Literal["approval", "team", "full", "digits", "registered", "signed_in"]
"""Why somebody who joined at the door waits for the organiser.

- approval: the organiser chooses who takes part, or sign-up has not opened.
- team: the activity is for teams that she is not in.
- full: her role has no free place, or others are waiting for one.
- digits: she typed the six digits, which can be passed on by word of mouth.
- registered, signed_in: she scanned first and had a session only after the code had changed.
"""


class UncountedAttendance(TypedDict):
    """The attendance of a volunteer who waits at the door, with the keys that a sign-up has."""

    open: OpenCheckIn | None
    intervals: list[Interval]
    pairs: dict[str, int]


class SignUpWithoutScan(TypedDict):
    """The sign-up that a volunteer would have if she had not joined at the door."""

    status: str
    queue: int | None
    role_id: str


class Takeover(TypedDict):
    """The attendance that "Same person" moved from a listed record, kept for the undo."""

    listed_id: str  # the listed record's sign-up
    listed_open: OpenCheckIn | None
    voided_ids: list[str]  # the listed record's attendances that counted
    copy_ids: list[str]  # the attendances that she got from them
    own_check_in: OpenCheckIn | None  # her first one, if it was moved back to the listed record's
    has_children: bool  # she got its ``children_along``


class Arrival(TypedDict):
    """The fact that a volunteer joined a shift at its door; see arrivals.py."""

    volunteer_id: str  # the profile that joined, to which it returns if a merge is undone
    at: datetime
    waits_for: WaitReason | None  # None if she was checked in at once
    is_listed_person: NotRequired[bool]  # an organiser's answer; see attendance's listed_places.py
    takeover: NotRequired[Takeover]  # if that answer is True
    left_at: NotRequired[datetime]  # she left before the organiser decided, and has not returned
    uncounted: NotRequired[UncountedAttendance]  # until she has a place
    counted_at: NotRequired[datetime]
    is_turned_away: NotRequired[bool]  # only an organiser's acceptance can still count it
    without_scan: NotRequired[SignUpWithoutScan]  # absent if she would have no sign-up
    originals: NotRequired[list["Arrival"]]  # of merged profiles; see merged_arrivals.py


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
    revision: int  # increases with every published change or notice; see store/changes.py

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
    number: str
    name: str
    pinyin: list[str]  # all readings of the name
    name_key: str  # the first reading, for sorting
    phone: str | None
    team_ids: list[str]

    # Optional: absent until first set.
    gives: str  # the role's credit type
    withdrawal_minutes: int
    identified: bool  # False while only the person's name is known
    word: str  # how a volunteer added by an organiser confirmed
    guardian_id: str | None  # on every sign-up of a family; see families.py
    guardian_origin: str | None  # the guardian's first profile, while that is merged into another
    answered_by: str | None  # the guardian, if they gave this child's responses
    own_response_keys: list[str]  # those that the child changed last; see guardian_responses.py
    answers: list[Answer]
    emergency_contact: EmergencyContact | None  # for the person in charge only
    children_along: int  # children who come with her, and take no place and earn no hours
    left_course: bool  # a lesson that was too late to cancel when the learner left the course
    team_waived: bool  # admitted from outside the activity's teams
    unmet: list[str]  # requirements that the volunteer no longer meets
    bound_at: datetime  # when the place was given, or a change was last notified
    remind_at: datetime | None  # None once the reminder is sent
    reminded_for: datetime  # the start that the latest reminder stated
    ended: TerminationDetails | None
    decision: Decision
    stand_in_offer: StandInOffer
    stands_in_for: str  # the offer's id, while the sign-up is flagged "stand_in"
    covering: Covering | None
    arrival: Arrival | None
    first_in_at: datetime  # first check-in
    unrecorded: Unrecorded  # has no meaning once she has attendance
    status_before_back_entry: str  # to return to if that is reversed; "cancelled" if she had none
    absence_notice_at: datetime  # when to notify of a no-show that an ending recorded
    is_absence_published: bool  # optional beside absence_notice_at
    is_absence_inferred: bool  # she is a no-show only because others were recorded
    pairs: dict[str, int]  # check-ins per local date
    tries: FailedAttempts  # recent incorrect check-in codes
    shows_code: bool  # this person has displayed the shift's check-in code
    code_presenters: list[CodePresenter]  # everybody who has, copied from the activity
    voided: VoidedSignUp | None
    merged_from: str | None  # the duplicate profile that had this place before a merge
    attendance_origins: dict[str, str]  # merged records by the id of their attendance
    reassignments: dict[str, int]  # how often merges have moved each attendance
    originals: list["SignUp"]  # what each merged profile brought; see originals.py
    changed_at: datetime  # by MongoDB's clock
    commands: list[str]  # latest idempotency ids; see shared/storage/repeats.py

    # Only in ``originals``.
    origin: str  # the profile that brought it
    ended_for: str | None  # the profile it was merged into when that person's sign-up ended
    contact_dropped_by: str  # the profile that replaced or removed this contact while merged
    shared_with: str  # a profile that may have edited the responses before format 6


SignUpChanges = SignUp
"""The keys of a sign-up that an update sets."""
