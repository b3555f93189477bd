"""Coordinators import earlier hours, decide and reverse imports.

Checks that each row of an approved import counts exactly once for its person, whatever was merged,
uploaded again or reversed, that the rows with a day are her imported attendances, and that no row
from outside her lifetime is approved unnoticed.
"""

from collections import Counter
from operator import itemgetter

from services.hours.core.ledger.domain.imported import imported_attendances, imported_minutes
from tests.simulation.feature import Feature
from tests.simulation.features.duties import (
    Lists,
    accounts_of,
    act,
    has_changed,
    responsible,
)
from tests.simulation.features.ledger import (
    account_of,
    active_credits,
    as_csv,
    is_outside_lifetime,
    run_import,
)
from tests.simulation.features.overlaps import list_timed_credits
from tests.simulation.features.picking import people_where
from tests.simulation.violations import Violation
from tests.support.moments import START

feature = Feature()

# The date and hours of each row. They are few, so that the same row comes under two accounts.
_ROWS = {
    "120 hours in 2020": ("2020", 120),
    "3 hours on a day": ("2019-05-04", 3),
    "250 hours in 2021": ("2021", 250),
    "40 undated hours": ("", 40),
    "6 hours in 1995": ("1995", 6),
    "4 hours in 2015": ("2015", 4),
    "2 hours on the county's first day": (START.date().isoformat(), 2),
    "2 hours in 2036": ("2036", 2),
}
_MAX_EARNING_RATE = 2
_MAX_STATEMENT_MINUTES = 80 * 60
_FIRST_ROW = "80 hours in 2018"
_ALL_ROWS = _ROWS | {_FIRST_ROW: ("2018", 80)}


def _statuses(county):
    return {row["_id"]: row["status"] for row in county.db.volunteers["hour_imports"].find()}


def imports_with(county, *statuses, kind="import"):
    """Return the imports in these states. ``facts["rows"]`` has pairs of a label and a row."""
    current = _statuses(county)
    return [row for row in county.things(kind) if current.get(row.id) in statuses]


def list_with_statements(county):
    """Return the accounts that have time_bank.py's statements, whose hours no model adds up."""
    return accounts_of(county, *(thing.facts["person"] for thing in county.things("statement")))


def _held_rows(county, person_id, imports):
    """Return the rows that these imports have for a person's accounts, also her deleted ones."""
    ids = accounts_of(county, person_id)
    people = county.db.volunteers["people"]
    ids |= accounts_of(county, *people.distinct("former_account_ids", {"_id": {"$in": [*ids]}}))
    return {row for thing in imports for key, row in thing.facts["named"].values() if key in ids}


def _new_entries(county, entries, *statuses):
    """Return the entries whose row nobody has imported for the person, nor imports with them."""
    live, new = imports_with(county, "approved", "approving", "reversing", *statuses), set()
    for key, row in sorted(entries):
        owner = min(accounts_of(county, key))
        if row not in _held_rows(county, key, live):
            new.add((key, row, owner))
    counts = Counter((owner, row) for _, row, owner in new)
    return {(key, row) for key, row, owner in new if counts[owner, row] == 1}


def _is_impossible(county, person_id, row):
    holder = county.holder(county.person(person_id))
    return is_outside_lifetime(county, holder.id, _ALL_ROWS[row][0])


def _lay_out(county, rows, *, is_grid):
    """Build a table with a line for each row, and its hours under their date if ``is_grid``."""
    cells = [(county.person(label).number, *_ALL_ROWS[row]) for label, row in rows]
    dates = sorted({date for _, date, _ in cells})
    if not (is_grid and all(dates)):
        return [("志愿者编号", "服务日期", "服务时长"), *cells]
    lines = [
        (number, *(hours if date == own else "" for date in dates), 1, hours)
        for number, own, hours in cells
    ]
    return [("志愿服务时长统计表",), ("志愿者编号", *dates, "次数", "合计"), *lines]


def submit(county, actor, organisation, rows, *, has_preview=False, table=None):
    """Upload pairs of a person's label and a row. Return the import, if anything was new."""
    table = table or _lay_out(county, rows, is_grid=len(county.things("import")) % 2 == 1)
    source = f"台账{len(county.things('import'))}号"
    county.bus.settle()
    entries = {(county.holder(county.person(label)).id, row) for label, row in rows}
    form = {"organisation_id": organisation.id, "source": source, "has_preview": has_preview}
    job = run_import(county, actor, "hours", "hours.csv", as_csv(table), **form)
    if job["id"] not in _statuses(county):
        is_modelled = not {key for key, _ in entries} & list_with_statements(county)
        is_new = is_modelled and _new_entries(county, entries, "pending")
        if job["repeated"] == len(rows) and is_new:
            county.report(Violation("Reversible", "a new row is skipped as imported", str(rows)))
        return None
    facts = {"rows": rows, "entries": entries, "new": _new_entries(county, entries)}
    # A row counts for the account that it names, and so follows it when a merge is undone.
    facts["named"] = {
        (county.holder(county.person(label)).id, row): (county.person(label).id, row)
        for label, row in rows
    }
    facts["possible"] = {(county.person(label).id, row) for label, row in rows} | facts["new"]
    facts["is_impossible"] = not job["summary"]["warnings"] and any(
        _is_impossible(county, *entry) for entry in facts["new"]
    )
    return county.add("import", job["id"], by=actor.id, **facts, **form)


def _approvers(county, thing):
    involved = [thing.facts["by"], *(key for key, _ in thing.facts["entries"])]
    return responsible(county, "coordinator", thing.facts["organisation_id"], *involved)


def approve(county, actor, thing, *, time_credits, **body):
    county.bus.settle()
    new = _new_entries(county, thing.facts["entries"])
    route = f"POST imports/hours/{thing.id}/approve"
    act(county, actor, route, "an import", lambda: True, time_credits=time_credits, **body)
    thing.facts |= {"approver": actor.id, "time_credits": time_credits}
    thing.facts["new"] &= {entry for entry in new if not _is_impossible(county, *entry)}
    thing.facts["possible"] |= new
    county.bus.settle()
    if thing.facts["is_impossible"]:
        kind = "hours from outside a volunteer's lifetime are approved without a warning"
        county.report(Violation("Still true", kind, str(thing)))


@feature.setup
def import_first_hours(county):
    rows = [(label, _FIRST_ROW) for label in ("Mei", "Fang", "Lan")]
    thing = submit(county, county.administrator, county.organisations[0], rows)
    approve(county, _approvers(county, thing)[0], thing, time_credits=True)


@feature.action(weight=5)
def import_hours(county, turn, prepare=lambda county: None):
    person = turn.pick("person", county.volunteers)
    rows = [(person.label, turn.pick("row", _ROWS))]
    if turn.chance("second person", 0.4):
        others = [row for row in county.volunteers if row.id not in accounts_of(county, person.id)]
        namesakes = [row for row in others if row.name == person.name]
        second = turn.pick("second", others if turn.chance("any name", 0.3) else namesakes)
        rows.append((second.label, turn.pick("second row", [rows[0][1], rows[0][1], *_ROWS])))
    people = [county.holder(county.person(label)) for label, _ in rows]
    homes = [county.current_organisation(county.profile(row)["organisation_id"]) for row in people]
    above = [row for row in county.organisations if all(row.id in home["path"] for home in homes)]
    organisation = turn.pick("organisation", above)
    first, *others = county.staff("coordinator", organisation.id)
    is_approved = bool(others) and not turn.chance("left pending", 0.25)
    has_preview, time_credits = turn.chance("preview", 0.2), turn.chance("time credits")
    content = " and ".join(f"{row} for {label}" for label, row in rows)
    outcome = f", which {others[0]} approves" if is_approved else ""
    turn.say(f"{first} submits import {county.step_number} in {organisation}: {content}{outcome}")
    prepare(county)
    thing = submit(county, first, organisation, rows, has_preview=has_preview)
    if thing and is_approved:
        approve(county, others[0], thing, time_credits=time_credits)


@feature.action()
def upload_again(county, turn):
    thing = turn.pick("import", county.things("import"))
    organisation = county.organisation(thing.facts["organisation_id"])
    actor = turn.pick("actor", county.staff("coordinator", organisation.id))
    turn.say(f"{actor} uploads the file of {thing} again, as import {county.step_number}")
    submit(county, actor, organisation, thing.facts["rows"])


@feature.action(weight=3)
def decide_import(county, turn):
    thing = turn.pick("import", imports_with(county, "pending"))
    actor, is_rejected = turn.pick("actor", _approvers(county, thing)), turn.chance("rejects", 0.2)
    time_credits = turn.chance("time credits")
    turn.say(f"{actor} {'rejects' if is_rejected else 'approves'} {thing}")
    if is_rejected:
        county.call(actor, f"POST imports/hours/{thing.id}/reject", reason="文件有误")
    else:
        approve(county, actor, thing, time_credits=time_credits)


@feature.action(weight=3)
def reverse_import(county, turn):
    thing = turn.pick("import", imports_with(county, "approved"))
    actor = turn.pick("actor", county.staff("coordinator", thing.facts["organisation_id"]))
    turn.say(f"{actor} reverses {thing}")
    route = f"POST imports/hours/{thing.id}/reverse"
    act(county, actor, route, "an import", lambda: True, reason="文件有误")


@feature.check
def rows_count_once(county):
    """Compare each person's imported hours and attendances with the rows that must or may count."""
    if not has_changed(county, "imported rows", sorted(_statuses(county).items())):
        return
    approved, pending = imports_with(county, "approved"), imports_with(county, "pending")
    partly = [thing for thing in pending if "approver" in thing.facts]
    staff = {thing.facts.get("approver") for thing in approved}
    recorded = _count_recorded_attendances(county)
    timed = list_timed_credits(county)
    for person in people_where(county, {"closed": {"$ne": "erased"}, "merged_into": None}):
        ids, account = accounts_of(county, person.id), account_of(county, person.id)
        if ids & list_with_statements(county):
            continue
        for credit in timed:  # overlaps.py checks these
            if credit["volunteer_id"] == person.id:
                account["imported_minutes"] -= imported_minutes(credit)
                account["attendances"] -= imported_attendances(credit)
        entries = [e for t in approved + partly for e in t.facts["possible"]]
        most = _minutes(entries, ids)
        certain = [t.facts["named"][e] for t in approved for e in t.facts["new"]]
        least = 0 if ids & staff else _minutes(certain, ids)
        if not least <= (imported := account["imported_minutes"]) <= most:
            kind = "imported hours are lost" if imported < least else "imported hours are left over"
            detail = f"{person} has {imported} minutes, instead of {least} to {most}."
            yield Violation("Reversible", kind, detail)
        fewest_days = 0 if ids & staff else _count_days(certain, ids)
        most_days = _count_days(entries, ids)
        attendances = account["attendances"] - recorded[person.id]
        if not fewest_days <= attendances <= most_days:
            detail = f"{person} has {attendances}, instead of {fewest_days} to {most_days}."
            yield Violation("Reversible", "imported attendances differ from their rows", detail)
    yield from _check_time_credits(county, approved + partly)


def _check_time_credits(county, imports):
    """Compare all wallets together with the most that the hours on record can have earned."""
    earning = [e for t in imports if t.facts["time_credits"] for e in t.facts["possible"]]
    people, volunteers = county.people, {"_id": {"$regex": "^volunteer:"}}
    most = sum(_minutes(earning, {person.id}) for person in people)
    most += sum(thing.facts.get("balances", 0) for thing in imports)
    most += _MAX_STATEMENT_MINUTES * len(county.things("statement"))
    for row in county.db.hours["accounts"].find(volunteers):
        most += _MAX_EARNING_RATE * (row["minutes"] - row.get("imported_minutes", 0))
    if (held := sum(row["minutes"] for row in county.db.hours["purses"].find(volunteers))) > most:
        detail = f"The wallets hold {held} minutes, of at most {most}."
        yield Violation("Reversible", "time credits outlast the hours that earned them", detail)


@feature.check
def imports_are_listed(county):
    pending = imports_with(county, "pending")
    if pending and has_changed(county, "imports", [thing.id for thing in pending]):
        lists, route = Lists(county, itemgetter("id")), "imports/hours"
        kind = "a pending import is not on its approver's list"
        for thing in pending:
            yield from lists.check(_approvers(county, thing), route, thing.id, kind, thing)


def _minutes(entries, ids):
    return sum(_ALL_ROWS[row][1] * 60 for row in {row for key, row in entries if key in ids})


def _count_days(entries, ids):
    """Count these accounts' different rows whose date is a day."""
    rows = {row for key, row in entries if key in ids}
    return sum(_ALL_ROWS[row][0].count("-") == 2 for row in rows)


def _count_recorded_attendances(county):
    """Count each person's attendances at shifts and visits, by her id."""
    attended = {
        (credit["volunteer_id"], credit["shift_id"], credit["day"])
        for credit in active_credits(county)
        if not credit["void"]
    }
    return Counter(person_id for person_id, _, _ in attended)
