"""Apply a completed hand-over of work to the saved signatories and templates."""

from pymongo.client_session import ClientSession

from services.hours.benefits.certificates.operations.succession import pass_signatories
from services.hours.reporting.handovers.operations.signatories import pass_templates
from services.hours.store import Store
from shared.people.shared_names import is_left_off
from shared.replicas.work_handovers import HandedOverWork


def take_over_work(handover: HandedOverWork, session: ClientSession, *, store: Store) -> None:
    """Name the successor on future papers. If her name is left off shared lists, they ask."""
    if "papers" not in handover.parts:
        return
    people = store.replicas.people({handover.predecessor_id, handover.successor_id, handover.by})
    predecessor = people[handover.predecessor_id]
    successor = people[handover.successor_id]
    if successor["status"] != "active" or is_left_off(successor, store.left_off_names.ids()):
        return
    # An organiser cannot change these papers. The sender's roles may now be the successor's.
    roles = [*successor.get("roles", ()), *people.get(handover.by, {}).get("roles", ())]
    office_ids = {role["organisation_id"] for role in roles if role["role"] != "organiser"}
    paths = [path for path in handover.paths if not office_ids.isdisjoint(path.split("/"))]
    pass_signatories(predecessor, successor, paths, session, store=store)
    pass_templates(predecessor, successor, paths, session, store=store)
