"""Indicators that offices define, and the values that they report for them.

Exact: an indicator's value is what a plain model makes of the valid entries. Totals are
always for the whole year, which keeps the model simple.
"""

from services.registers.figures.cases.indicators import INDICATOR
from tests.simulation.feature import Feature, Turn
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


def _expected(organisation_id, entries, tree, merged_at):
    """Return the latest total, or else the organisation's own work plus its children's values.

    A total does not include an organisation that was merged into its own afterwards.
    """
    own = [row for row in entries if row["organisation_id"] == organisation_id]
    children = [key for key, path in tree.items() if path.endswith(f"/{organisation_id}/{key}/")]
    if totals := [row for row in own if row["is_total"]]:
        later = [key for key in children if key in merged_at and merged_at[key] > totals[-1]["at"]]
        return totals[-1]["number"] + sum(_expected(key, entries, tree, merged_at) for key in later)
    running = [row for row in own if row["meaning"] == "running"][-1:]
    since = running[0]["day"] if running else ""
    counted = running + [row for row in own if row["meaning"] == "amount" and row["day"] > since]
    below = sum(_expected(key, entries, tree, merged_at) for key in children)
    return below + sum(row["number"] for row in counted)


@feature.action(weight=2)
def read_indicators(county, turn):
    coordinator, organisation = pick_office(county, turn)
    turn.say(f"{coordinator} reads the indicators of {organisation}")
    is_settled, year = county.bus.is_settled, today(county)[:4]
    url = f"figures/indicators?organisation_id={organisation.id}&year={year}"
    values = {row["key"]: row["value"] for row in county.call(coordinator, f"GET {url}")["items"]}
    tree = {row["_id"]: row["path"] for row in county.db.volunteers["organisations"].find()}
    mergers = county.system.contexts["registers"].store.copies.mergers()
    merged_at = {row["_id"]: at for row, at in mergers}
    for indicator in county.things("indicator") if is_settled else ():
        query = {"fact": indicator.id, "status": "open", "day": {"$regex": f"^{year}"}}
        entries = list(county.db.registers["reported"].find(query).sort("number"))
        expected = _expected(organisation.id, entries, tree, merged_at)
        if indicator.id in values and (values[indicator.id] or 0) != expected:
            detail = f"{indicator} of {organisation} is {values[indicator.id]}, not {expected}."
            county.report(Violation("Exact", "an indicator has a wrong sum", detail))
