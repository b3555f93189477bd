"""The rota of a series: one row per person, one column per shift."""

from dataclasses import dataclass
from datetime import datetime

from services.activities.context import Context
from services.activities.core.programme.operations import (
    can_manage_activity,
    require_managed_activity,
)
from services.activities.core.programme.store.series import series_of
from services.activities.core.sign_ups.domain.eligibility import format_local_time
from services.activities.core.sign_ups.domain.roster_rows import EXPORTED_STATUSES
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.core.sign_ups.operations.roster_access import (
    Criteria,
    authorise_roster,
    log_roster_access,
)
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.spreadsheets import write_csv, write_xlsx

MAX_ROTA_WEEKS = 27  # an activity and the 26 repeats that can be created at once
MAX_CELLS = 50_000
_STATUSES = (*ACTIVE_STATUSES, "no_show")


class RotaTooLarge(Conflict):
    zh = "值班表超过{limit}格（人数×场次），请改用花名册导出。"
    en = "The rota has more than {limit} cells (people × shifts). Export the roster instead."


@dataclass(slots=True)
class RotaShift:
    activity_id: str
    shift_id: str
    start: datetime
    end: datetime
    places: int
    taken: int = 0


@dataclass(frozen=True, slots=True)
class RotaCell:
    role: str
    status: str


@dataclass(slots=True)
class RotaPerson:
    volunteer_id: str
    number: str
    name: str
    name_key: str  # the name's pinyin, for sorting
    cells: list[RotaCell | None]  # in the order of the rota's shifts
    total: int = 0  # shifts with a place


@dataclass(frozen=True, slots=True)
class Rota:
    title: str
    shifts: list[RotaShift]
    people: list[RotaPerson]
    next_activity_id: str | None  # the first week beyond MAX_ROTA_WEEKS


def read_rota(activity_id: str, by: Identity, form: str = "page", *, context: Context) -> Rota:
    """Return the rota from this week on, for the weeks that the caller manages; log the access.

    ``form`` is the output format that the access log records.
    Raises NoSuchActivity, OutOfScope, RotaTooLarge.
    """
    store = context.store
    activity = require_managed_activity(activity_id, by, store=store)
    series_id = series_of(activity)
    managed = [
        week
        for week in store.series.list_activities(series_id, activity["starts_at"])
        if week["status"] not in ("draft", "cancelled") and can_manage_activity(by, week)
    ]
    weeks = managed[:MAX_ROTA_WEEKS]
    later = managed[MAX_ROTA_WEEKS:]
    shifts = [
        RotaShift(
            week["_id"],
            shift["shift_id"],
            shift["start"],
            shift["end"],
            sum(role["places"] for role in shift["roles"]),
        )
        for week in weeks
        for shift in week["shifts"]
        if shift["cancelled"] is None
    ]
    columns = {shift.shift_id: index for index, shift in enumerate(shifts)}
    people: dict[str, RotaPerson] = {}
    for row in store.rosters.list_for_rota(list(columns), _STATUSES):
        key = row["volunteer_id"]
        column = columns[row["shift_id"]]
        if key not in people:
            people[key] = RotaPerson(
                key, row["number"], row["name"], row["name_key"], [None] * len(shifts)
            )
            if len(people) * len(shifts) > MAX_CELLS:
                raise RotaTooLarge(limit=MAX_CELLS)
        people[key].cells[column] = RotaCell(row["role"], row["status"])
        # A no-show had a place. Applicants and the waitlist are shown, but not counted.
        if row["status"] in ("accepted", "no_show"):
            people[key].total += 1
            shifts[column].taken += 1
    # The whole rota is logged as one read of this activity's roster, with 0 unmasked phones.
    criteria = Criteria(activity_id=activity_id)
    access = authorise_roster(criteria, by, context=context)
    log_roster_access(criteria, access, by, form, len(people), 0, context)
    by_name = sorted(people.values(), key=lambda person: (person.name_key, person.number))
    return Rota(activity["title"], shifts, by_name, later[0]["_id"] if later else None)


def export_rota(
    activity_id: str, by: Identity, form: str, language: str, *, context: Context
) -> bytes:
    """Return the rota as "csv" or "xlsx". Raises the errors of read_rota."""
    rota = read_rota(activity_id, by, form, context=context)
    index = int(language != "zh")  # into the (Chinese, English) pairs

    def text(cell: RotaCell | None) -> str:
        if cell is None:
            return ""
        status = EXPORTED_STATUSES[cell.status][index]
        return cell.role if cell.status == "accepted" else f"{cell.role} ({status})"

    columns = [
        *(("编号", "姓名", "录取场次"), ("number", "name", "shifts accepted"))[index],
        *(format_local_time(shift.start, context.zone) for shift in rota.shifts),
    ]
    rows = [[row.number, row.name, row.total, *map(text, row.cells)] for row in rota.people]
    if form == "csv":
        return write_csv(columns, rows)
    return write_xlsx(columns, rows, ("排班表", "Rota")[index])
