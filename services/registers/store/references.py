"""The references that keep a record when its import is undone."""

from services.registers.store.inventory import INVENTORY
from shared.storage.references import (
    Reference,
    references_to_organisations,
    references_to_people,
)

_DERIVED = ("people", "teams", "lines", "service_histories", "published_powers")
# An undo's list must not reveal that one of these names her. An exclusion from a case follows her
# to a new profile, and an adviser's power is published.
_SECRET = ("help_requests", "incidents", "visit_pauses", "alert_deliveries")

REFERENCES = (
    *references_to_people(INVENTORY, "register", ignored=(*_DERIVED, *_SECRET)),
    *references_to_organisations(INVENTORY, "register", ignored=["custom_sums"]),
    Reference("organisation", "pairings", "village_id", "register"),
    Reference("organisation", "committee_members", "village_ids", "register"),
    Reference("team", "pairings", "team_id", "register"),
)
