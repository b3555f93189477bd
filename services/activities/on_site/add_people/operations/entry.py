"""Add people to a shift, and check in those who are there."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import RollCallEntry, refused_outcome
from services.activities.core.attendance.operations.roll_call import Roll, call_roll
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.arrivals import arrival_state, has_left_door
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.rules import has_attendance
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.on_site.add_people.operations.admission import Admission, refuse
from services.activities.on_site.add_people.operations.lines import (
    LineOutcome,
    PersonLine,
    link_namesakes,
)
from services.activities.on_site.add_people.operations.places import PlaceGiver
from shared.refusal import Refusal
from shared.security.api_keys import PermissionMissing
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry

_TO_CHECK_IN = "to check in"  # a line's status until the roll call has decided it


@dataclass(frozen=True, slots=True)
class EnterPeople:
    """A request to add people to a shift.

    ``word`` records how they confirmed, such as "by phone". ``here`` also checks them in.

    ``over_places`` allows exceeding the role's capacity. ``dry_run`` previews without saving. With
    ``keeps_check_outs``, somebody who has checked out is not checked in again.
    """

    shift_id: str
    people: Sequence[PersonLine]
    by: Identity
    word: str
    role_id: str | None = None
    here: bool = False
    over_places: bool = False
    dry_run: bool = False
    keeps_check_outs: bool = False


def enter_people(message: EnterPeople, *, context: Context) -> list[LineOutcome]:
    """Return one outcome per line, in order. Raises NoSuchShift, OutOfScope."""
    activity = get_managed_activity_by_shift(message.shift_id, message.by, context.store)
    if message.here and message.by.key and "attendance:write" not in message.by.key.permissions:
        raise PermissionMissing(field="here", permission="attendance:write")
    admission = Admission(activity, message.shift_id, message.by, context, dry_run=message.dry_run)
    lines = link_namesakes(message.people, context.today)

    had_places: dict[int, bool] = {}

    def enter(index: int, person: Document, places: PlaceGiver) -> str:
        had_places[index] = _had_place(places.get_sign_up(person))
        return _sign_up(person, lines[index], message, places, context)

    admitted = admission.admit(dict(enumerate(lines)), enter)
    outcomes = [replace(row, had_place=had_places.get(at, False)) for at, row in admitted.items()]
    outcomes = _check_in(outcomes, message, context)
    return admission.conclude(lines, _mark_repeats(outcomes))


def _had_place(before: SignUp | None) -> bool:
    """Leave out a place from an earlier attempt of this request, which is "done" again."""
    return before is not None and before["status"] == "accepted" and not is_retry(before)


def _sign_up(
    person: Document, line: PersonLine, message: EnterPeople, places: PlaceGiver, context: Context
) -> str:
    """Sign the person up, and return "done", or "repeated" if there was nothing to change.

    With ``here``, the result may be left to the check-in, so somebody who already had a place can
    still be "done".
    """
    check_not_own_attendance(message.by.volunteer_id, person["_id"])
    request = SignUpRequest(
        shift_id=message.shift_id,
        volunteer_id=person["_id"],
        role_id=line.role_id or message.role_id,
        remark=line.remark,
        organiser=message.by,
        entered=message.word,
        over_places=message.over_places,
    )
    before = places.get_sign_up(person)
    had_place = _had_place(before)
    if before is None or before["status"] != "accepted":
        places.give_place(person, request, context.clock() if message.here else None)
    # ``open`` is her current check-in, so attendance without one means that she has checked out.
    has_left = before is not None and has_attendance(before) and not before["open"]
    if before and not had_place and arrival_state(before) == "waiting":
        # Her new place has made her check-in at the door count.
        has_left = has_left_door(before)
        if before["status"] != "accepted" and not has_left:
            return "done"
    if not message.here or (has_left and message.keeps_check_outs):
        return "repeated" if had_place else "done"
    if not message.dry_run:
        return _TO_CHECK_IN
    if before and had_place:  # ``give_place`` has checked the others
        places.check_attendance(before, context.clock())
        return "repeated" if before["open"] else "done"
    return "done"


def _check_in(
    outcomes: Sequence[LineOutcome], message: EnterPeople, context: Context
) -> list[LineOutcome]:
    """Check in those who are there with one roll call, and return the outcomes after it."""
    calls = {
        index: RollCallEntry("in", volunteer_id=outcome.person["_id"])
        for index, outcome in enumerate(outcomes)
        if outcome.person and outcome.status == _TO_CHECK_IN
    }
    called = list(outcomes)
    if not calls:
        return called
    try:
        results = call_roll(Roll(message.shift_id, [*calls.values()], message.by), context=context)
    except Refusal as refusal:  # the places are saved, so the request as a whole is not refused
        results = [refused_outcome(refusal)] * len(calls)
    for index, result in zip(calls, results, strict=True):
        if result.refusal:
            called[index] = refuse(outcomes[index], result.refusal)
        else:
            called[index] = replace(outcomes[index], status=result.status)
    return called


def _mark_repeats(outcomes: Sequence[LineOutcome]) -> list[LineOutcome]:
    """Count each person once: her first line says whether anything was done, the others repeat."""
    uncounted_ids = {row.person["_id"] for row in outcomes if row.person and row.status == "done"}
    marked = []
    for outcome in outcomes:
        status = outcome.status
        if outcome.person:
            status = "done" if outcome.person["_id"] in uncounted_ids else "repeated"
            uncounted_ids.discard(outcome.person["_id"])
        marked.append(replace(outcome, status=status))
    return marked
