"""Coordinators write notes on volunteers, and import lists with remarks.

Not lost: a list never overwrites a note. Reversible: uploading the list again adds nothing. Still
true: a note reaches neither the volunteer's own profile nor another service.
"""

from tests.simulation.feature import Feature
from tests.simulation.features.picking import people_where, pick_coordinator
from tests.simulation.features.uploads import Upload
from tests.simulation.violations import Violation

feature = Feature()

_MARK = "内部备注"
_ACTIVE = {"status": "active", "merged_into": None}


def _read(county, coordinator, person):
    return county.call(coordinator, f"GET volunteers/{person.id}/note")["note"]


@feature.action(weight=2)
def write_note(county, turn):
    person = turn.pick("person", people_where(county, _ACTIVE))
    coordinator = pick_coordinator(county, turn, person)
    note = "" if turn.chance("removes it", 0.2) else f"{_MARK}{county.step_number}"
    turn.say(f"{coordinator} sets the note on {person} to “{note}”")
    county.call(coordinator, f"PUT volunteers/{person.id}/note", note=note)
    if _read(county, coordinator, person) != note:
        county.report(Violation("Not lost", "a note differs from what was written"))


@feature.action()
def import_remark(county, turn):
    person = turn.pick("person", people_where(county, _ACTIVE))
    coordinator = pick_coordinator(county, turn, person)
    profile = county.profile(person)
    remark = f"{_MARK}{county.step_number}"
    turn.say(f"{coordinator} twice imports a list with a remark on {person}")
    before = _read(county, coordinator, person)
    row = {"Name": profile["name"], "Kindhours number": profile["number"], "Remarks": remark}
    row |= {"Consent": "是"}
    home = county.organisation(county.current_organisation(profile["organisation_id"])["_id"])
    for _ in range(2):
        Upload("volunteers", home, [row]).start(county, coordinator)
        county.bus.settle()
    if _read(county, coordinator, person) != f"{before}\n{remark}".strip():
        county.report(Violation("Not lost", "a list's remark is not added once to the note"))


@feature.check
def notes_stay_in_the_volunteers_service(county):
    noted = county.db.volunteers["people"].distinct("_id", {"sealed_notes": {"$exists": True}})
    if not noted:
        return
    for database in (county.db.activities, county.db.hours):
        if _MARK in str(list(database["people"].find({"_id": {"$in": noted}}))):
            yield Violation("Still true", "another service has a copy of a note")
