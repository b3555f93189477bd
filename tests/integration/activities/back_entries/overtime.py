"""Attend, ask for time outside the shift, and decide on it."""

from tests.integration.activities.back_entries.town import at
from tests.simulation.features.programme import build_shift, publish

WORK = "留下来洗锅、收桌椅"


MERGE = {"reason": "当面核对过证件", "documents_checked": True, "phone_checked": True}


def last_journal(town, person):
    journals = town.county.db.hours["journals"]
    query = {"volunteer_id": person.id, "kind": "credit"}
    return journals.find_one(query, sort=[("at", -1), ("_id", -1)])


def ask(town, person, arrival, departure, **fields):
    """Request these times for the person's latest entry or a ``shift_id``; return the route."""
    body = {
        "check_in_at": arrival.isoformat(),
        "check_out_at": departure.isoformat(),
        "text": WORK,
        "has_overtime": True,
    }
    if "shift_id" not in fields:
        body["journal_id"] = last_journal(town, person)["_id"]
    return f"corrections/{town.call('POST corrections', person, **body | fields)['correction_id']}"


def accept(town, request, approver, **fields):
    town.call(f"POST {request}/check", finding="属实")
    return town.call(f"POST {request}/decide", approver, decision="accept", reason="属实", **fields)


def roster_minutes(town, person):
    rows = town.county.db.activities["sign_ups"].find({"volunteer_id": person.id})
    return sum(item["credited"] for row in rows for item in row["intervals"] if not item["void"])


def open_form(town, person):
    url = f"/my/corrections/new?journal_id={last_journal(town, person)['_id']}"
    return next(
        form for form in town.browser(person).get(url).forms.values() if "text" in form.fields
    )


def attend(town, person, arrival, departure):
    """Publish a shift from 16:00 to 17:00 today, and check the person in and out."""
    shifts = [build_shift(at(31, 16), hours=1)]
    activity = publish(
        town.county, town.cadre, town.county.organisation("East Town"), shifts=shifts
    )
    shift_id = activity["shifts"][0]["shift_id"]
    town.call(f"POST shifts/{shift_id}/sign-ups", person)
    for action, moment in (("in", arrival), ("out", departure)):
        town.county.wait_until(moment)
        rows = [{"volunteer_id": person.id, "action": action}]
        town.call(f"POST shifts/{shift_id}/roll-call", rows=rows)


def join_and_leave(town, person):
    """Let the person join a shift from 16:00 to 17:00 at its door; return her sign-up's route."""
    shifts = [build_shift(at(31, 16), hours=1)]
    host = town.county.organisation("East Town")
    shift_id = publish(town.county, town.cadre, host, shifts=shifts)["shifts"][0]["shift_id"]
    town.county.wait_until(at(31, 16))
    token = town.call(f"GET shifts/{shift_id}/code")["url"]
    key = town.call("POST check-ins/join", person, token=token)["sign_up_id"]
    town.county.wait_until(at(31, 17))
    town.call(f"POST shifts/{shift_id}/roll-call", rows=[{"sign_up_id": key, "action": "out"}])
    town.county.wait_until(at(31, 18))
    return f"sign-ups/{key}"
