"""Turn one request into the sign-ups that it stands for, ready for sign_up.py to save.

A mother who brings two children gets three sign-ups, and a learner gets one for each remaining
lesson of her course. They are accepted together or wait together.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from services.activities.context import Context
from services.activities.core.programme.domain import courses, records
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.shown_texts import clean_form
from services.activities.core.sign_ups.domain import (
    agreements,
    eligibility,
    families,
    originals,
    questions,
    rules,
)
from services.activities.core.sign_ups.domain.records import (
    SignUp,
    SignUpChanges,
)
from services.activities.core.sign_ups.operations.guardians import find_guardian, require_guardian
from services.activities.core.sign_ups.operations.placement import (
    PlacementMode,
)
from services.activities.core.sign_ups.operations.sign_up_request import (
    PersonNotYet,
    SignUpRequest,
    UnsavedSignUp,
)
from services.activities.core.sign_ups.operations.single_sign_up import prepare_one_sign_up
from services.activities.core.sign_ups.store.bookings import Bookings
from shared.ids import id_from
from shared.refusal import Conflict, Forbidden


def prepare_sign_ups(
    message: SignUpRequest, context: Context, bookings: Bookings
) -> list[UnsavedSignUp]:
    """Allocate the requested place first, then those of the children or the other lessons.

    The caller must save each result or abort.
    """
    activity = require_published(bookings.get_activity(message.shift_id))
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
            unsaved.append(prepare_one_sign_up(request, mode, activity, context, now, bookings))
        except (Conflict, Forbidden) as refusal:
            if name := children.get(request.volunteer_id):
                raise families.MemberRefused.because(name, refusal) from refusal
            raise
    _add_form_and_family(unsaved, message, activity, context, bookings)
    return unsaved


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


def _choose_placement_mode(
    activity: Activity, requests: list[SignUpRequest], bookings: Bookings
) -> PlacementMode:
    """Decide how places are given. A course or a family that does not fit waits as a whole."""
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


def needs_approval(activity: Activity, own: SignUp | None) -> bool:
    """Return whether a stand-in must apply. Someone on the waitlist needs no further decision."""
    return activity["mode"] == "organiser_chooses" and not (own and own["status"] == "waitlisted")


def _add_form_and_family(
    unsaved: Sequence[UnsavedSignUp],
    message: SignUpRequest,
    activity: Activity,
    context: Context,
    bookings: Bookings,
) -> None:
    """Record the agreement, and add the responses and the guardian to each of the sign-ups."""
    children = message.children
    fields: SignUpChanges = {}
    if not message.organiser:  # people added by an organiser can answer later
        fields = _response_fields(message, activity, unsaved[0].old, context)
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


def _response_fields(
    message: SignUpRequest, activity: Activity, old: SignUp | None, context: Context
) -> SignUpChanges:
    """Validate the responses. A stand-in who was waiting or had applied keeps those given then."""
    is_waiting = old is not None and old["status"] in rules.ACTIVE_STATUSES
    if is_waiting and message.responses == questions.Responses():
        return {}
    form = questions.get_form(activity)
    shown = clean_form(form, context.store.database, context.today)
    return questions.validate_responses(shown, message.responses.as_shown(form, shown))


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
    together = {message.volunteer_id} if message.children else set()
    if message.came_at is None:
        return require_guardian(row, row["status"], bookings, together)
    fields = find_guardian(row, row["status"], bookings, together)
    return {"guardian_id": None} if fields is None else fields


def require_published(activity: Activity | None) -> Activity:
    if activity is None or activity["status"] == "draft":
        raise NoSuchShift()
    return activity
