"""The migration that publishes the roles granted before events carried them."""

from typing import cast

from services.volunteers.domain.records import Volunteer
from services.volunteers.domain.volunteers import event_payload
from services.volunteers.store.people import COLLECTION
from shared.contracts.envelope import new_event
from shared.contracts.volunteers import VolunteerChanged
from shared.ids import id_from
from shared.storage.format import Progress
from shared.storage.mongo import Db
from shared.storage.outbox import FIELD, pack_events


def publish_roles(database: Db, progress: Progress) -> None:
    """Publish each role holder's current state again. A rerun builds the same events."""
    holders = cast(
        list[Volunteer], list(database[COLLECTION].find({"grants.0": {"$exists": True}}))
    )
    for done, person in enumerate(holders, 1):
        at = max(grant["at"] for grant in person["grants"])
        time_prefix = f"{int(at.timestamp()):08x}"  # the history is ordered by event id
        event = new_event(
            VolunteerChanged(),
            person["_id"],
            {**event_payload(person), "change": "details"},
            event_id=time_prefix + id_from("roles", person["_id"])[8:],
            at=at,
            request_id="",
        )
        change = {"$addToSet": {FIELD: {"$each": pack_events([event])}}}
        database[COLLECTION].update_one({"_id": person["_id"]}, change)
        progress(done, len(holders))
