"""A woman on a shift's list comes to the door with an account, and the organiser is asked."""

from dataclasses import replace

from tests.simulation.feature import Feature
from tests.simulation.features.founding import register
from tests.simulation.features.intentions import track
from tests.simulation.features.picking import people_where
from tests.simulation.features.programme import build_shift, pick_host, publish
from tests.simulation.violations import Violation

feature = Feature(needs=["claims", "door"])

_UNCLAIMED = {"password_hash": None, "created_by": {"$ne": None}, "status": "active"}


def _register_account(county, record, organisation):
    label = f"{record.woman}'s account {county.step_number}"
    account = replace(record, label=label, role="", same_as=record.woman)
    account.organisation = organisation.label
    account.document = {"kind": "passport", "number": f"G{county.step_number:08}"}
    register(county, account)
    county.people.append(account)
    county.bus.settle()
    return account


@feature.action(weight=2)
def answer_same_person(county, turn):
    organiser, organisation = pick_host(county, turn)
    record = turn.pick("record", [row for row in people_where(county, _UNCLAIMED) if row.phone])
    is_ticked = turn.chance("ticked")
    method = turn.pick("method", ("QR code", "QR code", "digits"))
    turn.say(f"{record} is listed, joins by {method}, and {organiser} says that it is she")
    shifts = [build_shift(county.from_now(minutes=2), hours=3, places=5)]
    [shift] = publish(county, organiser, organisation, shifts=shifts)["shifts"]
    route = f"shifts/{shift['shift_id']}"
    account = _register_account(county, record, organisation)
    with track(county, "admits", [record]):
        people = [{"volunteer_id": record.id}]
        county.call(organiser, f"POST {route}/entries", people=people, word="接龙", here=is_ticked)
    county.wait_until(county.from_now(minutes=20))
    code = county.call(organiser, f"GET {route}/code")
    body = {"digits": code["digits"]} if method == "digits" else {"token": code["url"]}
    with track(county, "signs up", [account]):
        key = county.call(account, "POST check-ins/join", **body)["sign_up_id"]
    sign_ups = county.db.activities["sign_ups"]
    listed_query = {"shift_id": shift["shift_id"], "volunteer_id": record.id}
    tick = (sign_ups.find_one(listed_query) or {}).get("open")
    with track(county, "admits", [account]):
        county.call(organiser, f"POST sign-ups/{key}/listed-match", same=True)
    listed = sign_ups.find_one(listed_query)
    if listed["status"] != "withdrawn" or listed["open"]:
        county.report(Violation("As intended", "one woman stays on a shift twice", f"{record}."))
    if tick and sign_ups.find_one({"_id": key})["first_in_at"] != tick["at"]:
        county.report(Violation("Not lost", "the listed record's tick is dropped", f"{record}."))
