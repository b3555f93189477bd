"""Coordinators import the summary of an earlier time bank: 40 hours served, 15 spent, 25 left.

The actions of earlier_hours.py decide and reverse these imports, and its checks see that the 40
hours count in full. This feature checks that the balance is in a person's wallet at most once, and
only while an approved import gives it to her. own_approvals.py checks who approved it.

Coordinators also upload *statements* that build on each other: summaries that grow, months that
follow each other, and a year's total beside its days. The law about the order of decisions checks
those.
"""

from tests.simulation.feature import Feature
from tests.simulation.features.duties import accounts_of, responsible
from tests.simulation.features.earlier_hours import (
    approve,
    imports_with,
    list_with_statements,
    submit,
)
from tests.simulation.features.ledger import as_csv, run_import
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
_SUMMARY = ("累计存入", "已兑换", "余额")
_MONTH = ("月份", "上月结余", "本月存入", "本月支取", "本月结余")
_DATED = ("服务日期", "服务时长")
# The headings and rows of each statement, without the volunteer's number.
_STATEMENTS = {
    "a summary of 100 hours": [_SUMMARY, (100, 30, 70)],
    "a summary of 120 hours": [_SUMMARY, (120, 40, 80)],
    "a summary of 130 hours": [_SUMMARY, (130, 50, 80)],
    "the statement of February": [_MONTH, ("2025年2月", 10, 4, 2, 12)],
    "the statement of March": [_MONTH, ("2025年3月", 12, 3, 4, 11)],
    "the total of 2024": [_DATED, ("2024", 9)],
    "the days of 2024": [_DATED, ("2024-03-05", 4), ("2024-06-01", 5)],
}


def _pick_organisation(county, turn, person):
    profile = county.profile(county.holder(person))
    home = county.current_organisation(profile["organisation_id"])
    above = [row for row in county.organisations if row.id in home["path"]]
    return turn.pick("organisation", above)


@feature.action(weight=5)
def submit_statement(county, turn):
    earlier = [county.person(thing.facts["person"]) for thing in county.things("statement")]
    is_first = not earlier or turn.chance("another person", 0.2)
    person = turn.pick("person", county.volunteers if is_first else earlier[-1:])
    organisation = _pick_organisation(county, turn, person)
    actor = turn.pick("actor", county.staff("coordinator", organisation.id))
    name = turn.pick("statement", _STATEMENTS)
    turn.say(f"{actor} submits statement {county.step_number}: {name} for {person}")
    headings, *rows = _STATEMENTS[name]
    table = as_csv([("志愿者编号", *headings), *((person.number, *row) for row in rows)])
    form = {"organisation_id": organisation.id, "source": "时间银行"}
    answers = {"later balances": "continue"}
    job = run_import(county, actor, "hours", "bank.csv", table, answers=answers, **form)
    county.add("statement", job["id"], person=person.id, by=actor.id, **form)


@feature.action(weight=5)
def decide_statement(county, turn):
    decision = turn.pick("decision", ("approve", "approve", "approve", "reject", "reverse"))
    status = "approved" if decision == "reverse" else "pending"
    thing = turn.pick("statement", imports_with(county, status, kind="statement"))
    involved = (thing.facts["by"], thing.facts["person"])
    staff = responsible(county, "coordinator", thing.facts["organisation_id"], *involved)
    actor = turn.pick("actor", staff)
    turn.say(f"{actor} {decision}s {thing}")
    body = {} if decision == "approve" else {"reason": "文件有误"}
    county.call(actor, f"POST imports/hours/{thing.id}/{decision}", **body)


@feature.action(weight=4)
def import_balance(county, turn):
    person = turn.pick("person", county.volunteers)
    layout = turn.pick("layout", _LAYOUTS)
    organisation = _pick_organisation(county, turn, person)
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
        if ids & list_with_statements(county):
            continue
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
