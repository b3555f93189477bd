"""Build the empty cells of an activity: one per role of each shift that is held."""

from collections.abc import Iterator
from datetime import datetime

from services.activities.duties.domain import pattern
from services.activities.duties.domain.month import Cell
from services.activities.invitations.domain import weekly_slots
from services.activities.programme.domain.lifecycle import get_planned_end
from services.activities.programme.domain.records import Activity
from services.activities.sign_ups.domain.edit_effects import is_held
from services.activities.sign_ups.domain.eligibility import Requirements


def build_cells(
    activity: Activity, requirements: Requirements, can_edit: bool, now: datetime
) -> Iterator[Cell]:
    zone = requirements.zone
    # A course's lessons are taken together, not one by one.
    is_open = can_edit and activity["status"] == "published" and not activity.get("course")
    for shift in activity["shifts"]:
        start = shift["start"].astimezone(zone)
        end = shift["end"].astimezone(zone)
        if activity.get("voided") or not is_held(activity, shift):
            continue
        for role in shift["roles"]:
            by_time = f"{pattern.weekday_key(start)} {start:%H:%M} {role['name']}"
            yield Cell(
                activity_id=activity["_id"],
                shift=shift,
                role_id=role["role_id"],
                role=role["name"],
                start=start,
                end=end,
                planned_end=get_planned_end(activity, shift).astimezone(zone),
                places=role["places"],
                slot=role.get("origin", by_time) if activity.get("duty_id") else by_time,
                day_parts=weekly_slots(shift, zone),
                requirements=requirements,
                is_open=is_open and end > now,
            )
