"""Migrations of confidential cases, which use only what is stored in clear."""

from services.registers.casework.families.store import (
    CONFIRMED,
    HAS_EXCLUSIONS,
    SUSPENDED,
    WHOLE_TEAM,
    held_by,
    suspension_changes,
)
from services.registers.casework.rights_desk.store.pauses import SOURCE_COLLECTIONS, SOURCES
from services.registers.core.case_forms.store.collections import HELP_REQUESTS, PAUSES
from services.registers.core.replicas.store import Replicas
from shared.cases.facts import FACTS
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document


def add_lasting_access(database: Db, progress: Progress) -> None:
    """Date the invitations of advisers, and link each pause to its accounts and cases."""
    undated = {"advisers": {"$elemMatch": {"at": None}}}
    for name in SOURCE_COLLECTIONS:
        rewrite(database[name], undated, _date_invitations, progress)
    rewrite(database[PAUSES], {SOURCES: None}, lambda pause: _link(pause, database), progress)


def count_mediations(database: Db, progress: Progress) -> None:
    """Count the help requests that were answered by mediation, on the day that they arrived."""

    def add_fact(case: Document) -> Document:
        handled = [fact for fact in case.get(FACTS, ()) if fact["indicator"] == "handled"]
        facts = [*case.get(FACTS, ()), *(fact | {"indicator": "mediated"} for fact in handled)]
        return {"$set": {"had_mediation": True, FACTS: facts}}

    uncounted = {"outcome": "mediation", "had_mediation": None}
    rewrite(database[HELP_REQUESTS], uncounted, add_fact, progress)


def confirm_present_members(database: Db, progress: Progress) -> None:
    """Keep each whole team's pairing open to the people who are in the team now."""

    def confirm(pairing: Document) -> Document:
        member_ids = database["people"].distinct("_id", {"team_ids": pairing["team_id"]})
        return {"$set": {CONFIRMED: sorted(member_ids)}}

    rewrite(database["pairings"], {**WHOLE_TEAM, CONFIRMED: {"$exists": False}}, confirm, progress)


def suspend_departed_staff(database: Db, progress: Progress) -> None:
    """Suspend the pairings and invitations that people had when they lost a role."""
    replicas = Replicas(database)
    for person in database["people"].find({"role_losses.0": {"$exists": True}}).to_list():
        person_id = person["_id"]
        departures = replicas.list_new_departures(person)
        for pairing in database["pairings"].find(held_by(person_id)).to_list():
            if replicas.is_suspended_by(departures.values(), pairing, since=pairing["at"]):
                change = {"$set": suspension_changes(pairing, person_id)}
                database["pairings"].update_one({"_id": pairing["_id"]}, change)
        for name in SOURCE_COLLECTIONS:
            for case in database[name].find({"advisers.id": person_id}).to_list():
                since = next(row["at"] for row in case["advisers"] if row["id"] == person_id)
                if replicas.is_suspended_by(departures.values(), case, since):
                    database[name].update_one(
                        {"_id": case["_id"]}, {"$addToSet": {SUSPENDED: person_id}}
                    )
        replicas.mark_followed(person_id, departures)


def _date_invitations(case: Document) -> Document:
    """Use the time of the case's latest invitation, the only one that is stored in clear."""
    at = (case.get("invite") or case)["at"]
    return {"$set": {"advisers": [row | {"at": row.get("at") or at} for row in case["advisers"]]}}


def _link(pause: Document, database: Db) -> Document:
    """Take every case of the desk with an exclusion as a source, as their text cannot be read."""
    person = database["people"].find_one({"_id": pause["volunteer_id"]}) or {}
    ids = {pause["volunteer_id"], *person.get("merged_ids", ()), *person.get("merge_chain", ())}
    desk_id = pause["organisation_id"]
    known_to_desk = [
        {"organisation_path": {"$regex": f"/{desk_id}/"}},
        {"alerts.desk_id": desk_id},
        {"by": pause["by"]},
    ]
    query = {
        "$and": [HAS_EXCLUSIONS, {"$or": known_to_desk}],
        "excluded_people.person_id": {"$ne": pause["by"]},
    }
    sources = [key for name in SOURCE_COLLECTIONS for key in database[name].distinct("_id", query)]
    return {"$set": {"person_ids": sorted(ids), SOURCES: sorted(sources)}}
