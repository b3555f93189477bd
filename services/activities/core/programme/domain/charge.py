"""Decide whether an activity's person in charge still has that power.

An organiser's charge ends with the role through which she had it. The activity goes on naming her,
as a record, but she reads none of its rosters until the office keeps her in charge.
"""

from typing import Any

from services.activities.core.programme.domain.records import Activity, ActivityChanges

IN_FORCE = {"charge_ended": {"$ne": True}}


def charge_holder_id(activity: Activity) -> str | None:
    """Return the id of the person in charge, unless her charge has ended."""
    return None if activity.get("charge_ended") else activity["person_in_charge_id"]


def led_by(holder_id: str | None) -> dict[str, Any]:
    """Build the filter for the activities of which this person is still in charge."""
    return {"person_in_charge_id": holder_id or "", **IN_FORCE}


def inherited_charge(source: Activity, person_in_charge_id: str) -> ActivityChanges:
    """Return what a copy takes over, so that copying an activity renews no charge that ended."""
    fields: ActivityChanges = {}
    if source["person_in_charge_id"] != person_in_charge_id:
        return fields
    if "in_charge_since" in source:
        fields["in_charge_since"] = source["in_charge_since"]
    if source.get("charge_ended"):
        fields["charge_ended"] = True
        fields["in_charge_gone"] = True
    return fields
