"""The checklist's questions about people, which Today asks in one round trip."""

from typing import NamedTuple

from services.volunteers.core.people.store.people import COLLECTION as PEOPLE
from services.volunteers.staff.staff_invitations.store import COLLECTION as INVITATIONS
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document

_PARTIES = ("predecessor_id", "successor_id")


class PeopleSteps(NamedTuple):
    has_colleagues: bool
    has_volunteers: bool


def read_people_steps(database: Db) -> PeopleSteps:
    """Check whether two people hold roles, and whether anybody is only a volunteer.

    A cadre has no role before or after her hand-over, but nobody imported her, so she is left out.
    """
    volunteers: list[Document] = [{"$match": {"grants": [], "status": "active"}}]
    for party in _PARTIES:
        join = {"from": INVITATIONS, "localField": "_id", "foreignField": f"hand_over.{party}"}
        volunteers += [{"$lookup": join | {"as": party}}, {"$match": {party: []}}]
    volunteers += [{"$limit": 1}, {"$project": {"_id": 1}}]
    reads = [
        joint_reads.find(PEOPLE, {"grants.0": {"$exists": True}}, {"_id": 1}, limit=2),
        joint_reads.Read(PEOPLE, volunteers),
    ]
    role_holders, others = joint_reads.read_together(database, reads)
    return PeopleSteps(has_colleagues=len(role_holders) > 1, has_volunteers=bool(others))
