"""The view model of a month's sign-in sheet, which hangs on the wall of the duty room."""

from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import get_planned_end
from services.activities.on_site.sign_in_sheets.operations import NUMBER_DIGITS
from services.activities.on_site.sign_in_sheets.views import printed_name, signature_note
from services.activities.past.back_entries.operations.sheets import Sheet, ShiftSheet
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.pages import labels
from shared.pages.words import end_time, short_date, weekday_name
from shared.web.problems import language

_MAX_BLANK_ROWS = 10  # for the free places of one shift


class PrintedShift(NamedTuple):
    """A shift's rows on the wall: each has a name and a note, or is blank for a free place."""

    day: str
    times: str
    rows: list[tuple[str, str]]  # (name, note in the signature cell)


class WallSheet(NamedTuple):
    title: str
    host: str
    month_name: str
    shifts: list[PrintedShift]


def build_wall_sheet(month: Month, sheet: Sheet, context: Context) -> WallSheet:
    return WallSheet(
        title=month.title,
        host=context.store.replicas.known_organisation(month.duty["organisation_id"])["name"],
        month_name=labels.month_name(month.first),
        shifts=[_build_printed_shift(row, sheet, context) for row in sheet.shifts],
    )


def _build_printed_shift(row: ShiftSheet, sheet: Sheet, context: Context) -> PrintedShift:
    """List the planned people in the order of the page, then blank rows for the free places.

    ``sheet.shared_names`` has the names that may be shown outside the office. Anybody else is
    identified by the end of her volunteer number, which also tells namesakes apart.
    """
    start = row.shift["start"].astimezone(context.zone)
    end = get_planned_end(row.activity, row.shift).astimezone(context.zone)
    namesakes = labels.distinct_names(sheet.people[key] for key in sheet.shared_names)
    rows = []
    for place in row.places:
        # A stand-in's place names the planned person in ``replaces_id``, who is printed instead.
        if place.is_planned or place.replaces_id:
            key = place.replaces_id or place.volunteer_id
            ending = sheet.people[key]["number"][-NUMBER_DIGITS:]
            name = sheet.shared_names.get(key)
            if name and namesakes[key] != name:
                name = f"{name} …{ending}"
            person = {"name": name, "number_ending": ending}
            rows.append((printed_name(person, language()), signature_note(person, language())))
    free = sum(role["places"] for role in row.shift["roles"]) - len(rows)
    rows += [("", "")] * min(max(free, not rows), _MAX_BLANK_ROWS)  # at least one row per shift
    day = f"{short_date(start.date(), start.date())} {weekday_name(start.date())}"
    return PrintedShift(day, f"{start:%H:%M}–{end_time(start, end)}", rows)
