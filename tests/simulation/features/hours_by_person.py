"""Exact: the table of hours by person has the ledger's total, whatever happened to its people."""

from tests.simulation.feature import Feature
from tests.simulation.features.duties import has_changed
from tests.simulation.features.field_values import today
from tests.simulation.violations import Violation

feature = Feature()

_SUMS = ("minutes", "back_minutes", "imported_minutes", "attendances")


def _read_table(county, organisation_id, first, last, scope="hosted"):
    query = f"organisation_id={organisation_id}&from={first}&to={last}&scope={scope}"
    return county.call(county.administrator, f"GET hours/by-person?{query}&group_by=village")


def _read_ledger(county, organisation_id, first, last):
    query = f"organisation_id={organisation_id}&from={first[:7]}&to={last[:7]}"
    return county.call(county.administrator, f"GET hours/totals?{query}")["total"]


def _compare(name, parts, ledger):
    for key in _SUMS:
        total = sum(part.get(key, 0) for part in parts)
        if total != ledger.get(key, 0):
            kind = f"the {key} of {name} in hours by person differ from the ledger"
            yield Violation("Exact", kind, f"{total} instead of {ledger.get(key, 0)}.")


@feature.check
def tables_equal_the_ledger(county):
    """Compare the last ten years, and for each town this year, with the issuing accounts."""
    heads = county.db.hours["accounts"].find({"_id": {"$regex": "^chain:"}})
    if not (blocks := list(heads)) or not has_changed(county, "hours by person", blocks):
        return
    root_id = county.db.hours["organisations"].find_one({"parent_id": None})["_id"]
    year = int(today(county)[:4])
    decade = (f"{year - 9}-01-01", f"{year}-12-31")
    ledger = _read_ledger(county, root_id, *decade)
    for scope in ("hosted", "members"):
        table = _read_table(county, root_id, *decade, scope)
        yield from _compare("the total", [table["total"]], ledger)
        for name in ("items", "groups", "units"):
            yield from _compare(f"the {name}", table[name], ledger)
    this_year = (f"{year}-01-01", f"{year}-12-31")
    for unit in _read_table(county, root_id, *this_year)["units"]:
        if unit["id"] != root_id:
            yield from _compare("a town", [unit], _read_ledger(county, unit["id"], *this_year))
