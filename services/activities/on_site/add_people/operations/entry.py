"""Add people to a shift, line by line, and check in those who are there."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from services.activities.context import Context
from services.activities.core.attendance.domain.roll_call import RollCallEntry
from services.activities.core.attendance.operations.roll_call import Roll, call_roll
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain.arrivals import arrival_state, has_left_door
from services.activities.core.sign_ups.domain.families import GuardianNotSignedUp
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
)
from services.activities.core.sign_ups.domain.rules import has_attendance
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.on_site.add_people.operations.admission import Admission
from services.activities.on_site.add_people.operations.lines import (
    LineOutcome,
    PersonLine,
    link_namesakes,
)
from shared.security.api_keys import PermissionMissing
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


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
    admission.preload(lines)
    entered_ids: set[str] = set()

    def enter(line: PersonLine, person: Document) -> str:
        if person["_id"] in entered_ids:
            return "repeated"
        outcome = _sign_up(person, line, message, admission, context)
        entered_ids.add(person["_id"])
        return outcome

    def process(index: int) -> LineOutcome:
        line = lines[index]
        return admission.process(line, index, partial(enter, line))

    entries = [process(index) for index in range(len(message.people))]
    for index, entry in enumerate(entries):
        if isinstance(entry.refusal, GuardianNotSignedUp):  # the guardian may be on a later line
            entries[index] = process(index)
    admission.log_access(message.shift_id, entries)
    return entries


def _sign_up(
    person: Document, line: PersonLine, message: EnterPeople, admission: Admission, context: Context
) -> str:
    """Sign the person up, and check them in if they are on site.

    Returns "done", or "repeated" if there was nothing to change. With ``here``, that is the result
    of the check-in, so somebody who already had a place can still be "done". In a preview,
    ``give_place`` rolls its writes back.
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
    before = context.store.sign_ups.get_for_shift(message.shift_id, person["_id"])
    # A place from an earlier attempt of this same request is reported as "done" again.
    had_place = before is not None and before["status"] == "accepted" and not is_retry(before)
    if before is None or before["status"] != "accepted":
        admission.give_place(person, request, context.clock() if message.here else None)
    # ``open`` is her current check-in, so attendance without one means that she has checked out.
    has_left = before is not None and has_attendance(before) and not before["open"]
    if before and not had_place and arrival_state(before) == "waiting":
        # Her new place has made her check-in at the door count.
        has_left = has_left_door(before)
        if before["status"] != "accepted" and not has_left:
            return "done"
    if message.dry_run or not message.here or (has_left and message.keeps_check_outs):
        return "repeated" if had_place else "done"
    call = RollCallEntry("in", volunteer_id=person["_id"])
    [outcome] = call_roll(Roll(message.shift_id, [call], message.by), context=context)
    if outcome.refusal:
        raise outcome.refusal
    return outcome.status
