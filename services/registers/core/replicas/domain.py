"""The error for an organisation that does not exist or is hidden from the caller."""

from shared.refusal import NotFound
from shared.replicas.records import OrganisationReplica


class NoOrganisation(NotFound):
    """Raised when the organisation does not exist, or the caller has none."""

    zh = "找不到这个组织，请重新选择。"
    en = "This organisation could not be found. Choose another."


def as_held(organisation: OrganisationReplica) -> OrganisationReplica:
    """Return an organisation in the position that decides who reads its confidential records.

    A move, merger or closure counts only once its hold has ended. A town that was merged yesterday
    is therefore still open, under its former county and without a successor. Reopening and the end
    of a merger count at once, because they only take records away from those who took over.

    Every policy of confidential records must see the tree through this function.
    """
    hold = organisation.get("hold")
    if not hold:
        return organisation
    ancestor_ids = hold["path"].strip("/").split("/")[:-1]
    has_same_successor = hold["successor_id"] == organisation.get("successor_id")
    return {
        **organisation,
        "path": hold["path"],
        "parent_id": ancestor_ids[-1] if ancestor_ids else None,
        "status": "active" if hold["status"] == "active" else organisation["status"],
        "successor_id": hold["successor_id"] if has_same_successor else None,
    }
