"""The administrator founds, renames, moves, merges, closes and reopens towns and villages.

No orphan: nobody stays behind in a merged organisation. Reversible: revoking hands everybody back.
"""

from tests.simulation.cast import Organisation
from tests.simulation.feature import Feature
from tests.simulation.features.picking import organisations_where
from tests.simulation.violations import Violation

feature = Feature(is_change=True)

_PARENT_LEVELS = {"village": "town", "town": "county"}
_MEMBERS = {
    "people": ("volunteer", "organisation_id"),
    "teams": ("team", "organisation_id"),
    "organisations": ("sub-organisation", "parent_id"),
}


class _Homes(dict):
    """By collection and id, a record's organisation before any merger and the writes until then."""


def _mergers_in_effect(county):
    return [row for row in county.things("merger") if not row.facts["is_revoked"]]


def _note_homes(county):
    if _mergers_in_effect(county) or not county.bus.is_settled:
        return
    for collection, (_, key) in _MEMBERS.items():
        for row in county.db.volunteers[collection].find({"status": "active"}, [key]):
            county.notes(_Homes)[collection, row["_id"]] = (row[key], len(county.writes))


def _pick_open(county, turn):
    """Choose an open village or, now and then, a town."""
    level = "town" if turn.chance("a town", 0.2) else "village"
    query = {"level": level, "status": "active"}
    return turn.pick("organisation", organisations_where(county, query))


def _change(county, organisation, **body):
    county.call(county.administrator, f"PATCH organisations/{organisation.id}", **body)


@feature.action()
def found(county, turn):
    level = turn.pick("level", _PARENT_LEVELS)
    parent = turn.pick("parent", organisations_where(county, {"level": _PARENT_LEVELS[level]}))
    number = county.step_number
    row = Organisation(f"New {level} {number}", f"新{number}妇联", level, "", parent.label)
    turn.say(f"{row} is founded in {parent}")
    body = {"name": row.name, "level": level, "parent_id": parent.id}
    row.id = county.call(county.administrator, "POST organisations", **body)["organisation_id"]
    county.organisations.append(row)


@feature.action()
def rename(county, turn):
    organisation = _pick_open(county, turn)
    turn.say(f"{organisation} is renamed")
    _change(county, organisation, name=f"第{county.step_number}妇联")


@feature.action(weight=4)
def move(county, turn):
    villages = organisations_where(county, {"level": "village", "merger": None})
    village = turn.pick("village", villages)
    parent_id = county.db.volunteers["organisations"].find_one({"_id": village.id})["parent_id"]
    query = {"level": "town", "status": "active", "_id": {"$ne": parent_id}}
    town = turn.pick("town", organisations_where(county, query))
    all_years = turn.chance("all years", 0.2)
    turn.say(f"{village} moves to {town}{', for all years' if all_years else ''}")
    _change(county, village, parent_id=town.id, all_years=all_years)


@feature.action(weight=5)
def merge(county, turn):
    old = _pick_open(county, turn)
    level = _PARENT_LEVELS[old.level] if turn.chance("upwards", 0.15) else old.level
    query = {"level": level, "status": "active", "_id": {"$ne": old.id}}
    merge_into(county, turn, old, turn.pick("successor", organisations_where(county, query)))


def merge_into(county, turn, old, successor) -> None:
    hands_over = not turn.chance("only certifies", 0.1)
    turn.say(
        f"{old} is merged into {successor}" if hands_over else f"{successor} certifies for {old}"
    )
    body = {"from_organisation_id": old.id, "to_organisation_id": successor.id}
    body |= {"hands_over": hands_over, "reason": "行政区划调整"}
    _note_homes(county)
    created = county.call(county.administrator, "POST successions", **body)
    county.add(
        "merger", created["transfer_id"], old=old.label, is_revoked=False, changed_at=county.now
    )


@feature.action(weight=4)
def revoke_merger(county, turn):
    merger = turn.pick("merger", _mergers_in_effect(county), lambda row: row.facts["old"])
    turn.say(f"The merger of {merger.facts['old']} is revoked")
    county.call(county.administrator, f"POST successions/{merger.id}/revoke", reason="登记有误")
    merger.facts |= {"is_revoked": True, "changed_at": county.now}


@feature.action()
def close(county, turn):
    organisation = _pick_open(county, turn)
    turn.say(f"{organisation} is closed")
    _change(county, organisation, status="closed")


@feature.action(weight=4)
def reopen(county, turn):
    closed = organisations_where(county, {"status": "closed", "merger": None})
    organisation = turn.pick("organisation", closed)
    turn.say(f"{organisation} is reopened")
    _change(county, organisation, status="active")


@feature.action(weight=3)
def confirm_hand_over(county, turn):
    person = turn.pick("person", county.staff())
    holds = county.call(person, "GET organisations/holds")["items"]
    hold = turn.pick("hold", holds, lambda row: county.label_of(row["organisation_id"]))
    turn.say(f"{person} confirms the hand-over of {county.label_of(hold['organisation_id'])}")
    county.call(person, f"POST organisations/holds/{hold['hold_id']}/confirm")


@feature.check
def members_belong_to_the_successor(county):
    old_ids = [county.organisation(row.facts["old"]).id for row in _mergers_in_effect(county)]
    merged = [key for key in old_ids if county.current_organisation(key)["_id"] != key]
    for collection, (noun, key) in _MEMBERS.items() if merged else ():
        query = {key: {"$in": merged}, "status": "active"}
        for row in county.db.volunteers[collection].find(query):
            detail = f"{county.label_of(row['_id'])} is in {county.label_of(row[key])}."
            yield Violation("No orphan", f"an active {noun} stays in a merged organisation", detail)


@feature.check
def revoking_hands_everybody_back(county):
    homes = county.notes(_Homes)
    if not homes or _mergers_in_effect(county):
        return
    for collection, (noun, key) in _MEMBERS.items():
        for row in county.db.volunteers[collection].find({"status": "active"}, [key]):
            home_id, since = homes.get((collection, row["_id"]), (row[key], 0))
            moves = (text for text in county.writes[since:] if f"'{key}'" in text)
            if row[key] != home_id and not any(row["_id"] in text for text in moves):
                kind = f"a {noun} is not handed back when all mergers are revoked"
                detail = f"{county.label_of(row['_id'])} is in {county.label_of(row[key])}."
                yield Violation("Reversible", kind, detail)
