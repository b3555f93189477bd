"""Put the correction form on an activity's page or a duty's month, and answer its submission."""

from collections.abc import Sequence

from flask import Response

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.past.past_corrections.operations.loading import load_shifts, log_reading
from services.activities.past.past_corrections.operations.saving import require_shifts
from services.activities.past.past_corrections.pages.form import (
    CorrectionForm,
    is_correction_request,
)
from services.activities.past.past_corrections.pages.view import CorrectionView
from shared.web import current


def correct_activity(activity: Activity, context: Context) -> Response | CorrectionView | None:
    """Return the redirect after saving, or else the form if the activity has anything to correct.

    Raises OutOfScope, and for a submission the reason why nothing can be corrected.
    """
    by = current()
    if not (is_correction_request() or by.reaches("organiser", activity["organisation_path"])):
        return None
    shifts = load_shifts([(activity, shift) for shift in activity["shifts"]], by, context)
    if len(activity["shifts"]) > 1 and activity["status"] == "published":
        shifts = [shift for shift in shifts if shift.entries]  # the page is about those to come
    if is_correction_request() and not shifts:
        shifts = require_shifts([shift["shift_id"] for shift in activity["shifts"]], by, context)
    log_reading(shifts, by, context)
    if not shifts:
        return None
    has_guests = len(shifts) == 1 and "duty_id" not in activity
    form = CorrectionForm(shifts, f"/organise/{activity['_id']}", context, has_guests=has_guests)
    return form.respond() or CorrectionView(form, context, is_month=False)


def correct_month(
    shifts: Sequence[tuple[Activity, Shift]], url: str, context: Context
) -> Response | CorrectionView | None:
    """Do the same for a month's recorded shifts. The caller has logged that she reads them."""
    recorded = [shift for shift in load_shifts(shifts, current(), context) if shift.is_recorded]
    if not recorded:
        return None
    form = CorrectionForm(recorded, url, context, has_guests=False)
    return form.respond() or CorrectionView(form, context, is_month=True)
