"""Build what the activities service publishes about the names that are left off shared lists."""

from collections.abc import Iterable
from typing import Any

from shared.replicas.sealed_digests import Digests, seal
from shared.security.common_keys import get_ring


def left_off_list(
    *volunteer_ids: str,
    present: Iterable[str] = (),
    erased: Iterable[str] = (),
    revision: int = 1,
    list_id: str = "list",
) -> dict[str, Any]:
    """Return the data of a ``LeftOffNamesChanged`` with these people and digests."""
    digests = Digests(frozenset(present), frozenset(erased))
    return {
        "list_id": list_id,
        "volunteer_ids": list(volunteer_ids),
        "sealed_digests": [seal(digests, get_ring())] if any(digests) else [],
        "revision": revision,
    }
