"""Put the successor in charge once she has accepted a hand-over."""

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.workspace.work_handovers.operations.contacts import (
    pass_on_activity,
    pass_on_duties,
)
from shared.replicas.work_handovers import HandedOverWork


def take_over_work(handover: HandedOverWork, session: ClientSession, *, context: Context) -> None:
    """Pass on the predecessor's drafts, published activities and duties.

    Nothing else of an activity is validated again. One whose team was dissolved, for example, must
    still get its new person in charge. Finished activities go on naming the predecessor.
    """
    if "charge" not in handover.parts:
        return
    store = context.store
    predecessor = store.people.require(handover.predecessor_id)
    successor = store.people.require(handover.successor_id)
    activities = store.organiser_queries.list_in_charge(
        handover.predecessor_id, handover.paths, session=session
    )
    for activity in activities:
        pass_on_activity(activity, predecessor, successor, context, session)
    pass_on_duties(predecessor, successor, handover.paths, context, session)
