"""Export activities as a table that another installation can import.

Past shifts are marked for import as archived activities, and future ones as drafts.

A row is a dict by the names of the importer's COLUMNS. The importer joins the rows of one
``external_id`` into an activity, and ``source`` tells it that Kindhours wrote the file. A duty
(值班) is a weekly pattern of shifts, each of whose days is an activity with a ``duty_id``.
"""

from collections import Counter
from collections.abc import Iterator
from datetime import datetime, timedelta, tzinfo
from functools import partial
from itertools import islice

from services.activities.context import Context
from services.activities.core.programme.domain.held_dates import DAY_PART_LABELS, get_held_dates
from services.activities.core.programme.domain.records import Activity, Role, Shift
from services.activities.staffing.duties.domain.pattern import month_key
from services.activities.staffing.duties.domain.records import Duty
from services.activities.workspace.import_export.domain.rows import ARCHIVE, TEXT_COLUMNS
from services.activities.workspace.import_export.operations.columns import COLUMNS
from services.activities.workspace.import_export.operations.results import result_cells
from services.activities.workspace.import_export.operations.settings import SettingCells
from services.activities.workspace.import_export.store import (
    Attendees,
    count_activities,
    count_attendees,
    iter_activities,
)
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.exports.archive import Cells, ExportFile, ExportTable, format_person, without
from shared.exports.counts import RecordCounter
from shared.exports.exporter import Exporter, ExportScope
from shared.imports.columns import OWN_SOURCE
from shared.imports.organisations import OrganisationNames
from shared.pages import Bilingual
from shared.replicas.records import OrganisationReplica
from shared.spreadsheets import write_xlsx
from shared.web.problems import language

_Names = OrganisationNames[OrganisationReplica]
_ACTIVITIES_PER_QUERY = 100
_DUTY_HEADINGS = (
    (
        *("名称", "主办单位", "地点", "周几", "时间", "每班人数", "节假日照常"),
        *("开始日期", "结束日期", "每人每月上限"),
    ),
    (
        *("Title", "Host", "Location", "Weekdays", "Times", "People per shift", "On holidays"),
        *("First day", "Last day", "Monthly limit"),
    ),
)
_DUTY_PEOPLE_HEADINGS = (
    ("值班", "主办单位", "志愿者", "类别", "周几有空", "每月上限", "开始日期", "结束日期"),
    ("Duty", "Host", "Volunteer", "Record", "Weekdays", "Monthly limit", "First day", "Last day"),
)
_ENTRY_LABELS = {"member": ("值班人员", "member"), "leave": ("请假", "leave")}


def build_exporter(context: Context) -> Exporter:
    store = context.store
    # These columns are only other ways for an office's own sheet to state dates and locations.
    columns = without(COLUMNS, "starts", "ends", "map", "year")

    def files(scope: ExportScope) -> Iterator[ExportTable | ExportFile]:
        names = OrganisationNames(store.replicas.within([scope.path]), scope.organisation_id)
        yield ExportTable("activities", columns, _rows(scope.path, names, context), "external_id")
        yield from _duty_files(scope.path, names, context)

    wording = Bilingual("{:,}项活动", "{:,} [activity|activities]")
    counters = {"activities": RecordCounter(wording, partial(count_activities, store.database))}
    return Exporter(
        "activities", files, store.replicas.organisation, store.people.get, context, counters
    )


def _duty_files(path: str, names: _Names, context: Context) -> Iterator[ExportFile]:
    """Yield the duties' settings, people and leave, as files for reading and not for import.

    Assignments to shifts are not exported.
    """
    index = int(language() != "zh")  # into the (Chinese, English) pairs
    duties = context.store.duties.list_within([path])
    rows = [
        [
            *(duty["title"], names.label(duty["organisation_path"]), duty["address"]),
            _format_weekdays(duty["weekdays"], index),
            " ".join(f"{time['start']}-{time['end']}" for time in duty["times"]),
            duty["places"],
            (("否", "no"), ("是", "yes"))[duty["on_holidays"]][index],
            *(duty["starts_on"], duty["ends_on"], duty["monthly_limit"]),
        ]
        for duty in duties
    ]
    if rows:
        yield ExportFile("records/duties.xlsx", write_xlsx(_DUTY_HEADINGS[index], rows, "duties"))
    if people := [row for duty in duties for row in _duty_people(duty, names, index, context)]:
        content = write_xlsx(_DUTY_PEOPLE_HEADINGS[index], people, "duty-people")
        yield ExportFile("records/duty-people.xlsx", content)


def _duty_people(duty: Duty, names: _Names, index: int, context: Context) -> Iterator[list[object]]:
    entries = context.store.duty_entries.list_for_month(duty["_id"], month_key(context.today))
    people = context.store.people.get_many({entry["volunteer_id"] for entry in entries})
    for entry in entries:
        if entry["kind"] in _ENTRY_LABELS and (person := people.get(entry["volunteer_id"])):
            yield [
                *(duty["title"], names.label(duty["organisation_path"]), format_person(person)),
                _ENTRY_LABELS[entry["kind"]][index],
                _format_weekdays(entry.get("weekdays", []), index),
                *map(entry.get, ("monthly_limit", "first_day", "last_day")),
            ]


def _format_weekdays(keys: list[str], index: int) -> str:
    return " ".join(labels[index] for key, labels in WEEKDAYS.items() if key in keys)


def _with_attendees(path: str, context: Context) -> Iterator[tuple[Activity, Attendees]]:
    activities = iter_activities(context.store.database, path)
    while batch := list(islice(activities, _ACTIVITIES_PER_QUERY)):
        attendees = count_attendees(context.store.database, [row["_id"] for row in batch])
        yield from ((activity, attendees) for activity in batch)


def _rows(path: str, names: _Names, context: Context) -> Iterator[Cells]:
    """Yield each activity's rows: first its past shifts, as an archive, then its planned ones."""
    now = context.clock()
    zone = context.settings.zone
    settings = SettingCells(context.store, names, path, context.today)
    for activity, attendees in _with_attendees(path, context):
        longitude, latitude = point["coordinates"] if (point := activity["point"]) else (None, None)
        common = {
            **{name: activity.get(name) for name in TEXT_COLUMNS},
            "latitude": latitude,
            "longitude": longitude,
            "organisation": names.label(activity["organisation_path"]),
            "source": OWN_SOURCE,
            "timezone": str(zone),
            **settings.write(activity, zone),
        }
        for index, cells in enumerate(_held_rows(activity, attendees, now, context)):
            # The importer accepts an activity's totals in only one of its rows.
            totals = {} if index else result_cells(activity)
            yield {**common, **cells, **totals, "external_id": activity["_id"], "past": ARCHIVE}
        if activity["status"] == "cancelled":
            continue
        for shift in activity["shifts"]:
            if shift["end"] <= now or shift["cancelled"]:
                continue
            for role in shift["roles"]:
                yield {
                    **common,
                    **_role_cells(activity, shift, role, zone),
                    # The suffix makes these rows a second activity. The importer cuts it off at "/"
                    # to recognise an activity of its own installation.
                    "external_id": f"{activity['_id']}/planned",
                }


def _held_rows(
    activity: Activity, attendees: Attendees, now: datetime, context: Context
) -> Iterator[Cells]:
    """Yield a row per role of each shift that was held, or one row for an archive without times."""
    zone = context.settings.zone
    if activity["status"] == "draft":
        return
    # An imported activity has no sign-ups, only the numbers of volunteers that its file stated.
    imported: Counter[datetime] = Counter()
    for session in activity.get("head_counts", ()):
        imported[session["start"]] += session["count"]
    # The first and last day, month or year. ``day_part`` is a word such as "morning", which is
    # written with its Chinese label.
    if dates := get_held_dates(activity, zone):
        part = activity.get("day_part")
        yield {
            "date": dates[0],
            "end_date": dates[1],
            "times": part and DAY_PART_LABELS[part][0],
            "volunteers": imported.total() or None,
        }
    until = (activity.get("cancelled_at") or now) if activity["status"] == "cancelled" else now
    for shift in activity["shifts"]:
        # A duty's shift counts as held only if somebody attended it.
        if "duty_id" in activity and shift["shift_id"] not in activity.get("staffed_shift_ids", ()):
            continue
        if shift["end"] > until or shift["cancelled"]:
            continue
        for role in shift["roles"]:
            # Only a role that is not service has ``gives``. An imported head count covers the
            # whole shift, so ``pop`` gives it to the first role alone.
            served = 0 if "gives" in role else attendees[shift["shift_id"], role["role_id"]]
            count = max(served, imported.pop(shift["start"], 0))
            yield {**_role_cells(activity, shift, role, zone), "volunteers": count or None}


def _role_cells(activity: Activity, shift: Shift, role: Role, zone: tzinfo) -> Cells:
    start = shift["start"].astimezone(zone)
    end = shift["end"].astimezone(zone)
    # An import would ask whether the end of 09:00-05:00 is in the afternoon, so such a shift
    # is written as its start and its hours.
    is_long = end - start >= timedelta(days=1) or (end.date() > start.date() and start.hour <= 12)
    parallel = [
        row
        for row in activity["shifts"]
        if (row["start"], row["end"]) == (shift["start"], shift["end"])
    ]
    return {
        "date": start.date(),
        "times": f"{start:%H:%M}" if is_long else f"{start:%H:%M}-{end:%H:%M}",
        "hours": round((end - start) / timedelta(hours=1), 3),
        "role": role["name"],
        "places": role["places"],
        "gives": role.get("gives", "service"),
        "fewest_places": role.get("minimum"),
        # Without this number, the importer would join shifts with equal times into one.
        "parallel_shift": parallel.index(shift) + 1 if len(parallel) > 1 else None,
    }
