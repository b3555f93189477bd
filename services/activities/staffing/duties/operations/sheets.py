"""Open a month for its duty sheet, and leave a person's name off everything that is shared."""

from datetime import date

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.members import NotAMember, build_entry
from services.activities.staffing.duties.operations.months import (
    change_month,
    get_editable,
    open_month,
)
from shared.security.auth import Identity


def open_sheet(duty_id: str, first: date, by: Identity, *, context: Context) -> Month:
    """Return the month and log the read. Raises the errors of get_editable and open_month."""
    get_editable(duty_id, by, context)
    return open_month(duty_id, first, by, context=context)


def set_named(
    duty_id: str, first: date, volunteer_id: str, by: Identity, *, is_named: bool, context: Context
) -> None:
    """Make or take back this duty's choice to leave a name off. Raises NotAMember."""

    def change(month: Month, session: ClientSession) -> None:
        if volunteer_id not in month.people:
            raise NotAMember()
        entries = month.entries_of("unnamed", volunteer_id)
        if is_named:
            context.store.duty_entries.delete(entries, session)
        elif not entries:
            entry = build_entry("unnamed", month, volunteer_id, context)
            context.store.duty_entries.put([entry], session)
        context.store.left_off_names.publish(context.clock(), session)

    change_month(duty_id, first, by, change, context)
