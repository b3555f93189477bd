"""Sign a volunteer up for a shift, alone or with their children, or for a whole course.

The result is accepted, waitlisted or pending. One transaction writes the volunteer, the role's
capacity counter and the sign-up with its event. The first two writes act as locks against double
booking and overbooking. Concurrent requests for a shift share a transaction, in order of arrival.

``Bookings`` buffers a transaction's writes. The order is ``prepare_sign_ups`` (check and allocate),
``save_prepared`` for each result, and then ``Bookings.flush``.

A person has at most one sign-up for a shift, with the id ``id_from(shift id, volunteer id)``. A new
one replaces the earlier one, called ``old``. If ``is_retry(old)``, an earlier attempt of this same
request wrote it. The stored status "applied" means pending. A *stand-in* takes a place that another
volunteer has offered.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from functools import partial
from operator import itemgetter
from typing import Any

from bson.errors import BSONError
from pymongo.client_session import ClientSession
from pymongo.errors import PyMongoError

from services.activities.context import Context
from services.activities.programme.domain import courses, records
from services.activities.programme.domain.lifecycle import find_shift
from services.activities.programme.domain.not_found import NoSuchShift
from services.activities.programme.domain.records import Activity, Shift
from services.activities.programme.operations.permissions import organiser_attribution
from services.activities.settings import ActivitySettings
from services.activities.sign_ups.domain import (
    agreements,
    arrivals,
    eligibility,
    enrolment,
    families,
    originals,
    questions,
    rules,
)
from services.activities.sign_ups.domain.records import (
    Arrival,
    Covering,
    OpenCheckIn,
    SignUp,
    SignUpChanges,
)
from services.activities.sign_ups.operations.arrivals import check_can_arrive, note_arrival
from services.activities.sign_ups.operations.guardians import find_guardian, require_guardian
from services.activities.sign_ups.operations.new_children import find_or_create_children
from services.activities.sign_ups.operations.placement import (
    PlacementMode,
    allocate_place,
    build_sign_up,
)
from services.activities.sign_ups.operations.requirements import load_requirements
from services.activities.sign_ups.operations.waitlist import (
    placement_notice,
    promote_waitlisted,
)
from services.activities.sign_ups.operations.whereabouts import reserve_time
from services.activities.sign_ups.store.bookings import Bookings
from services.activities.store import Store
from shared.contracts.activities_sign_ups import (
    SignUpAccepted,
    SignUpFact,
    SignUpReceived,
    SignUpWaitlisted,
)
from shared.ids import id_from
from shared.refusal import Conflict, Forbidden, NotYet
from shared.security.auth import Identity
from shared.storage.batching import Call
from shared.storage.faults import is_data_error
from shared.storage.mongo import Busy
from shared.storage.repeats import is_retry

EVENTS: dict[str, type[SignUpFact]] = {
    "accepted": SignUpAccepted,
    "waitlisted": SignUpWaitlisted,
    "applied": SignUpReceived,
}


class PersonNotYet(NotYet):
    """Raised when the volunteer has not been replicated to this service yet."""

    zh = "注册信息正在同步，请稍后重试。"
    en = "The volunteer account is still being set up. Try again in a moment."


class _AllRefused(Exception):
    """Aborts a batch's transaction, which has written nothing but its locks."""


@dataclass(frozen=True, slots=True)
class SignUpRequest:
    """A sign-up request. ``organiser`` is the caller who acts for the volunteer, if any.

    A ``walk_in`` bypasses the sign-up window, team restriction and waitlist, but needs a free place
    unless ``over_places`` is set. ``came_at`` is the arrival time when it is recorded later.

    ``entered`` records how a volunteer added by an organiser confirmed, such as "by phone".
    Organisers may add volunteers until the shift ends. ``previewed_ids`` are the people to whom a
    preview has already given a place, without saving it.

    A volunteer who joins at the door has an ``arrival``. If she gets a place, the same write stores
    her ``check_in``.
    """

    shift_id: str
    volunteer_id: str
    role_id: str | None = None
    organiser: Identity | None = None
    walk_in: bool = False
    over_places: bool = False
    came_at: datetime | None = None
    entered: str | None = None
    remark: str = ""  # what the volunteer wrote beside her name on the organiser's list
    responses: questions.Responses = field(default_factory=questions.Responses)
    children: dict[str, str] = field(default_factory=dict)  # names by volunteer id
    new_children: tuple[families.NewChild, ...] = ()  # named on the form, without an id
    previewed_ids: frozenset[str] = frozenset()
    agreement_version: int | None = None  # accepted by the volunteer, also for the children
    stands_in_for: str | None = None  # an offer's id; see stand_ins.py
    covering: Covering | None = None
    arrival: Arrival | None = None
    check_in: OpenCheckIn | None = None


@dataclass(frozen=True, slots=True)
class UnsavedSignUp:
    """An unsaved sign-up, its previous version and extra event data."""

    row: SignUp
    old: SignUp | None
    extra: dict[str, Any]
    activity: Activity


def sign_up(message: SignUpRequest, *, context: Context) -> SignUp:
    """Create and return the sign-up.

    Raises NoSuchShift, PersonNotYet, Busy and the eligibility, capacity and overlap errors.
    """
    if message.new_children:  # a batch could not take back their profiles after a refusal
        work = partial(_sign_up_with_new_children, message, context)
        row = context.store.transaction(work, lock_key=message.shift_id)
    else:
        process = partial(_sign_up_batch, context=context)
        row = context.store.batches.submit(f"sign-up {message.shift_id}", message, process)
    return promote_and_reload(row, context)


def _sign_up_with_new_children(
    message: SignUpRequest, context: Context, session: ClientSession
) -> SignUp:
    old = context.store.sign_ups.get(id_from(message.shift_id, message.volunteer_id), session)
    if old and is_retry(old):
        return old
    return sign_up_in_transaction(add_new_children(message, context, session), context, session)


def add_new_children(
    message: SignUpRequest, context: Context, session: ClientSession
) -> SignUpRequest:
    """Return the request with its new children among ``children``. The caller must book or abort.

    Raises NoSuchShift, PersonNotYet, TooManyChildrenOnShift and the errors of new_children.py.
    """
    if not message.new_children:
        return message
    activity = _require_published(context.store.activities.get_by_shift(message.shift_id, session))
    guardian = context.store.people.get(message.volunteer_id, session)
    if guardian is None:
        raise PersonNotYet()
    children = message.children | find_or_create_children(
        message.new_children, guardian, activity["_id"], context, session
    )
    if len(children) > families.MAX_CHILDREN:
        raise families.TooManyChildrenOnShift(limit=families.MAX_CHILDREN)
    return replace(message, children=children, new_children=())


def _sign_up_batch(
    calls: Sequence[Call[SignUpRequest]], *, context: Context
) -> list[SignUp | Exception]:
    """Sign several people up for one shift. A request that fails does not affect the others."""
    shift_id = calls[0].item.shift_id
    outcomes: list[SignUp | Exception] = []

    def work(session: ClientSession) -> None:
        outcomes.clear()  # the transaction may be retried
        bookings = Bookings(context.store, session)
        bookings.preload(shift_id, [call.item.volunteer_id for call in calls])
        for call in calls:
            try:
                with bookings.savepoint():
                    outcomes.append(call.run(_book, call.item, context, bookings))
            except PyMongoError:
                raise
            except Exception as error:
                outcomes.append(error)
        if all(isinstance(outcome, Exception) for outcome in outcomes):
            raise _AllRefused
        bookings.flush()

    try:
        context.store.transaction(work, lock_key=shift_id)
    except _AllRefused:
        pass
    except Exception as error:
        is_unstorable = isinstance(error, BSONError | UnicodeError) or is_data_error(error)
        if len(calls) == 1 or not is_unstorable:
            return [error] * len(calls)
        # One request has data that cannot be stored. Run each alone, so that only that one fails.
        return [outcome for call in calls for outcome in _sign_up_batch([call], context=context)]
    return outcomes


def sign_up_in_transaction(
    message: SignUpRequest, context: Context, session: ClientSession
) -> SignUp:
    """Write the sign-up within the caller's transaction."""
    bookings = Bookings(context.store, session)
    row = _book(message, context, bookings)
    bookings.flush()
    return row


def _book(message: SignUpRequest, context: Context, bookings: Bookings) -> SignUp:
    old = bookings.get_sign_up(id_from(message.shift_id, message.volunteer_id))
    if old and is_retry(old):
        return old
    unsaved = prepare_sign_ups(message, context, bookings)
    rows = sorted((pending.row for pending in unsaved), key=itemgetter("start"))
    # A course sends one message for each status. Its earliest lesson maps to the number of lessons,
    # and the others to 0.
    lessons = enrolment.lessons_per_notification(rows, by_status=True)
    first, *_ = [
        save_prepared(pending, lessons[pending.row["_id"]], context, bookings)
        for pending in unsaved
    ]
    return first


def prepare_sign_ups(
    message: SignUpRequest, context: Context, bookings: Bookings
) -> list[UnsavedSignUp]:
    """Allocate the requested place first, then those of the children or the other lessons.

    The caller must save each result or abort.
    """
    activity = _require_published(bookings.get_activity(message.shift_id))
    now = context.clock()
    children = message.children
    if children:
        role = eligibility.choose_role(find_shift(activity, message.shift_id), message.role_id)
        families.check_role_fits(role, 1 + len(children))
    requests = [
        message,
        *(replace(message, volunteer_id=child_id) for child_id in children),
        *_other_lesson_requests(message, activity, now, bookings),
    ]
    mode = _choose_placement_mode(activity, requests, bookings)
    unsaved = []
    for request in requests:
        try:
            unsaved.append(_prepare_sign_up(request, mode, activity, context, now, bookings))
        except (Conflict, Forbidden) as refusal:
            if name := children.get(request.volunteer_id):
                raise families.MemberRefused.because(name, refusal) from refusal
            raise
    fields: SignUpChanges = {}
    if not message.organiser:  # people added by an organiser can answer later
        fields = _response_fields(message, activity, unsaved[0].old)
        _accept_agreement(message, activity, context, bookings)
    if children:
        fields |= {"guardian_id": message.volunteer_id, "signed_up_by": message.volunteer_id}
    for pending in unsaved:
        row = pending.row
        # If the form was left blank, keep the responses that were carried over from ``old``.
        if any(fields.values()):
            row.update(fields)
        if row["volunteer_id"] in children:
            _check_link_replicated(row["volunteer_id"], message.volunteer_id, bookings)
            row["answered_by"] = message.volunteer_id
        row.update(_guardian_fields(row, message, bookings))
        # If ``old`` combined the sign-ups of merged profiles, keep what each brought, so that the
        # merge can still be undone.
        row.update(originals.succession_fields(row, pending.old))
    return unsaved


def _response_fields(
    message: SignUpRequest, activity: Activity, old: SignUp | None
) -> SignUpChanges:
    """Validate the responses. A stand-in who was waiting or had applied keeps those given then."""
    is_waiting = old is not None and old["status"] in rules.ACTIVE_STATUSES
    if is_waiting and message.responses == questions.Responses():
        return {}
    return questions.validate_responses(questions.get_form(activity), message.responses)


def _accept_agreement(
    message: SignUpRequest, activity: Activity, context: Context, bookings: Bookings
) -> None:
    """Record an adult's acceptance. Raises AgreementNotAccepted, AgreementChanged."""
    if message.agreement_version is None and agreements.get_agreement(activity) is None:
        return
    now = context.clock()
    person = records.required(bookings.get_person(message.volunteer_id))
    if agreements.needs_guardian_consent(person, now, context.zone):
        return  # a guardian accepts afterwards
    agreement = agreements.require_current(activity, message.agreement_version)
    for key in (message.volunteer_id, *message.children):
        bookings.accept(agreements.build_acceptance(activity, agreement, key, person["_id"], now))


def _check_link_replicated(child_id: str, guardian_id: str, bookings: Bookings) -> None:
    """Raise PersonNotYet while the child's replica contradicts the guardian's access token.

    The token says that this is her child, so a ``guardian_ids`` without her is taken to be out of
    date. A child with merged duplicates (``merged_ids``) passes, as the link may be on one of
    those.
    """
    child = bookings.get_person(child_id) or {}
    guardian = bookings.get_person(guardian_id) or {}
    profile_ids = {guardian_id, *guardian.get("merged_ids", ())}
    is_contradicted = "guardian_ids" in child and not profile_ids & {*child["guardian_ids"]}
    if is_contradicted and not child.get("merged_ids"):
        raise PersonNotYet()


def _guardian_fields(row: SignUp, message: SignUpRequest, bookings: Bookings) -> SignUpChanges:
    """Return the fields that name a young child's guardian on this shift.

    Raises GuardianNotSignedUp if the child would be alone, except for attendance recorded later.
    """
    # The people who get the same status in this request, and so can accompany the child although
    # their sign-ups are not saved yet.
    together = {message.volunteer_id} if message.children else message.previewed_ids
    if message.came_at is None:
        return require_guardian(row, row["status"], bookings, together)
    fields = find_guardian(row, row["status"], bookings, together)
    return {"guardian_id": None} if fields is None else fields


def _other_lesson_requests(
    message: SignUpRequest, activity: Activity, now: datetime, bookings: Bookings
) -> list[SignUpRequest]:
    """Return requests for the course's other upcoming lessons.

    There are none for a walk-in or an enrolled learner. Raises ChooseRole, UnknownRole.
    """
    shift = find_shift(activity, message.shift_id)
    is_for_one_shift = message.walk_in or message.arrival or message.stands_in_for
    if is_for_one_shift or shift not in courses.lessons(activity):
        return []
    role = eligibility.choose_role(shift, message.role_id)
    others = courses.other_upcoming_lessons(activity, message.shift_id, role, now)
    sign_up_ids = [id_from(shift_id, message.volunteer_id) for shift_id, _ in others]
    existing = bookings.list_sign_ups(sign_up_ids)
    if any(row["status"] in rules.ACTIVE_STATUSES for row in existing):
        return []
    return [replace(message, shift_id=shift_id, role_id=role_id) for shift_id, role_id in others]


def promote_and_reload(row: SignUp, context: Context) -> SignUp:
    """Fill any free places from the waitlist and return the refreshed sign-up."""
    if row["status"] != "waitlisted":
        return row
    try:
        place_id = records.counter_id(row["shift_id"], row["role_id"])
        promoted = promote_waitlisted(place_id, context=context)
    except Busy:  # the periodic job will retry
        promoted = 0
    return (context.store.sign_ups.get(row["_id"]) or row) if promoted else row


def _prepare_sign_up(
    message: SignUpRequest,
    mode: PlacementMode,
    activity: Activity,
    context: Context,
    now: datetime,
    bookings: Bookings,
) -> UnsavedSignUp:
    """Check that one person may join one shift, allocate her place and build her sign-up.

    The changes to the counter and to her busy times are buffered in ``bookings``.
    """
    person = bookings.get_person(message.volunteer_id)
    if person is None:
        raise PersonNotYet()
    shift = find_shift(activity, message.shift_id)
    old = bookings.get_sign_up(id_from(message.shift_id, person["_id"]))
    current_role_id = old["role_id"] if old and old["status"] in rules.ACTIVE_STATUSES else None
    role = eligibility.choose_role(shift, message.role_id or current_role_id)
    _check_time(message, activity, shift, message.came_at or now, context.settings)
    organiser = message.organiser
    organiser_id = organiser.volunteer_id if organiser else None
    row = build_sign_up(organiser_id, activity, shift, role, person, old, now, context.settings)

    # An organiser may admit somebody from outside the activity's teams.
    is_admitted = message.walk_in or message.entered is not None
    requirements = load_requirements(activity, context)
    is_in_team = requirements.is_in_team(person)
    row["team_waived"] = (is_admitted or message.arrival is not None) and not is_in_team
    requirements.check(person, row)
    # Somebody who is waiting for a place may take an offered one, or come to the door.
    is_waiting = old is not None and old["status"] in ("waitlisted", "applied")
    if not ((message.stands_in_for or message.arrival) and is_waiting):
        rules.check_can_sign_up_again(old, walk_in=is_admitted)
    row |= _stand_in_fields(message)
    if message.shift_id in person.get("shown", ()):
        row["shows_code"] = True  # she has displayed the check-in code, so she may not use it

    wait_reason = None
    if message.arrival:
        check_can_arrive(row, person, context)
        wait_reason = arrivals.find_wait_reason(activity, message.arrival, is_in_team=is_in_team)
        mode = "door_applies" if wait_reason else "door"

    placement = allocate_place(row, old, mode, bookings.counters)
    busy = person["busy"]
    if placement.status == "accepted":
        busy = reserve_time(busy, row, organiser, context)
    bookings.set_busy(person["_id"], busy)  # even if unchanged, because this locks the person
    row |= {"status": placement.status, "queue": placement.queue}
    if message.arrival:
        arrival: Arrival = {**message.arrival, "waits_for": wait_reason}
        row |= note_arrival(row, old, arrival, message.check_in, context)
    if message.entered:
        # ``word`` is the stored name for how the volunteer confirmed.
        row["word"] = message.entered
    if message.remark:
        row |= questions.with_remark(row, message.remark)
    # Somebody whom an organiser entered gets her place like a walk-in, but is not flagged as one.
    row["marks"] += [
        mark for mark in placement.marks if not (message.entered and mark == "walk_in")
    ]

    extra: dict[str, Any] = {} if placement.position is None else {"position": placement.position}
    if organiser:
        extra |= organiser_attribution(organiser.volunteer_id, context.store, organiser.key_name)
    return UnsavedSignUp(row, old, extra, activity)


def _stand_in_fields(message: SignUpRequest) -> SignUpChanges:
    """Return the fields that say whose place the volunteer takes, if anybody's."""
    if message.stands_in_for:
        return {"stands_in_for": message.stands_in_for, "covering": message.covering}
    return {"covering": message.covering} if message.covering else {}


def save_prepared(
    pending: UnsavedSignUp,
    lessons: int,
    context: Context,
    bookings: Bookings,
) -> SignUp:
    """Save one sign-up. Its notification covers ``lessons`` lessons; 0 sends none."""
    row = pending.row
    state: SignUp = {**(pending.old or {}), **pending.row}
    extra = pending.extra | ({"lessons": lessons} if lessons > 1 else {})
    notice = placement_notice(
        EVENTS[row["status"]], state, pending.activity, context.settings, **extra
    )
    return bookings.save(row, pending.old, notice if lessons else None)


def _check_time(
    message: SignUpRequest,
    activity: Activity,
    shift: Shift,
    now: datetime,
    settings: ActivitySettings,
) -> None:
    """Check that the shift currently accepts this kind of sign-up."""
    if message.entered:
        eligibility.check_shift_active(activity, shift)
        eligibility.check_not_ended(shift, now)
    elif message.stands_in_for:  # also after sign-up has closed: the place is already given
        eligibility.check_shift_active(activity, shift)
        eligibility.check_not_started(shift, now)
    elif message.arrival:
        eligibility.check_joining(activity, shift, now, settings.window_of(shift)[0])
    elif message.walk_in:
        early = timedelta(minutes=settings.check_in_opens_minutes)
        eligibility.check_walk_in(activity, shift, now, early)
    else:
        eligibility.check_window(activity, shift, now, settings.zone)


def get_shift_activity(shift_id: str, store: Store) -> Activity:
    """Return the shift's activity. Raises NoSuchShift if it is unknown or a draft."""
    return _require_published(store.activities.get_by_shift(shift_id))


def _require_published(activity: Activity | None) -> Activity:
    if activity is None or activity["status"] == "draft":
        raise NoSuchShift()
    return activity


def needs_approval(activity: Activity, own: SignUp | None) -> bool:
    """Return whether a stand-in must apply. Someone on the waitlist needs no further decision."""
    return activity["mode"] == "organiser_chooses" and not (own and own["status"] == "waitlisted")


def _choose_placement_mode(
    activity: Activity, requests: list[SignUpRequest], bookings: Bookings
) -> PlacementMode:
    """Decide how places are given. A course or a family that does not fit waits as a whole.

    "first_come" accepts or waitlists each request by itself, and "waitlist" always waitlists.
    "walk_in" takes a free place ahead of the waitlist, and "over_places" may exceed the capacity.
    "stand_in" takes the offered place. "organiser_chooses" and "stand_in_applies" leave the sign-up
    pending.
    """
    message = requests[0]
    if message.walk_in or message.entered:
        return "over_places" if message.over_places else "walk_in"
    if message.stands_in_for:
        old = bookings.get_sign_up(id_from(message.shift_id, message.volunteer_id))
        return "stand_in_applies" if needs_approval(activity, old) else "stand_in"
    if activity["mode"] == "organiser_chooses":
        return "organiser_chooses"
    if len(requests) == 1:
        return "first_come"
    place_ids = []
    for lesson in requests:
        role = eligibility.choose_role(find_shift(activity, lesson.shift_id), lesson.role_id)
        place_ids.append(records.counter_id(lesson.shift_id, role["role_id"]))
    return "first_come" if bookings.counters.can_take_all(place_ids) else "waitlist"
