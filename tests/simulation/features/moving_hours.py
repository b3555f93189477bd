"""The administrator exports hours with Move out, and imports such a file.

Checks that the file holds each balance, that all its rows can be read, and that it adds nothing.
"""

from collections import Counter
from io import BytesIO
from zipfile import ZipFile

from shared.spreadsheets.sheets import NotATable
from tests.simulation.feature import Feature
from tests.simulation.features import earlier_hours
from tests.simulation.features.duties import members
from tests.simulation.features.ledger import account_of, people_with, run_import
from tests.simulation.features.picking import organisations_where
from tests.simulation.violations import Violation
from tests.support.tables import read_table

feature = Feature(needs=["earlier_hours", "hours"])


def _export(county, organisation):
    route = f"GET exports/hours?organisation_id={organisation.id}"
    with ZipFile(BytesIO(county.call(county.administrator, route))) as archive:
        (name,) = [name for name in archive.namelist() if name.endswith("hours.xlsx")]
        return archive.read(name)


def _read_rows(workbook):
    try:
        return read_table("hours.xlsx", workbook).rows
    except NotATable:  # an organisation without hours exports only the headings
        return []


def _check_balances(county, organisation, workbook):
    exported = Counter()
    wallets = Counter()
    for row in _read_rows(workbook):
        number, _, _, _, hours, honorary, _, _, wallet, *_ = row.cells.values()
        wallets[number] += round(float(wallet or 0) * 60)
        exported[number] += round(float(hours or honorary or 0) * 60)
    for person in members(county, organisation.id):
        number = county.profile(person)["number"]  # a merge may have given her a listed one
        if (minutes := account_of(county, person.id)["minutes"]) != exported[number]:
            detail = f"{person} has {minutes} minutes, and the file {exported[number]}."
            county.report(Violation("Reversible", "Move out omits or adds hours", detail))
        purse = county.db.hours["purses"].find_one(f"volunteer:{person.id}") or {"minutes": 0}
        if purse["minutes"] != wallets[number]:
            detail = f"{person} has {purse['minutes']} minutes, and the file {wallets[number]}."
            county.report(Violation("Reversible", "Move out omits or adds time credits", detail))


def _list_imports(county, *statuses):
    query = {"status": {"$in": statuses}}
    return set(county.db.volunteers["hour_imports"].distinct("_id", query))


def _move_in(county, export):
    form = {"organisation_id": export.facts["scope"], "source": "迁出文件", "accept_valid": "true"}
    workbook = export.facts["workbook"]
    job = run_import(county, county.administrator, "hours", "hours.xlsx", workbook, **form)
    if county.db.volunteers["hour_imports"].count_documents({"_id": job["id"]}):
        kind = "importing the file of Move out submits its hours again"
        county.report(Violation("Reversible", kind, f"{job['written']} rows are new."))
    return job


@feature.action()
def move_out(county, turn):
    people, active = people_with(county, "accounts"), {"status": "active"}
    places = organisations_where(county, active)
    places = [row for row in places if any(p in people for p in members(county, row.id))]
    organisation, is_imported = turn.pick("organisation", places), turn.chance("imports it")
    turn.say(f"The hours of {organisation} are exported{' and imported' * is_imported}")
    county.bus.settle()
    workbook = _export(county, organisation)
    _check_balances(county, organisation, workbook)
    key = f"export:{county.step_number}"
    imports = _list_imports(county, "approved", "pending")
    export = county.add("export", key, scope=organisation.id, workbook=workbook, imports=imports)
    if is_imported and (job := _move_in(county, export))["refused"]:
        detail = str(job["mistakes"] or job["problems"])[:200]
        county.report(Violation("Reversible", "Move in refuses rows of Move out", detail))


@feature.action()
def move_in(county, turn):
    # A corrected file may bring the hours of a reversed import again.
    gone = _list_imports(county, "reversing", "reversed")
    exports = [row for row in county.things("export") if not gone & row.facts["imports"]]
    export = turn.pick("export", exports)
    turn.say(f"The file of {export} is imported")
    _move_in(county, export)


@feature.action(weight=3)
def import_hours(county, turn):
    earlier_hours.import_hours(county, turn)
