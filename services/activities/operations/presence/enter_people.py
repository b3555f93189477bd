"""Let an organiser add a list of people to a shift, in advance or on site.

Existing volunteers are matched by name, phone or volunteer number. Others are registered by name,
and their hours are held until staff confirm their identity.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from services.activities.context import Context
from services.activities.domain.attendance import check_not_own_attendance
from services.activities.domain.roll import RollCallEntry
from services.activities.operations.permissions import get_managed_activity_by_shift
from services.activities.operations.presence.admission import Admission, LineOutcome, PersonLine
from services.activities.operations.presence.call_roll import Roll, call_roll
from services.activities.operations.sign_ups.sign_up import SignUpRequest
from shared.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class EnterPeople:
    """A request to add people to a shift.

    ``word`` records how they confirmed, such as "by phone". ``here`` also checks them in.

    ``over_places`` allows exceeding the role's capacity. ``dry_run`` previews without saving.
    """

    shift_id: str
    people: Sequence[PersonLine]
    by: Identity
    word: str
    role_id: str | None = None
    here: bool = False
    over_places: bool = False
    dry_run: bool = False


def enter_people(message: EnterPeople, *, context: Context) -> list[LineOutcome]:
    """Return one outcome per line, in order. Raises NoSuchShift, OutOfScope."""
    activity = get_managed_activity_by_shift(message.shift_id, message.by, context.store)
    admission = Admission(activity, message.shift_id, message.by, context, dry_run=message.dry_run)
    entered_ids: set[str] = set()

    def enter(person: Document) -> str:
        if person["_id"] in entered_ids:
            return "repeated"
        outcome = _sign_up(person, message, admission, context)
        entered_ids.add(person["_id"])
        return outcome

    entries = [admission.process(line, index, enter) for index, line in enumerate(message.people)]
    admission.log_access(message.shift_id, entries)
    return entries


def _sign_up(person: Document, message: EnterPeople, admission: Admission, context: Context) -> str:
    """Sign the person up, and check them in if they are on site."""
    check_not_own_attendance(message.by.volunteer_id, person["_id"])
    request = SignUpRequest(
        shift_id=message.shift_id,
        volunteer_id=person["_id"],
        role_id=message.role_id,
        signed_up_by=message.by.volunteer_id,
        entered=message.word,
        over_places=message.over_places,
    )
    before = context.store.sign_ups.get_for_shift(message.shift_id, person["_id"])
    had_place = before is not None and before["status"] == "accepted" and not is_retry(before)
    if not had_place:
        admission.give_place(person, request, context.clock() if message.here else None)
    if message.dry_run or not message.here:
        return "repeated" if had_place else "done"
    call = RollCallEntry("in", volunteer_id=person["_id"])
    [outcome] = call_roll(Roll(message.shift_id, [call], message.by), context=context)
    if outcome.refusal:
        raise outcome.refusal
    return outcome.status
