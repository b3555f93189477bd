"""Check that no young child is expected on a shift without their guardian (invariant I7)."""

from collections.abc import Iterator

from deploy.verify.findings import check
from deploy.verify.readers import Databases
from services.activities.core.sign_ups.store.families import Families


@check("I7")
def check_children_accompanied(databases: Databases) -> Iterator[str]:
    """Check the accepted children who have not yet checked in or been marked as no-shows."""
    for child in Families(databases.activities).list_unaccompanied():
        yield f"sign-up {child['_id']} is a child's, whose guardian has no place on the shift"
