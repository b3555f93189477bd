"""Open a month for its duty sheet, and leave a person's name off everything that is shared."""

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

    def change(month: Month, session: ClientSession) -> None:
        if volunteer_id not in month.people:
            raise NotAMember()
        person = month.people[volunteer_id]
        is_ending = is_named and is_left_off(person, left_off_names.ids())
        if is_ending and not may_name_again(person, by):
            raise NameStaysOff()
        at = context.clock()
        for key in sorted(merged_profile_ids(person)):
            left_off_names.request_choice(
                key, is_left_off=not is_named, by=by.volunteer_id, at=at, session=session
            )
        left_off_names.publish(at, session)

    change_month(duty_id, first, by, change, context)
