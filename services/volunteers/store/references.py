"""The references that keep a person or an organisation when its import is undone.

Those among people, teams and organisations are in import_undo/store.py.
"""

from services.volunteers.store.inventory import INVENTORY
from shared.storage.references import Reference, references_to_organisations

REFERENCES = (
    Reference("person", "sign_ins", "volunteer_id", "account", where={"went_well": True}),
    Reference("person", "sessions", "volunteer_id", "account"),
    Reference("person", "wechat_links", "_id", "account"),
    Reference("person", "claims", "record_id", "invited"),
    Reference("person", "people", "guardian_links.guardian_id", "power"),
    Reference("person", "held_powers", "volunteer_id", "power", where={"powers": {"$ne": []}}),
    Reference("person", "course_passes", "volunteer_id", "recognition"),
    Reference("organisation", "hour_imports", "organisation_id", "hours_record"),
    Reference("organisation", "site", "_id", "setting"),
    *references_to_organisations(INVENTORY, "setting"),
)
