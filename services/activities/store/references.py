"""The references that keep a record when its import is undone."""

from services.activities.store.inventory import INVENTORY
from shared.storage.references import (
    Reference,
    references_to_organisations,
    references_to_people,
)

_REPLICAS = ("people", "teams", "generations", "published_powers", "published_busy_days")

REFERENCES = (
    Reference("person", "duty_entries", "volunteer_id", "duty"),
    Reference("person", "sign_ups", "volunteer_id", "sign_up"),
    Reference("person", "invitations", "volunteer_id", "invitation"),
    *references_to_people(INVENTORY, "activity", ignored=_REPLICAS),
    *references_to_organisations(INVENTORY, "activity", ignored=["cases", "looks"]),
    Reference("team", "activities", "team_ids", "activity", where={"voided": None}),
    Reference("venue", "activities", "place_id", "activity", where={"voided": None}),
    Reference("venue", "duties", "place_id", "activity"),
    Reference("activity", "sign_ups", "activity_id", "sign_up"),
    Reference("activity", "photos", "activity_id", "edited"),
)
