"""The filter for the manually reported figures that a user may read."""

from services.registers.figures.domain.indicators import CONFIDENTIAL
from shared.security.auth import Identity
from shared.storage.mongo import Document


def reported_read_filter(by: Identity) -> Document:
    """Return the filter for the manually reported statistics that a user may read.

    Counts of people who sought help could identify them in a village, so only their author and
    that organisation's own coordinators read those.
    """
    return {
        "$or": [
            {"fact": {"$nin": [*CONFIDENTIAL]}},
            {"organisation_path": {"$in": by.paths("coordinator")}},
            {"by": by.volunteer_id},
        ]
    }
