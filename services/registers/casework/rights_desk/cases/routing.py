"""Route a case to the nearest desk that has a member who may read it.

For example, a village's request goes to the town's desk if the village has none, or if the request
excludes all of the village desk's members.
"""

from collections.abc import Iterable

from services.registers.casework.rights_desk.cases.exclusions import exclude_people, must_not_know
from services.registers.casework.rights_desk.cases.fields import EXCLUSION_LISTS
from services.registers.casework.rights_desk.cases.pause_links import link_to_pauses
from services.registers.casework.rights_desk.cases.policy import own_desks
from services.registers.casework.rights_desk.domain import errors
from services.registers.casework.rights_desk.domain.desks import (
    Desk,
    DeskTree,
    NoDesk,
    excluded_ids,
)
from services.registers.core.figures.views.confidential_types import REGISTERED
from shared.cases import CaseChange
from shared.cases.refusals import FieldMissing
from shared.contracts.registers import CaseAlert, CaseOpened


def route_new_case(change: CaseChange) -> Desk:
    """Give a new case to the nearest desk from its organisation, by default the reporter's."""
    record = change.record
    context = change.context
    if not record.get("organisation_id"):
        own = own_desks(change.by, context)
        person = context.store.replicas.person(change.by.volunteer_id)
        if person is None:
            raise FieldMissing(field="organisation_id")
        record["organisation_id"] = own[0].id if own else person["organisation_id"]
    change.move_to(record["organisation_id"])
    return route_case(change)


def route_case(change: CaseChange) -> Desk:
    """Apply the exclusions, and move the case up if its desk has no eligible member.

    Raises NoDesk, ExclusionPermanent.
    """
    record = change.record
    tree: DeskTree = change.context.store.desks.tree()
    _apply_exclusions(change)
    link_to_pauses(change)
    desk = tree.handling(record)
    if desk is None and not change.before:
        # An empty desk on hold may have no desk above its former position, but one above the new.
        desk = tree.nearest(record["organisation_path"], record)
    if desk is None:
        raise NoDesk
    if desk.id != record["organisation_id"]:
        change.move_to(desk.id)
        record["offered_to"] = None
    return desk


def _apply_exclusions(change: CaseChange) -> None:
    """Keep the earlier exclusions, add those that ``keep_from`` names, and drop such advisers."""
    record = change.record
    store = change.context.store
    for name in EXCLUSION_LISTS:  # an edit may leave them out
        record[name] = record.get(name) or change.before.get(name, [])
    if excluded_ids(change.before) - excluded_ids(record):
        raise errors.ExclusionPermanent
    for row in record.get("excluded_organisations") or ():
        store.replicas.known_organisation(row["organisation_id"], "excluded_organisations")
    invitations = record.get("advisers", ())
    advisers = {row["id"]: store.desks.person(row["id"]) for row in invitations}
    if record.get("keep_from"):
        # The text is encrypted, so queries need this flag to find such cases.
        record["has_keep_from"] = True
        readers = store.replicas.people([*store.desks.appointee_ids(), *advisers])
        named = (key for key, row in readers.items() if must_not_know(row.get("name", ""), record))
        exclude_people(change, named)
    if invitations:
        record["advisers"] = [
            row for row in invitations if not advisers[row["id"]].is_excluded(record)
        ]


def notify_of_access(change: CaseChange) -> None:
    """Notify the handling desk that the desk above has opened a case."""
    if desk := change.context.store.desks.tree().handling(change.record):
        notify_people(change, CaseOpened, desk.eligible_ids(change.record))


def notify_people(change: CaseChange, contract: type[CaseAlert], person_ids: Iterable[str]) -> None:
    urls = {entry.case_type.collection: entry.url for entry in REGISTERED.values()}
    url = f"{urls[change.collection]}/{change.record['_id']}"
    for person_id in person_ids:
        change.publish(
            contract, volunteer_id=person_id, number=change.record["number"], case_url=url
        )


def inherit_case(change: CaseChange) -> None:
    """Move a case to the nearest desk above that has a member who may read it."""
    route_case(change)
