"""Read confirmed visits as attendances, and check that a second person confirmed each.

A visit's ``credit`` is what was sent to the hours ledger, and counts unless it is ``void``. If a
merge of duplicate profiles makes the visitor and the confirmer one person, the visit
``is_withheld``. A confirmation with ``decided_alone`` needs no second person.
"""

from collections.abc import Iterator
from datetime import datetime
from itertools import groupby

from deploy.verify.findings import check
from deploy.verify.readers import Databases, Document


def visit_intervals(databases: Databases) -> Iterator[tuple[str, dict[str, Document]]]:
    """Yield (volunteer_id, intervals by visit id), ordered by the original volunteer."""
    for volunteer_id, group in groupby(_decided_visits(databases), lambda row: row["volunteer_id"]):
        yield volunteer_id, {visit["_id"]: _interval(visit) for visit in group if "credit" in visit}


@check("I3")
def check_visits_confirmed(databases: Databases) -> Iterator[str]:
    """Check that what was sent to the ledger agrees with each visit's state and times."""
    kept = _kept_profiles(databases)
    for visit in _decided_visits(databases):
        credit = visit.get("credit", {})
        status = visit["status"]
        counts = credit.get("void") is False
        people = (visit["volunteer_id"], credit.get("confirmed_by", ""))
        is_own = len({kept.get(key, key) for key in people}) == 1
        is_own &= not (visit.get("confirmed") or {}).get("decided_alone")
        if counts and is_own and not visit.get("locked_at"):
            yield f"visit {visit['_id']} was confirmed by its own volunteer"
        if visit.get("is_withheld") and not (is_own or visit.get("locked_at")):
            yield f"visit {visit['_id']} has its hours withheld without a merge"
        if status != "ended" and counts != (status == "confirmed"):
            yield f"visit {visit['_id']} is {status}, which its hours contradict"
        elif status == "confirmed" and any(
            datetime.fromisoformat(credit[name]) != visit[name]
            for name in ("started_at", "ended_at")
        ):
            yield f"visit {visit['_id']} has other times than were confirmed"


def _kept_profiles(databases: Databases) -> dict[str, str]:
    """Map each merged profile to the one that holds its hours."""
    rows = databases.registers["people"].find(
        {"merge_chain.0": {"$exists": True}}, ["merge_chain"], session=databases.session
    )
    return {row["_id"]: row["merge_chain"][-1] for row in rows}


def _decided_visits(databases: Databases) -> Iterator[Document]:
    return databases.registers["visits"].find(
        {"$or": [{"credit": {"$exists": True}}, {"status": "confirmed"}]}
        | databases.scope.of_volunteers(),
        [
            "volunteer_id",
            "status",
            "credit",
            "started_at",
            "ended_at",
            "is_withheld",
            "locked_at",
            "confirmed",
        ],
        sort=[("volunteer_id", 1)],
        allow_disk_use=True,
        session=databases.session,
    )


def _interval(visit: Document) -> Document:
    credit = visit["credit"]
    return {
        **credit,
        "attendance_id": visit["_id"],
        "shift_id": visit["_id"],
        "check_in_at": datetime.fromisoformat(credit["started_at"]),
        "check_out_at": datetime.fromisoformat(credit["ended_at"]),
    }
