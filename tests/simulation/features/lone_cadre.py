"""The administrator removes her colleagues, and at once records an activity with herself in it.

No orphan: other people's hours do not wait for a colleague who has gone. No gain: her own do.
"""

from datetime import timedelta

from tests.simulation.feature import Feature
from tests.simulation.features.picking import people_where
from tests.simulation.violations import Violation

feature = Feature(needs=["batches"])


def _remove_colleagues(county, host):
    """Remove the other coordinators at and above the host. Return whether there were any."""
    cadre = county.administrator
    colleagues = [row for row in county.staff("coordinator", host.id) if row is not cadre]
    for colleague in colleagues:
        for grant in county.profile(colleague)["grants"]:
            route = f"DELETE grants/{colleague.id}/{grant['role']}/{grant['organisation_id']}"
            county.call(cadre, route)
    county.bus.settle()
    county.expire_tokens()
    return bool(colleagues)


@feature.action(weight=1)
def record_after_colleagues_left(county, turn):
    cadre = county.administrator
    host = turn.pick("host", county.organisations)
    volunteers = people_where(county, {"status": "active", "grants.0": {"$exists": False}})
    person = turn.pick("person", volunteers)
    days = turn.pick("days ago", range(1, 15))
    turn.say(f"{cadre} removes her colleagues over {host}, and logs herself and {person} there")
    had_colleagues = _remove_colleagues(county, host)
    start = (county.now - timedelta(days=days)).replace(minute=0, second=0, microsecond=0)
    times = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
    fields = {"title": "普法宣传", "kind": "普法", "organisation_id": host.id, **times}
    activity = county.call(cadre, "POST activities/held", **fields)
    shift_id = activity["shifts"][0]["shift_id"]
    county.add("activity", activity["activity_id"])
    county.add("shift", shift_id)
    lines = [{"shift_id": shift_id, "volunteer_id": row.id} for row in (person, cadre)]
    batch = county.call(cadre, "POST attendances/batches", lines=lines, alone_reason="本人带队")
    county.add("batch", batch["batch_id"])
    county.bus.settle()
    entries = county.db.hours["back_entries"].find({"batch_id": batch["batch_id"]})
    status = {entry["volunteer_id"]: entry["status"] for entry in entries}
    if not batch["decides_alone"]:
        county.report(Violation("No orphan", "a lone cadre's entry waits for nobody", f"{person}."))
    if had_colleagues and status.get(cadre.id) == "approved":
        county.report(Violation("No gain", "removing a colleague credits her own hours at once"))
