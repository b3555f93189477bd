"""The manual's rules on who reads care records, and on who may visit a family."""

from datetime import date

from tests.simulation.features.field_values import today
from tests.simulation.features.ties import Ties, accounts_of, is_active, lineage, scopes_of

_ADULT_AGE = 18


def is_local(county, record, person):
    """Return whether a person coordinates a record's organisation, or one that took it over."""
    scopes = scopes_of(county, person, "coordinator")
    return not scopes.isdisjoint(_responsible(county, record["organisation_id"]))


def _responsible(county, organisation_id):
    """Add an organisation's successors, and the parent of a closed one without a coordinator."""
    ids = lineage(county, organisation_id)
    last = county.notes(Ties).tree[ids[-1]]
    is_vacant = last["status"] == "closed" and not any(
        last["_id"] in scopes_of(county, person, "coordinator") for person in county.people
    )
    return ids + (
        _responsible(county, last["parent_id"]) if is_vacant and last["parent_id"] else []
    )


def local_coordinators(county, record, _transition=None):
    return [person for person in county.people if is_local(county, record, person)]


def pairings(county, **query):
    return list(county.db.registers["pairings"].find(query).sort("at"))


def named_visitors(county, pairing):
    ids = [row["volunteer_id"] for row in (pairing, *(pairing.get("visitors") or ()))]
    return [county.person(key) for key in ids if key]


def obstacle(county, pairing, person):
    """Return why a person may not visit under a pairing, or "" if she may."""
    accounts, named = accounts_of(county, person.id), named_visitors(county, pairing)
    family = county.db.registers["families"].find_one({"_id": pairing["family_id"]}) or {}
    confirmed = [row["from_id"] for row in pairing.get("regrants", ()) if row["to_id"] == person.id]
    is_named = any(
        county.holder(row) is person and (row is person or row.id in confirmed) for row in named
    )
    conditions = {
        "her pairing has ended": pairing["status"] == "open" and family.get("status") != "closed",
        "she is not active": is_active(county, person),
        "she is not named": is_named or not (named or family.get("has_children")),
        "she is not confirmed": bool(named or not family)
        or person.id in pairing.get("confirmed_ids", ()),
        "she is not in the team": pairing["team_id"] in (None, *county.profile(person)["team_ids"]),
        "she has left a role": person.id not in pairing.get("suspended_ids", ()),
        "she is paused": not _is_paused(county, accounts),
    }
    if family.get("has_children"):
        conditions |= {
            "no guardian consents": pairing["guardian_consent"],
            "she is a minor": _is_adult(county, person),
            "she has no record check": _is_screened(county, person),
        }
    return next((reason for reason, is_met in conditions.items() if not is_met), "")


def _is_paused(county, accounts):
    ids = [row.id for row in county.things("pause") if accounts & row.facts.get("accounts", set())]
    pauses = county.db.registers["visit_pauses"]
    return bool(ids and pauses.count_documents({"_id": {"$in": ids}, "status": "open"}))


def _is_adult(county, person):
    born, now = county.profile(person).get("birth_date"), date.fromisoformat(today(county))
    return bool(born) and str(born)[:10] <= f"{now.year - _ADULT_AGE}-{now:%m-%d}"


def _is_screened(county, person):
    own = [row.id for row in county.people if row is person or county.holder(row) is person]
    query = {"volunteer_id": {"$in": own}, "by": {"$nin": own}, "status": "recorded"}
    query["checked_on"] = {"$gte": today(county, -366)}
    return bool(county.db.registers["screenings"].count_documents(query))
