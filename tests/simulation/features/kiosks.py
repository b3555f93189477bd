"""Staff add and revoke kiosks, and volunteers check in and out at them with their kiosk code."""

from dataclasses import dataclass, field

from tests.simulation.feature import Feature
from tests.simulation.features.intentions import track
from tests.simulation.features.plans import VENUES
from tests.simulation.features.programme import build_shift, pick_volunteer, publish

feature = Feature(needs=["activities", "plans"])


@dataclass
class _Codes:
    by_person: dict[str, str] = field(default_factory=dict)


def issue_code(county, caller, person) -> str:
    code = county.call(caller, f"POST kiosks/codes/{person.id}")["code"]
    county.notes(_Codes).by_person[person.label] = code
    return code


def _pick_kiosk(county, turn):
    """Choose a kiosk, its venue's present organisation and an organiser there."""
    kiosk = turn.pick("kiosk", county.things("kiosk"))
    venue = county.db.registers["places"].find_one({"_id": kiosk.facts["place_id"]})
    organisation = county.organisation(venue["organisation_id"])
    return kiosk, organisation, turn.pick("organiser", county.staff("organiser", organisation.id))


@feature.action(weight=2)
def set_up_kiosk(county, turn):
    venue = VENUES.pick(county, turn, VENUES.records(county))
    organiser = turn.pick("organiser", county.staff("organiser", venue["organisation_id"]))
    turn.say(f"{organiser} sets up kiosk {county.step_number} at {VENUES.label(county, venue)}")
    add_kiosk(county, organiser, venue["_id"])


def add_kiosk(county, organiser, place_id: str):
    kiosk = county.call(organiser, "POST kiosks", place_id=place_id, name="前台")
    paired = county.call(None, "POST kiosks/pairings", pairing_code=kiosk["pairing_code"])
    return county.add("kiosk", kiosk["kiosk_id"], place_id=place_id, token=paired["token"])


@feature.action(weight=3)
def start_shift_at_kiosk(county, turn):
    kiosk, organisation, organiser = _pick_kiosk(county, turn)
    person = pick_volunteer(county, turn)
    turn.say(f"{organiser} starts activity {county.step_number} at {kiosk}, with {person}")
    shifts = [build_shift(county.from_now(minutes=10), hours=4)]
    activity = publish(
        county, organiser, organisation, shifts=shifts, place_id=kiosk.facts["place_id"]
    )
    with track(county, "signs up", [person]):
        county.call(person, f"POST shifts/{activity['shifts'][0]['shift_id']}/sign-ups")
    issue_code(county, person, person)


@feature.action(weight=6)
def scan_at_kiosk(county, turn):
    kiosk, codes = turn.pick("kiosk", county.things("kiosk")), county.notes(_Codes).by_person
    label, minutes = turn.pick("person", list(codes)), turn.pick("minutes", (45, 0))
    turn.say(f"After {minutes} minutes, {label} enters her code at {kiosk}")
    county.wait_until(county.from_now(minutes=minutes))
    county.call(None, "POST kiosks/scans", token=kiosk.facts["token"], code=codes[label])


@feature.action(weight=0.7)
def replace_kiosk_code(county, turn):
    organisation = turn.pick("organisation", county.organisations)
    coordinator = turn.pick("coordinator", county.staff("coordinator", organisation.id))
    person = pick_volunteer(county, turn)
    turn.say(f"{coordinator} issues a new kiosk code to {person}")
    issue_code(county, coordinator, person)


@feature.action(weight=0.5)
def revoke_kiosk(county, turn):
    kiosk, _, organiser = _pick_kiosk(county, turn)
    turn.say(f"{organiser} revokes {kiosk}")
    county.call(organiser, f"POST kiosks/{kiosk.id}/revoke")
