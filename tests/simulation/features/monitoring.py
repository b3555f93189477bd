"""Monitored indicators. Exact: a year has the value last entered for it, whatever else happens."""

from services.registers.planning.monitoring.cases import MONITORED
from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import pick_office
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature()
RATES = Workflow(MONITORED, "monitored-indicators", waiting=())
RATES.declare(feature, weight=0.5, edit=0.5)
_MEETING = {"rise": (12, 12.5), "fall": (0, 12)}


@feature.action()
def monitor_indicator(county, turn):
    (coordinator, organisation), year = pick_office(county, turn), int(today(county)[:4])
    body = {"title": f"比率{county.step_number}", "organisation_id": organisation.id, "unit": "%"}
    body |= {"year": year - 2, "end_year": year + 2, "target": 12}
    RATES.create(county, turn, coordinator, f"for {organisation}", **body).facts["values"] = {}


@feature.action(weight=3)
def enter_value(county, turn):
    rate = turn.pick("indicator", county.things(RATES.name))
    coordinator = turn.pick("actor", county.staff("coordinator", rate.facts["organisation_id"]))
    year = rate.facts["year"] + turn.pick("year", range(4))
    value = turn.pick("value", (12.5, 12, 0, None))
    turn.say(f"{coordinator} enters {value} for {rate} in {year}")
    values = [{"monitored_indicator_id": rate.id, "value": value}]
    county.call(coordinator, f"POST plans/{year}/monitoring/values", values=values)
    rate.facts["values"][year] = value


@feature.check
def results_are_as_entered(county):
    entered = {rate.id: rate.facts["values"] for rate in county.things(RATES.name)}
    for record in RATES.records(county, "open"):
        route = f"GET plans/{record['year']}/monitoring?organisation_id={record['organisation_id']}"
        items = county.call(county.administrator, route)["items"]
        [row] = [row for row in items if row["monitored_indicator_id"] == record["_id"]]
        for result in row["results"]:
            value = entered[record["_id"]].get(result["year"])
            is_met = None if value is None else value in _MEETING[record["direction"]]
            if (result["value"], result["is_met"]) != (value, is_met):
                yield Violation("Exact", "a monitored result is wrong", RATES.label(county, record))
