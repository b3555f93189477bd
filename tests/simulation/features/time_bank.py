"""Coordinators import the summary of an earlier time bank: 40 hours served, 15 spent, 25 left.

The actions of earlier_hours.py decide and reverse these imports, and its checks see that the 40
hours count in full. This feature checks that the balance is in a person's wallet at most once, and
only while an import that somebody else approved gives it to her.
"""

from tests.simulation.feature import Feature
from tests.simulation.features.duties import accounts_of
from tests.simulation.features.earlier_hours import approve, imports_with, submit
from tests.simulation.features.picking import people_where
from tests.simulation.violations import Violation

feature = Feature(needs=["earlier_hours", "time_credits"])

_ROW = "40 undated hours"
_BALANCE_MINUTES = 25 * 60
_LAYOUTS = {
    "three figures": {"累计存入": 40, "已兑换": 15, "余额": 25},
    "served and spent": {"累计存入": 40, "已兑换": 15},
    "spent and balance": {"已兑换": 15, "余额": 25},
}


@feature.action(weight=4)
def import_balance(county, turn):
    person = turn.pick("person", county.volunteers)
    layout = turn.pick("layout", _LAYOUTS)
    profile = county.profile(county.holder(person))
    home = county.current_organisation(profile["organisation_id"])
    above = [row for row in county.organisations if row.id in home["path"]]
    organisation = turn.pick("organisation", above)
    first, *others = county.staff("coordinator", organisation.id)
    is_approved = bool(others) and not turn.chance("left pending", 0.25)
    without_balances = turn.chance("without balances", 0.15)
    outcome = f", which {others[0]} approves" if is_approved else ""
    turn.say(f"{first} submits import {county.step_number}: the account of {person}{outcome}")
    table = [("志愿者编号", *_LAYOUTS[layout]), (person.number, *_LAYOUTS[layout].values())]
    if not (thing := submit(county, first, organisation, [(person.label, _ROW)], table=table)):
        return
    thing.facts["balances"] = _BALANCE_MINUTES
    if is_approved:
        approve(county, others[0], thing, time_credits=False, without_balances=without_balances)


@feature.check
def balances_count_once(county):
    banks = [thing for thing in county.things("import") if "balances" in thing.facts]
    if not banks:
        return
    live = {thing.id: thing for thing in imports_with(county, "approved") if thing in banks}
    journals = list(county.db.hours["currency_journals"].find({"carried": {"$exists": True}}))
    for person in people_where(county, {"closed": {"$ne": "erased"}, "merged_into": None}):
        ids = accounts_of(county, person.id)
        wallets = {f"volunteer:{key}" for key in ids}
        held = {}
        for journal in journals:
            minutes = sum(line["minutes"] for line in journal["lines"] if line["purse"] in wallets)
            held[journal["refers"]] = held.get(journal["refers"], 0) + minutes
        if sum(held.values()) > _BALANCE_MINUTES:
            yield Violation("Reversible", "a balance is carried over twice", f"{person}: {held}")
        for import_id in filter(held.get, held):
            if import_id not in live:
                yield Violation("Reversible", "a balance outlasts its import", str(person))
            elif live[import_id].facts.get("approver") in ids:
                yield Violation("No gain", "somebody approved her own balance", str(person))
