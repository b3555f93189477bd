"""Open a month of a duty or a weekly series as a sheet of attendance."""

from datetime import date

from services.activities.context import Context
from services.activities.past.back_entries.domain.lines import list_service_roles
from services.activities.past.back_entries.operations.sheets import Sheet, build_sheet
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.operations.rota_attendance import add_listed
from services.activities.staffing.duties.operations.sheets import open_sheet
from shared.security.auth import Identity


def open_attendance(
    duty_id: str, first: date, by: Identity, *, context: Context
) -> tuple[Month, Sheet]:
    """Return the month and its sheet, and log the read. Raises the errors of ``open_sheet``.

    On a duty, some scan and some sign the paper, so a person who did not scan is not yet absent.
    """
    month = open_sheet(duty_id, first, by, context=context)
    shifts = {
        cell.shift_id: (cell.activity, cell.shift)
        for cell in month.cells
        if list_service_roles(cell.shift)
    }
    rows = [row for row in month.sign_ups.values() if row["shift_id"] in shifts]
    sheet = build_sheet([*shifts.values()], rows, context, trusts_no_shows=False)
    return month, add_listed(sheet, month, context)
