"""Tell the hours service that two profiles were merged, or separated again."""

from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import PATH
from tests.integration.hours.service import HoursService, person


def set_merged(
    service: HoursService, duplicate: str, kept: str, *, is_merged: bool = True, path: str = PATH
) -> None:
    """Deliver both profiles' next revisions."""
    people = service.store.replicas.people([duplicate, kept])
    revision = 1 + max((row["revision"] for row in people.values()), default=1)
    merged_ids = {*people.get(kept, {}).get("merged_ids", ())} - {duplicate}
    of_duplicate = {"merged_into": None, "merge_chain": [], "merge_targets": [kept]}
    if is_merged:
        of_duplicate |= {"merged_into": kept, "merge_chain": [kept], "status": "left"}
        merged_ids.add(duplicate)
    service.replicate(
        VolunteerRegistered,
        person(duplicate, path, revision=revision, **of_duplicate),
        person(kept, path, revision=revision, merged_ids=sorted(merged_ids), merge_targets=[]),
    )
