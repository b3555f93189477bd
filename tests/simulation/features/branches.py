"""The towns, which are this tree's branches, get and give up settings of their own.

Own things: people see their present town's contact details, a code uses no other town's share, and
a town's group gets only its own announcements.
"""

import re
from collections import defaultdict
from dataclasses import dataclass, field

from services.volunteers.core.sms_budget.store import SmsCounts
from tests.simulation.feature import Feature
from tests.simulation.features.picking import organisations_where
from tests.simulation.violations import Violation

feature = Feature(needs=("activities",))


@dataclass
class _Notes:
    contacts: dict[str, str | None] = field(default_factory=dict)
    hosts: defaultdict[str, set[str]] = field(default_factory=lambda: defaultdict(set))


def _pick_town(county, turn):
    return turn.pick("town", organisations_where(county, {"level": "town"}))


def _town_id(county, person) -> str:
    home = county.current_organisation(county.profile(person)["organisation_id"])
    return home["path"].split("/")[2]


def _count_codes(county, town_id) -> int:
    counters = SmsCounts(county.db.volunteers).collection
    return sum(row["count"] for row in counters.find({"_id": {"$regex": f"^sms .* {town_id}$"}}))


@feature.action(weight=3)
def set_contact(county, turn):
    town = _pick_town(county, turn)
    contact = None if turn.chance("inherits", 0.3) else f"LOCAL{county.step_number}X"
    turn.say(f"{town} {'sets its own' if contact else 'inherits the'} contact details")
    county.call(county.administrator, f"PATCH branches/{town.id}", contact=contact)
    county.notes(_Notes).contacts[town.id] = contact


@feature.action(weight=2)
def set_share(county, turn):
    town, share = _pick_town(county, turn), turn.pick("share", (40, 400, 1000, None))
    turn.say(f"{town}'s share of SMS codes is set to {share}")
    county.call(county.administrator, f"PATCH branches/{town.id}", sms_code_limit=share)


@feature.action(weight=2)
def set_group(county, turn):
    town = _pick_town(county, turn)
    turn.say(f"{town} sets up its own WeCom group")
    county.call(county.administrator, f"PUT messages/groups/{town.id}", key="bot", language="zh")


@feature.action()
def remove_group(county, turn):
    town = _pick_town(county, turn)
    turn.say(f"{town} turns its WeCom group off")
    county.call(county.administrator, f"DELETE messages/groups/{town.id}")


@feature.action(weight=2)
def request_code(county, turn):
    person = turn.pick("person", [row for row in county.people if county.profile(row).get("phone")])
    turn.say(f"{person} asks for an SMS code")
    county.bus.settle()
    phone = county.profile(person)["phone"]
    paths = " ".join(county.db.volunteers["people"].distinct("organisation_path", {"phone": phone}))
    others = [row.id for row in county.organisations if row.id not in paths]
    before = [_count_codes(county, key) for key in others]
    county.call(None, "POST sessions/sms-code", phone=phone)
    if before != [_count_codes(county, key) for key in others]:
        county.report(Violation("Own things", "a code uses another town's share", str(person)))


@feature.observer
def note_hosts(county):
    for row in county.db.activities["activities"].find({}, ["organisation_path"]):
        county.notes(_Notes).hosts[row["_id"]].add(row["organisation_path"].split("/")[2])


@feature.check
def groups_get_their_own_announcements(county):
    note_hosts(county)
    for row in county.db.notifications["deliveries_group"].find({"to": {"$ne": "group"}}):
        activity_id = row["texts"]["en"]["body"].rpartition("/")[2]
        if row["to"].removeprefix("group/") not in county.notes(_Notes).hosts[activity_id]:
            kind = "a group gets another town's announcement"
            yield Violation("Own things", kind, county.label_of(activity_id))


@feature.check
def people_see_their_towns_contact(county):
    contacts = county.notes(_Notes).contacts
    for person in county.volunteers[::3] if contacts else ():
        county.memory.tokens.pop(person.label, None)  # a move shows with the next token
        if county.profile(person)["grants"] or not (page := county.read_page(person, "/messages")):
            continue
        shown = next(iter(re.findall(r"LOCAL\d+X", page)), None)
        if shown != contacts.get(_town_id(county, county.holder(person))):
            yield Violation("Own things", "a page shows the wrong contact details", str(person))
