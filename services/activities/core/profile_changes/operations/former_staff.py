"""End the charge of activities that a person held through a role which she has lost."""

from collections.abc import Iterable
from datetime import datetime

from services.activities.context import Context
from services.activities.core.replicas.domain import VolunteerReplica


def follow_roles(people: Iterable[VolunteerReplica], context: Context) -> None:
    """End or renew charges to match the people's present and ended roles. Safe to rerun."""
    activities = context.store.activities
    for person in people:
        ended_roles = person.get("ended_roles")
        if not ended_roles:
            continue
        held_paths = _paths((role["organisation_id"] for role in person["roles"]), context)
        activities.renew_charges(person["_id"], held_paths)  # a role may be removed by mistake
        for role in ended_roles:
            ended_at = datetime.fromisoformat(role["until"])
            activities.end_charges(
                person["_id"], _paths([role["id"]], context), held_paths, ended_at
            )


def _paths(organisation_ids: Iterable[str], context: Context) -> list[str]:
    """Return the organisations' paths. A merged one's activities are with its successor."""
    organisations = map(context.store.replicas.final_successor, organisation_ids)
    return [organisation["path"] for organisation in organisations if organisation]
