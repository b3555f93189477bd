"""Export activities as a table that another installation can import.

Past shifts are marked for import as archived activities, and future ones as drafts.
"""

from collections import Counter
from collections.abc import Iterator
from datetime import datetime, timedelta, tzinfo
from decimal import Decimal

from services.activities.context import Context
from services.activities.import_export.domain.rows import ARCHIVE
from services.activities.import_export.operations.columns import COLUMNS
from services.activities.import_export.store import count_attendees, iter_activities
from services.activities.programme.domain.records import Activity, Role, Shift
from shared.exports.archive import Cells, ExportTable, without
from shared.exports.exporter import Exporter, ExportScope
from shared.imports.columns import OWN_SOURCE
from shared.imports.organisations import OrganisationNames


def build_exporter(context: Context) -> Exporter:
    store, columns = context.store, without(COLUMNS, "starts", "ends", "map")
    return Exporter(
        "activities",
        lambda scope: [ExportTable("activities", columns, _rows(scope, context), "external_id")],
        store.copies.organisation,
        store.people.get,
        store.database,
        context.clock,
    )


def _rows(scope: ExportScope, context: Context) -> Iterator[Cells]:
    names = OrganisationNames(context.store.copies.within([scope.path]), scope.organisation_id)
    now, zone = context.clock(), context.settings.zone
    for activity in iter_activities(context.store.database, scope.path):
        longitude, latitude = point["coordinates"] if (point := activity["point"]) else (None, None)
        common = {
            **{
                key: activity.get(key)
                for key in ("title", "kind", "description", "risks", "address", "contact")
            },
            "latitude": latitude,
            "longitude": longitude,
            "organisation": names.label(activity["organisation_path"]),
            "source": OWN_SOURCE,
            "timezone": str(zone),
        }
        for index, cells in enumerate(_held_rows(activity, now, context)):
            totals = {} if index else _result_cells(activity)
            yield {**common, **cells, **totals, "external_id": activity["_id"], "past": ARCHIVE}
        for shift in activity["shifts"] if activity["status"] != "cancelled" else ():
            for role in shift["roles"] if shift["end"] > now and not shift["cancelled"] else ():
                yield {
                    **common,
                    **_role_cells(shift, role, zone),
                    "external_id": f"{activity['_id']}/planned",
                }


def _held_rows(activity: Activity, now: datetime, context: Context) -> Iterator[Cells]:
    """Yield a row per role of each shift that was held, or one row for an archive without times."""
    zone, start, end = context.settings.zone, activity["starts_at"], activity["ends_at"]
    if activity["status"] == "draft":
        return
    imported: Counter[datetime] = Counter()
    for session in activity.get("head_counts", ()):
        imported[session["start"]] += session["count"]
    if not activity["shifts"] and start and end:
        last_day = (end - timedelta(seconds=1)).astimezone(zone).date()
        yield {
            "date": start.astimezone(zone).date(),
            "end_date": last_day,
            "volunteers": imported.total() or None,
        }
    attendees = count_attendees(context.store.database, activity["_id"])
    until = (activity.get("cancelled_at") or now) if activity["status"] == "cancelled" else now
    for shift in activity["shifts"]:
        for role in shift["roles"] if shift["end"] <= until and not shift["cancelled"] else ():
            served = 0 if "gives" in role else attendees[shift["shift_id"], role["role_id"]]
            count = max(served, imported.pop(shift["start"], 0))
            yield {**_role_cells(shift, role, zone), "volunteers": count or None}


def _role_cells(shift: Shift, role: Role, zone: tzinfo) -> Cells:
    start, end = shift["start"].astimezone(zone), shift["end"].astimezone(zone)
    is_long = end - start >= timedelta(days=1)
    return {
        "date": start.date(),
        "times": f"{start:%H:%M}" if is_long else f"{start:%H:%M}-{end:%H:%M}",
        "hours": round((end - start) / timedelta(hours=1), 3),
        "role": role["name"],
        "places": role["places"],
        "gives": role.get("gives", "service"),
    }


def _result_cells(activity: Activity) -> Cells:
    cells: dict[str, object] = {"summary": activity.get("summary")}
    if results := activity.get("results"):
        cells |= {
            "guests": results["guests"],
            "goods": [f"{name}×{count}" for name, count in results["goods"].items()],
            "money": Decimal(results["fen"]) / 100,
        }
    return cells
