"""Volunteers donate, give and redeem time credits; staff offer rewards and freeze wallets.

Checks that offers reach the members they are meant for, that reservations are on the list of the
organisers who hand them over, and that nobody redeems without the service or credits required.
"""

from operator import itemgetter

from tests.simulation.feature import Feature
from tests.simulation.features import rules
from tests.simulation.features.duties import Lists, act, has_changed, members, responsible
from tests.simulation.features.ledger import account_of, labelled, people_with, rule_of
from tests.simulation.features.picking import organisations_where, pick_coordinator
from tests.simulation.violations import Violation

feature = Feature(needs=["earlier_hours", "hours"])


def _create_offer(county, actor, organisation):
    body = {"title": "洗衣液", "place": "服务站", "minutes": 60, "stock": 3, "keep_days": 30}
    created = county.call(actor, "POST offers", organisation_id=organisation.id, **body)
    people = members(county, organisation.id)
    homes = {person.id: county.profile(person)["organisation_id"] for person in people}
    county.add("offer", created["offer_id"], homes=homes)


@feature.setup
def open_shop(county):
    rules.set_rule(county, county.organisations[0], {"redeem_from": 3600})


@feature.action(weight=2)
def create_offer(county, turn):
    organisation = turn.pick("organisation", organisations_where(county, {"status": "active"}))
    actor = turn.pick("actor", county.staff("coordinator", organisation.id))
    turn.say(f"{actor} creates offer {county.step_number} for {organisation}")
    _create_offer(county, actor, organisation)


@feature.action(weight=0.5)
def edit_offer(county, turn):
    offer = turn.pick("offer", labelled(county, "offers"))
    actor = turn.pick("actor", county.staff("coordinator", offer["organisation_id"]))
    changes = {
        "restocks": {"more": 2},
        "raises the price of": {"minutes": 3000},
        "closes": {"closes_at": county.from_now(seconds=5).isoformat()},
    }
    change = turn.pick("change", changes)
    turn.say(f"{actor} {change} {offer}")
    act(county, actor, f"PATCH offers/{offer['_id']}", "an offer", lambda: True, **changes[change])


def _open_offers(county):
    return labelled(county, "offers", stock={"$gt": 0}, closes_at=None)


def _audience(county, offer):
    """Return the members for whom it was created, if they have not moved by themselves."""
    (homes,) = [row.facts["homes"] for row in county.things("offer") if row.id == offer["_id"]]
    return [
        person
        for person in members(county, offer["organisation_id"])
        if person.id in homes
        and county.current_organisation(homes[person.id])["_id"]
        == county.profile(person)["organisation_id"]
    ]


@feature.action(weight=5)
def reserve(county, turn):
    offer = turn.pick("offer", labelled(county, "offers"))
    rich, local = people_with(county, "purses"), members(county, offer["organisation_id"])
    people = rich if turn.chance("anybody", 0.15) else [row for row in rich if row in local]
    person = turn.pick("person", people)
    turn.say(f"{person} reserves {offer}")
    rules.wait_for_first_rules(county)
    is_settled, route = county.bus.is_settled, f"POST offers/{offer['_id']}/reservations"
    created = act(county, person, route, "an offer", lambda: person in _audience(county, offer))
    county.add("reservation", created["reservation_id"])
    wallet = county.call(person, "GET currency/me")
    faults = {
        "somebody outside its organisation": person not in local,
        "somebody without the service required": (
            account_of(county, person.id)["minutes"] < rule_of(county, person, "redeem_from")
        ),
        "an overdrawn or frozen wallet": wallet["minutes"] < 0 or wallet["frozen"],
    }
    for fault in filter(faults.get, faults if is_settled else ()):
        county.report(Violation("Still true", f"a reward is reserved by {fault}", str(person)))


@feature.action(weight=2)
def hand_over(county, turn):
    row = turn.pick("reservation", labelled(county, "reservations", status="reserved"))
    staff = responsible(county, "organiser", row["organisation_id"], row["volunteer_id"])
    actor = turn.pick("actor", staff)
    turn.say(f"{actor} hands over {row}")
    route = f"POST reservations/{row['_id']}/hand-over"
    act(county, actor, route, "a reservation", lambda: True, code=row["code"])


@feature.action(weight=1.5)
def give_back(county, turn):
    row = turn.pick("reservation", labelled(county, "reservations", back=None))
    owner = county.holder(county.person(row["volunteer_id"]))
    staff = responsible(county, "coordinator", row["organisation_id"], owner.id)
    actor = turn.pick("actor", [owner] * (row["status"] == "reserved") + staff[:1])
    turn.say(f"{actor} has {row} refunded")
    route = f"POST reservations/{row['_id']}/give-back"
    act(county, actor, route, "a reservation", lambda: True, reason="不需要了")


@feature.action(weight=1.5)
def give_credits(county, turn):
    person = turn.pick("person", people_with(county, "purses"))
    recipient = turn.pick("recipient", [row for row in county.volunteers if row is not person])
    hours = turn.pick("hours", (1, 70))
    turn.say(f"{person} gives {hours} hours of credits to {recipient}")
    county.call(person, "POST currency/transfers", minutes=hours * 60, number=recipient.number)


@feature.action(weight=1.5)
def donate(county, turn):
    person = turn.pick("person", people_with(county, "purses"))
    team_ids = county.db.hours["people"].find_one({"_id": person.id})["team_ids"]
    teams = {county.label_of(key): key for key in team_ids}
    target = turn.pick("target", ["her organisation", *teams])
    turn.say(f"{person} donates an hour of credits to {target}")
    body = {"team_id": teams[target]} if target in teams else {}
    county.call(person, "POST currency/donations", minutes=60, **body)


@feature.action()
def donate_for_team(county, turn):
    funded = county.db.hours["purses"].distinct("_id", {"minutes": {"$gt": 0}})
    teams = [row for row in labelled(county, "teams") if f"team:{row['_id']}" in funded]
    team = turn.pick("team", teams)
    leader = turn.pick("leader", [row for row in county.people if row.id in team["leader_ids"]])
    turn.say(f"{leader} donates credits of {team}")
    county.call(leader, f"POST currency/teams/{team['_id']}/donations", minutes=30)


@feature.action(weight=0.7)
def freeze(county, turn):
    person = turn.pick("person", people_with(county, "purses"))
    actor = pick_coordinator(county, turn, person)
    turn.say(f"{actor} freezes the wallet of {person}")
    county.call(actor, f"POST hours/volunteers/{person.id}/freeze", reason="正在核查")


@feature.action(weight=1.5)
def unfreeze(county, turn):
    rows = county.db.hours["freezes"].find({"lifted": None})
    freezers = {row["volunteer_id"]: row["by"] for row in rows}
    person = turn.pick("person", [row for row in county.people if row.id in freezers])
    home_id = county.profile(person)["organisation_id"]
    staff = responsible(county, "coordinator", home_id, person.id, freezers[person.id])
    actor = turn.pick("actor", staff)
    turn.say(f"{actor} unfreezes the wallet of {person}")
    route = f"POST hours/volunteers/{person.id}/unfreeze"
    act(county, actor, route, "a frozen wallet", lambda: True, reason="核查完毕")


@feature.action(weight=0.5)
def change_credit_rule(county, turn):
    rules.change_rule(county, turn, rules.CREDIT_RULES)


@feature.check
def offers_are_listed(county):
    offers = _open_offers(county)
    if offers and has_changed(county, "offers", [row["_id"] for row in offers]):
        lists = Lists(county, itemgetter("offer_id"))
        kind = "an open offer is hidden from the members it is meant for"
        for offer in offers:
            people = _audience(county, offer)
            yield from lists.check(people, "offers?limit=200", offer["_id"], kind, offer)


@feature.check
def reservations_are_listed(county):
    rows = labelled(county, "reservations", status="reserved")
    if not (rows and has_changed(county, "reservations", rows)):
        return
    lists = Lists(county, itemgetter("reservation_id"))
    for row in rows:
        owner = county.holder(county.person(row["volunteer_id"]))
        kind = "a reservation is not on its volunteer's list"
        yield from lists.check([owner], "reservations/mine", row["_id"], kind, row)
        # After a merger, it may be listed under the old organisation or its successor.
        ids = (row["organisation_id"], county.current_organisation(row["organisation_id"])["_id"])
        staff = responsible(county, "organiser", ids[0], owner.id)
        kind = "a reservation is not on its organiser's list"
        routes = [f"reservations?organisation_id={key}&status=reserved" for key in ids]
        faults = [[*lists.check(staff, route, row["_id"], kind, row)] for route in routes]
        yield from min(faults, key=len)
