"""Review a nomination level by level, from the nominee's organisation up to the round's host.

``pending_levels`` has the organisations that have yet to review it, lowest first.
"""

from services.registers.records.awards import domain as awards_domain
from services.registers.records.awards.store import levels_below_host
from shared.cases import CaseChange


def start_review(change: CaseChange) -> None:
    """Queue the levels below the host. An organisation does not review its own nomination."""
    record = change.record
    path = change.record["organisation_path"]
    levels = levels_below_host(record, change.context.store.replicas)
    if levels is None:
        raise awards_domain.OutsideRound(
            field="volunteer_id" if record["volunteer_id"] else "organisation_id"
        )
    is_nominee = change.by.volunteer_id in record["nominee_ids"]
    # A village coordinator's new nomination of a villager goes straight to the town. If she
    # nominates herself, or an edit restarts the review, the village reviews it too.
    if not (change.before or is_nominee) and path in change.by.paths("coordinator"):
        levels = levels[1:]
    record |= {"pending_levels": levels, "status": "nominated" if levels else "reviewed"}
    record |= {"reviews": [], "vetted": None, "has_consent": False, "notice_from": None}


def record_review(change: CaseChange) -> None:
    """Record the opinion of the lowest pending level, or of the higher one that acts for it."""
    record = change.record
    replicas = change.context.store.replicas
    pending = record["pending_levels"]
    reached = [
        level_id
        for level_id in (*pending, record["host_id"])
        if change.by.reaches("coordinator", replicas.known_organisation(level_id)["path"])
    ]
    # The opinion is that of the highest level which the caller coordinates. If a town reviews
    # before its village, both are done.
    review = {"level_id": reached[-1], "reviewer_id": change.by.volunteer_id}
    record["reviews"].append(
        review | {"opinion": change.values["opinion"], "day": change.today.isoformat()}
    )
    record["pending_levels"] = [level_id for level_id in pending if level_id not in reached]
    if reached[-1] == record["host_id"] or not record["pending_levels"]:
        record |= {"status": "reviewed", "pending_levels": []}
