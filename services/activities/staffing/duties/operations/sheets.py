"""Open a month for its duty sheet, and leave a person's name off everything that is shared."""

import time
from datetime import date

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.members import NotAMember
from services.activities.staffing.duties.operations.months import (
    change_month,
    get_editable,
    open_month,
)
from shared.people.profiles import merged_profile_ids
from shared.people.shared_names import is_left_off
from shared.refusal import Forbidden
from shared.security.auth import Identity

_OWNER_WAIT_SECONDS = 3
_POLL_SECONDS = 0.05


class NameStaysOff(Forbidden):
    zh = "只有她本人或她所在组织的妇联干部可以恢复显示姓名。"
    en = "Only the volunteer herself or her coordinator can have her named again."


def may_name_again(person: VolunteerReplica, by: Identity) -> bool:
    is_own = by.volunteer_id == person["_id"]
    return is_own or by.reaches("coordinator", person["organisation_path"])


def open_sheet(duty_id: str, first: date, by: Identity, *, context: Context) -> Month:
    """Return the month and log the read. Raises the errors of get_editable and open_month."""
    get_editable(duty_id, by, context)
    return open_month(duty_id, first, by, context=context)


def set_named(
    duty_id: str, first: date, volunteer_id: str, by: Identity, *, is_named: bool, context: Context
) -> None:
    """Leave a name off shared lists, or end that. Raises NotAMember, NameStaysOff."""
    left_off_names = context.store.left_off_names

    def change(month: Month, session: ClientSession) -> VolunteerReplica | None:
        """Return her replica if her name is newly left off."""
        if volunteer_id not in month.people:
            raise NotAMember()
        person = month.people[volunteer_id]
        was_left_off = is_left_off(person, left_off_names.ids())
        if is_named and was_left_off and not may_name_again(person, by):
            raise NameStaysOff()
        at = context.clock()
        for key in sorted(merged_profile_ids(person)):
            left_off_names.request_choice(
                key, is_left_off=not is_named, by=by.volunteer_id, at=at, session=session
            )
        left_off_names.publish_profiles(merged_profile_ids(person), at, session)
        return None if is_named or was_left_off else person

    if person := change_month(duty_id, first, by, change, context):
        _wait_for_owner(person, context)


def _wait_for_owner(person: VolunteerReplica, context: Context) -> None:
    """Wait briefly until her record has the choice, so that a Move out right after it has it too.

    The choice is saved here already, and reaches a stopped volunteers service when that returns.
    """
    changed = {"_id": person["_id"], "revision": {"$gt": person["revision"]}}
    deadline = time.monotonic() + _OWNER_WAIT_SECONDS
    while time.monotonic() < deadline and not context.store.people.rows.count_documents(changed):
        time.sleep(_POLL_SECONDS)
