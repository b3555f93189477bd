"""Look up the current state of the people and organisations that a request names.

A request here is something that awaits a decision, and things may change while it waits. Each
``Unmet`` is a condition that no longer holds. It either blocks approval, as when the organisation
has closed, or only warns the decider.
"""

from collections.abc import Collection, Iterator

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
    return kept_profiles(replicas, [volunteer_id], session)[volunteer_id]


def kept_profiles(
    replicas: Replicas, volunteer_ids: Collection[str], session: ClientSession | None = None
) -> dict[str, Document]:
    """Return the ``kept_profile`` of each of these ids, in at most two queries."""
    people = replicas.people(volunteer_ids, session)
    kept_ids = {key: (people.get(key, {}).get("merge_chain") or [key])[-1] for key in volunteer_ids}
    people |= replicas.people({*kept_ids.values()}.difference(volunteer_ids), session)
    return {key: people.get(kept_id, {"_id": kept_id}) for key, kept_id in kept_ids.items()}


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
