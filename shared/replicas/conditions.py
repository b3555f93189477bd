"""Look up the current state of the people and organisations that a request names.

A request here is something that awaits a decision, and things may change while it waits. Each
``Unmet`` is a condition that no longer holds. It either blocks approval, as when the organisation
has closed, or only warns the decider.
"""

from collections.abc import Iterator

from pymongo.client_session import ClientSession

from shared.conditions import Unmet
from shared.refusal import Conflict
from shared.replicas.volunteers import Replicas
from shared.storage.mongo import Document


class OrganisationNowClosed(Conflict):
    zh = "{name}已停用。"
    en = "{name} has closed."


class OrganisationNowMerged(Conflict):
    zh = "{name}已并入{successor}。"
    en = "{name} has been merged into {successor}."


class VolunteerMoved(Conflict):
    zh = "志愿者{number}已转到其他组织。"
    en = "Volunteer {number} has moved to another organisation."


def kept_profile(
    replicas: Replicas, volunteer_id: str, session: ClientSession | None = None
) -> Document:
    """Return the profile that survives any merges, or only the id if it is not replicated yet."""
    people = replicas.kept["people"]
    person = people.get(volunteer_id, session) or {"_id": volunteer_id}
    if chain := person.get("merge_chain"):
        return people.get(chain[-1], session) or {"_id": chain[-1]}
    return person


def organisation_conditions(replicas: Replicas, organisation_id: str) -> Iterator[Unmet]:
    """Yield an organisation's closure, which is only a warning if a successor carries on."""
    organisation = replicas.organisation(organisation_id)
    if not organisation or organisation.get("status") != "closed":
        return
    successor = replicas.final_successor(organisation_id)
    if successor and successor["status"] == "active":
        names = {"name": organisation["name"], "successor": successor["name"]}
        yield Unmet(OrganisationNowMerged(**names), blocks=False)
    else:
        yield Unmet(OrganisationNowClosed(name=organisation["name"]))


def membership_conditions(
    replicas: Replicas, person: Document, organisation_id: str
) -> Iterator[Unmet]:
    """Yield a move out of the subtree of the organisation, or of its successor."""
    organisation = replicas.final_successor(organisation_id)
    path = person.get("organisation_path")
    if organisation and path and f"/{organisation['_id']}/" not in path:
        yield Unmet(VolunteerMoved(number=person["number"]))
