"""A volunteer's profile is merged with that of somebody who submitted or approved her hours.

Not her own witness: approved hours count exactly if somebody else approved or confirmed them, or it
was a logged sole decision. Hours that a merge takes out of the ledger are on a colleague's list.
"""

from collections.abc import Iterator
from typing import NamedTuple

from services.hours.core.ledger.domain.imported import claimed_minutes
from tests.simulation.feature import Feature
from tests.simulation.features.merges import merge
from tests.simulation.violations import Violation

feature = Feature(needs=["corrections", "earlier_hours", "extra_hours", "merges"])

_PROPERTY = "Not her own witness"


class Approved(NamedTuple):
    """Hours that were approved and not taken back, and what the ledger has made of them."""

    kind: str
    record_id: str
    volunteer_id: str
    submitter_id: str
    approver_id: str
    decided_alone: bool
    is_counted: bool
    is_withheld: bool  # a row that both profiles have is neither counted nor withheld


def _last_journals(county, collection: str, query: dict) -> list[dict]:
    rows = county.db.hours[collection].find(query).sort("_id")
    return list({row["_id"].rpartition("-")[0]: row for row in rows}.values())


def _is_withheld(journal: dict) -> bool:
    return journal["kind"] == "reversal" and "merged_ids" in journal


def _back_entries(county) -> Iterator[Approved]:
    hours = county.db.hours
    voided = hours["activities"].distinct("_id", {"void_reason": {"$ne": None}})
    live = {"is_reversed": None, "is_replaced": None, "activity_id": {"$nin": voided}}
    entries = {row["_id"]: row for row in hours["back_entries"].find(live)}
    for last in _last_journals(county, "journals", {"evidence": {"$exists": True}}):
        entry = entries.get(last["attendance_id"])
        if entry and (last["kind"] == "credit" or _is_withheld(last)):
            yield Approved(
                kind="a back-entry",
                record_id=entry["_id"],
                volunteer_id=last.get("merged_from") or last["volunteer_id"],
                submitter_id=entry["filed_by"],
                approver_id=entry["decision"]["by"],
                decided_alone=entry["decision"].get("decided_alone", False),
                is_counted=last["kind"] == "credit",
                is_withheld=_is_withheld(last),
            )


def _imported_rows(county) -> Iterator[Approved]:
    lasts = _last_journals(county, "journals", {"import_id": {"$exists": True}})
    rows = [row for row in lasts if row["kind"] == "import"]
    # A row whose minutes all overlap other service adds none, but is not withheld.
    counted = {(row["volunteer_id"], row["key"]) for row in rows if claimed_minutes(row)}
    for row in rows:
        yield Approved(
            kind="an imported row",
            record_id=row["import_id"],
            volunteer_id=row.get("merged_from") or row["volunteer_id"],
            submitter_id=row["submitted_by"],
            approver_id=row["approved_by"],
            decided_alone=row.get("decided_alone", False),
            is_counted=bool(row["lines"][0]["minutes"]),
            is_withheld=(row["volunteer_id"], row["key"]) not in counted,
        )


def _balances(county) -> Iterator[Approved]:
    lasts = _last_journals(county, "currency_journals", {"carried": {"$exists": True}})
    counted = {row["carried"]["key"] for row in lasts if row["kind"] == "carry"}
    for row in lasts:
        carried = row["carried"]
        if not carried.get("is_final"):
            yield Approved(
                kind="a time bank's balance",
                record_id=row["refers"],
                volunteer_id=carried["volunteer_id"],
                submitter_id=carried["approved_by"],
                approver_id=carried["approved_by"],
                decided_alone=carried["decided_alone"],
                is_counted=row["kind"] == "carry",
                is_withheld=carried["key"] not in counted,
            )


def _list_approved(county) -> list[Approved]:
    return [*_back_entries(county), *_imported_rows(county), *_balances(county)]


def _holder_ids(county) -> dict[str, str]:
    people = county.db.volunteers["people"].find({}, ["merged_into"])
    return {row["_id"]: row.get("merged_into") or row["_id"] for row in people}


@feature.action(weight=3)
def merge_with_her_approver(county, turn):
    pairs = {
        (record.volunteer_id, staff_id)
        for record in _list_approved(county)
        for staff_id in (record.submitter_id, record.approver_id)
    }
    for day in county.db.hours["approvals"].find({"limit": {"$gt": 0}}):
        pairs |= {(day["volunteer_id"], decision["by"]) for decision in day["decisions"]}
    holders = _holder_ids(county)
    cast = {person.id: person for person in county.people if person is not county.administrator}
    candidates = {
        f"{cast[her]} and {cast[staff]}": (cast[her], cast[staff])
        for her, staff in ((holders.get(first), holders.get(second)) for first, second in pairs)
        if her != staff and her in cast and staff in cast
    }
    volunteer, staff = candidates[turn.pick("pair", sorted(candidates))]
    if turn.chance("keeps the staff profile"):
        merge(county, turn, volunteer, staff, ", who handled her hours")
        return
    turn.say(f"{staff} leaves her post")
    for grant in county.profile(staff)["grants"]:
        route = f"DELETE grants/{staff.id}/{grant['role']}/{grant['organisation_id']}"
        county.call(county.administrator, route)
    merge(county, turn, staff, volunteer, ", whose hours she handled")


@feature.check
def approved_hours_rest_on_somebody_else(county):
    holders = _holder_ids(county)
    findings = list(county.db.hours["findings"].find({"kind": "own_approval"}))
    for record in _list_approved(county):
        base = f"own_approval:{record.volunteer_id}:{record.record_id}"
        reviews = [row for row in findings if row["base"] == base]
        decisions = [{"by": record.approver_id, "decided_alone": record.decided_alone}]
        decisions += [row["decision"] for row in reviews if row["status"] == "dismissed"]
        is_own = all(
            holders[decision["by"]] == holders[record.volunteer_id]
            and not decision.get("decided_alone")
            for decision in decisions
        )
        statuses = {row["status"] for row in reviews}
        label = county.label_of(record.volunteer_id)
        if is_own and record.is_counted:
            yield Violation(_PROPERTY, f"{record.kind} counts that she approved herself", label)
        elif is_own and record.is_withheld and not statuses & {"open", "declined"}:
            yield Violation(_PROPERTY, f"{record.kind} vanishes in a merge unseen", label)
        elif not is_own and (record.is_withheld or "open" in statuses):
            yield Violation(_PROPERTY, f"{record.kind} is held that a colleague approved", label)


@feature.check
def extra_hours_rest_on_somebody_else(county):
    holders = _holder_ids(county)
    for day in county.db.hours["approvals"].find({"decisions": {"$ne": []}}):
        holder_id = holders[day["volunteer_id"]]
        limits = [
            decision["minutes"]
            for decision in day["decisions"]
            if decision["decision"] == "approved"
            and (holders[decision["by"]] != holder_id or decision.get("decided_alone"))
        ]
        if day["limit"] != (limits[-1] if limits else 0):
            kind = "a day's limit is not what somebody else approved"
            yield Violation(_PROPERTY, kind, county.label_of(holder_id))


@feature.check
def withheld_attendances_are_held(county):
    held_ids = county.db.hours["unidentified"].distinct("_id")
    query = {"attendance_id": {"$exists": True}, "evidence": {"$exists": False}}
    for last in _last_journals(county, "journals", query):
        if _is_withheld(last) and last["attendance_id"] not in held_ids:
            kind = "an attendance vanishes in a merge unseen"
            yield Violation(_PROPERTY, kind, county.label_of(last["volunteer_id"]))
