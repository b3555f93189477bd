"""Organisers start activities at once, end them by hand, and undo that.

Checks that the ledger credits what the preview showed, and that an undo takes back just that.
"""

from collections import Counter
from datetime import timedelta

from services.activities.core.programme.domain.lifecycle import find_ending
from services.hours.core.ledger.domain.journals import minutes_of
from tests.simulation.feature import Feature
from tests.simulation.features.intentions import track
from tests.simulation.features.ledger import active_credits
from tests.simulation.features.programme import (
    find_activities,
    find_sign_ups,
    label_activity,
    pick_host,
    pick_manager,
    pick_volunteer,
    require_done,
)
from tests.simulation.violations import Violation

feature = Feature(needs=["attendance"])


def _credited(county, activity_id):
    """Return the activity's minutes in the ledger, by volunteer id and shift id."""
    county.bus.settle()
    minutes = Counter()
    for credit in active_credits(county):
        if credit["activity_id"] == activity_id:
            minutes[credit["volunteer_id"], credit["shift_id"]] += minutes_of(credit.row)
    return +minutes


def _check_preview(county, activity, preview):
    credited, cast = _credited(county, activity.id), {person.id for person in county.people}
    for line in preview["items"]:
        person_id = line["volunteer_id"]
        shown, actual = (
            0 if line["held"] else line["minutes"],
            credited[person_id, line["shift_id"]],
        )
        if person_id in cast and shown != actual:
            detail = f"{county.label_of(person_id)} was shown {shown} minutes and has {actual}."
            county.report(
                Violation("Exact", "an ending credits other hours than it showed", detail)
            )


def _can_end(row):
    status = row.activity["status"]
    return status == "ended" or (
        status == "published" and not find_ending(row.activity, row["shift_id"])
    )


@feature.action(weight=3)
def start_now(county, turn):
    (organiser, organisation), person = pick_host(county, turn), pick_volunteer(county, turn)
    turn.say(f"{organiser} starts activity {county.step_number} of {organisation} with {person}")
    body = {"title": f"便民服务{county.step_number}", "kind": "助老", "address": "文化广场"}
    body |= {"organisation_id": organisation.id, "end": county.from_now(hours=3).isoformat()}
    if minutes := turn.pick("minutes since the start", (0, 70, 300)):
        body["start"] = county.from_now(minutes=-minutes).isoformat()
    activity = county.call(organiser, "POST activities/now", places=5, **body)
    label_activity(county, activity["activity_id"])
    route = f"POST shifts/{activity['shifts'][0]['shift_id']}/roll-call"
    line = {"action": "in", "walk_in": True, "number": person.number}
    with track(county, "admits", [person]):
        require_done(county.call(organiser, route, rows=[line]))


@feature.action(weight=5)
def end(county, turn):
    recent = {"first_in_at": {"$gt": county.from_now(days=-3)}}
    rows = find_sign_ups(county, "accepted", **recent)
    row = turn.pick("sign-up", [row for row in rows if _can_end(row)])
    [activity] = find_activities(county, _id=row["activity_id"])
    organiser, minutes = pick_manager(county, turn, row), turn.pick("minutes", (50, 10, 200))
    from_start, is_undone = turn.chance("from the start", 0.3), turn.chance("undoes", 0.3)
    turn.say(
        f"{minutes} minutes after the check-in of {row}, {organiser} ends it"
        f"{', counting from the start' * from_start}{', and undoes that' * is_undone}"
    )
    county.wait_until(row["first_in_at"] + timedelta(minutes=minutes))
    county.bus.settle(all_jobs=True)
    before, path = _credited(county, activity.id), f"POST activities/{activity.id}/end"
    body = {"shift_id": row["shift_id"], "from_start": from_start}
    preview = county.call(organiser, f"{path}/preview", **body)
    county.call(organiser, path, at=preview["at"], fingerprint=preview["fingerprint"], **body)
    _check_preview(county, activity, preview)
    if is_undone:
        county.call(organiser, f"{path}/undo")
        if (after := _credited(county, activity.id)) != before:
            detail = f"{activity} had {before.total()} minutes and has {after.total()}."
            county.report(Violation("Reversible", "ending and undoing changes hours", detail))


@feature.action(weight=2)
def undo(county, turn):
    recent = {"endings.undo_until": {"$gt": county.from_now(days=-1)}}
    activity = turn.pick("activity", find_activities(county, **recent))
    organiser = pick_manager(county, turn, activity)
    turn.say(f"{organiser} undoes the ending of {activity}")
    county.call(organiser, f"POST activities/{activity.id}/end/undo")
