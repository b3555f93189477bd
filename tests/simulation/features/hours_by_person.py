"""Exact: the table of hours by person has the ledger's total, whatever happened to its people."""

from unittest.mock import patch

from services.hours.reporting.person_totals import api
from shared.pages.gathering import decode
from shared.time.periods import last_day
from tests.simulation.feature import Feature
from tests.simulation.features.duties import has_changed
from tests.simulation.features.field_values import today
from tests.simulation.violations import Violation

feature = Feature()

_SUMS = ("minutes", "back_minutes", "imported_minutes", "attendances")


def _read_table(county, organisation_id, year, scope):
    query = f"organisation_id={organisation_id}&from={year}-01-01&to={year}-12-31&scope={scope}"
    # A check must write nothing, and the route would enter this read in everybody's access log.
    with patch.object(api, "log_rows"):
        return county.call(county.administrator, f"GET hours/by-person?{query}&group_by=village")


def _read_ledger(county, organisation_id, year):
    query = f"organisation_id={organisation_id}&from={year}-01&to={year}-12"
    return county.call(county.administrator, f"GET hours/totals?{query}")["total"]


def _compare(name, parts, ledger):
    for key in _SUMS:
        total = sum(part.get(key, 0) for part in parts)
        if total != ledger.get(key, 0):
            kind = f"the {key} of {name} in hours by person differ from the ledger"
            yield Violation("Exact", kind, f"{total} instead of {ledger.get(key, 0)}.")


@feature.check
def tables_equal_the_ledger(county):
    """Compare each year's rows, villages and towns with the accounts that issued the hours."""
    accounts = list(county.db.hours["accounts"].find({"month": {"$regex": "^2"}}))
    if not accounts or not has_changed(county, "hours by person", accounts):
        return
    root_id = county.db.hours["organisations"].find_one({"parent_id": None})["_id"]
    for year in sorted({account["month"][:4] for account in accounts}):
        ledger = _read_ledger(county, root_id, year)
        hosted = _read_table(county, root_id, year, "hosted")
        for table in (hosted, _read_table(county, root_id, year, "members")):
            yield from _compare("the total", [table["total"]], ledger)
            for name in ("items", "groups", "units"):
                yield from _compare(f"the {name}", table[name], ledger)
        for unit in hosted["units"]:
            if unit["id"] != root_id and unit["people"]:
                yield from _compare("a town", [unit], _read_ledger(county, unit["id"], year))
    yield from _compare_month(county, root_id, max(account["month"] for account in accounts))


def _compare_month(county, organisation_id, month):
    """Compare a month's stored numbers of people with the rows of the table by person."""
    if "-" not in month:  # only hours that were imported for a whole year
        return
    query = f"organisation_id={organisation_id}&from={month}-01&to={last_day(month)}&scope=hosted"
    with patch.object(api, "log_rows"):
        table = county.call(county.administrator, f"GET hours/by-person?{query}")
    lines = decode(county.read_page(county.administrator, f"/hours/parts/units?{query}"))["lines"]
    stored = {line["organisation_id"]: line["people"] for line in lines if line["people"]}
    listed = {unit["id"]: unit["people"] for unit in table["units"] if unit["people"]}
    if stored != listed:
        kind = "the towns' volunteers of a month differ from the table by person"
        yield Violation("One answer", kind, f"{stored} instead of {listed}.")


@feature.action(weight=0.5)
def remind_to_record(county, turn):
    actor = turn.pick("coordinator", county.staff())
    organisation = turn.pick("organisation", county.organisations)
    turn.say(f"{actor} reminds {organisation} to record its hours, and taps twice")
    body = {"organisation_id": organisation.id, "from": today(county, -30), "to": today(county)}
    county.call(actor, "POST hours/reminders", **body)
    reminders = county.db.hours["reminders"].count_documents({})
    county.call(actor, "POST hours/reminders", **body)
    if county.db.hours["reminders"].count_documents({}) != reminders:
        county.report(Violation("Everyone told", "an organisation is reminded twice in a day"))


@feature.check
def only_approvable_batches_are_outstanding(county):
    """Check that no figure is called incomplete because of a voided activity's back-entries."""
    hours = county.db.hours
    activity_ids = hours["back_entries"].distinct("activity_id", {"status": "filed"})
    counted = {"_id": {"$in": activity_ids}, "void_reason": None}
    if not activity_ids or hours["activities"].find_one(counted):
        return
    root_id = hours["organisations"].find_one({"parent_id": None})["_id"]
    query = f"organisation_id={root_id}&from={today(county, -365)}&to={today(county)}"
    if county.call(county.administrator, f"GET outstanding/hours?{query}")["items"]:
        yield Violation("Still true", "the batch of a voided activity is called outstanding")
