"""Indicators that offices define, and the values that they report for them.

Exact: an indicator's value is what a plain model makes of the valid entries. Totals are
always for the whole year, which keeps the model simple. Where a merger has changed what an entry
is for, the model gives way to a rule: the merger loses nothing of the county's values.
"""

from services.registers.core.figures.cases.indicators import INDICATOR
from tests.simulation.feature import Feature, NotApplicable, Turn
from tests.simulation.features import organisations
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import pick_office
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature()
DEFINITIONS = Workflow(INDICATOR, "indicators", waiting=())
DEFINITIONS.declare(feature, weight=0.5, edit=0)


def _define(county, turn, actor, organisation):
    body = {"organisation_id": organisation.id, "title": f"指标{county.step_number}", "unit": "亩"}
    body |= {"kind": turn.pick("kind", ("running", "amount")), "confidential": None}
    DEFINITIONS.create(county, turn, actor, f"for {organisation}", **body)


@feature.setup
def define_for_everyone(county):
    _define(county, Turn({}), county.administrator, county.organisations[0])


@feature.action(weight=0.5)
def define_indicator(county, turn):
    _define(county, turn, *pick_office(county, turn))


@feature.action(weight=3)
def report_value(county, turn):
    coordinator, organisation = pick_office(county, turn)
    indicator = turn.pick("indicator", county.things("indicator"))
    style = turn.pick("as", ("running total", "amount", "total for the year"))
    turn.say(f"{coordinator} reports a value of {indicator} for {organisation} as {style}")
    body = {"organisation_id": organisation.id, "fact": indicator.id, "paper": "报表"}
    body |= {"number": county.step_number + 0.5, "day": today(county)}
    body["meaning"] = "amount" if style == "amount" else "running"
    if style == "total for the year":
        body |= {"is_total": True, "day": f"{body['day'][:4]}-12-31"}
    county.call(coordinator, "POST reported", **body)


def _expected(organisation_id, entries, tree):
    """Return the latest total, or else the organisation's own work plus its children's values."""
    own = [row for row in entries if row["organisation_id"] == organisation_id]
    children = [key for key, path in tree.items() if path.endswith(f"/{organisation_id}/{key}/")]
    if totals := [row for row in own if row["is_total"]]:
        return totals[-1]["number"]
    running = [row for row in own if row["meaning"] == "running"][-1:]
    since = running[0]["day"] if running else ""
    counted = running + [row for row in own if row["meaning"] == "amount" and row["day"] > since]
    below = sum(_expected(key, entries, tree) for key in children)
    return below + sum(row["number"] for row in counted)


@feature.action(weight=2)
def read_indicators(county, turn):
    coordinator, organisation = pick_office(county, turn)
    turn.say(f"{coordinator} reads the indicators of {organisation}")
    is_settled, values = county.bus.is_settled, _read_values(county, coordinator, organisation)
    tree = {row["_id"]: row["path"] for row in county.db.volunteers["organisations"].find()}
    for indicator in county.things("indicator") if is_settled else ():
        entries = _entries_of(county, indicator)
        inside = [row for row in entries if organisation.id in tree[row["organisation_id"]]]
        if indicator.id not in values or any(_spans_a_merger(county, row) for row in inside):
            continue
        if values[indicator.id] != (expected := _expected(organisation.id, entries, tree)):
            detail = f"{indicator} of {organisation} is {values[indicator.id]}, not {expected}."
            county.report(Violation("Exact", "an indicator has a wrong sum", detail))


def _read_values(county, reader, organisation) -> dict[str, float]:
    url = f"figures/indicators?organisation_id={organisation.id}&year={today(county)[:4]}"
    return {row["key"]: row["value"] or 0 for row in county.call(reader, f"GET {url}")["items"]}


def _entries_of(county, indicator) -> list:
    query = {"fact": indicator.id, "status": "open", "day": {"$regex": f"^{today(county)[:4]}"}}
    return list(county.db.registers["reported"].find(query).sort("number"))


def _spans_a_merger(county, entry) -> bool:
    if entry["is_total"]:
        return any(row.facts["changed_at"] > entry["at"] for row in county.things("merger"))
    return entry.get("includes_merged", False)


@feature.action(weight=0.7)
def merge_and_compare(county, turn):
    """The values may rise only if an entry is smaller than a part that it has to give up."""
    if not county.bus.is_idle:
        raise NotApplicable
    change = organisations.revoke_merger if turn.chance("revokes", 0.4) else organisations.merge
    before = _read_values(county, county.administrator, county.organisations[0])
    change(county, turn)
    county.bus.settle()
    after = _read_values(county, county.administrator, county.organisations[0])
    for indicator in (row for row in county.things("indicator") if row.id in before):
        may_rise = any(_spans_a_merger(county, row) for row in _entries_of(county, indicator))
        old, new = before[indicator.id], after.get(indicator.id, 0)
        if new < old or (new > old and not may_rise):
            detail = f"{indicator} went from {old} to {new}."
            county.report(Violation("Exact", "a merger changes the county's figure", detail))
