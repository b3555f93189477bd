"""The conditions that a nominee must still meet at each step (see shared/conditions.py)."""

from collections.abc import Iterator

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.records.awards.domain import NamesakeSuspended
from shared.cases import Record
from shared.conditions import Unmet, as_warnings, status_conditions
from shared.replicas.conditions import (
    kept_profile,
    membership_conditions,
    organisation_conditions,
)


def nominee_conditions(
    nomination: Record, context: Context, session: ClientSession | None
) -> Iterator[Unmet]:
    """Require an active nominee within the round. A group's members must not be suspended."""
    replicas = context.store.replicas
    for key in nomination["nominee_ids"]:
        person = kept_profile(replicas, key, session)
        is_suspended = person.get("status") == "suspended"
        if key == nomination["volunteer_id"]:
            yield from status_conditions(person)
            yield from membership_conditions(replicas, person, nomination["host_id"])
        elif key in nomination["service_ids"]:
            conditions = status_conditions(person)
            yield from conditions if is_suspended else as_warnings(conditions)
        elif is_suspended:
            yield Unmet(NamesakeSuspended(number=person["number"]), blocks=False)
    yield from organisation_conditions(replicas, nomination["host_id"])
    if not nomination["volunteer_id"] and nomination["organisation_id"] != nomination["host_id"]:
        yield from organisation_conditions(replicas, nomination["organisation_id"])
