"""The references that keep a record when its import is undone.

Imported hours do not count here: the volunteers service knows which of them are being reversed.
"""

from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.time_credits.domain.journals import DONATE, REDEEM, TRANSFER
from services.hours.store.inventory import INVENTORY
from shared.storage.references import (
    Reference,
    references_to_organisations,
    references_to_people,
)

_TOTALS = ("accounts", "purses", "head_counts", "counted_subjects", "trial_lines")
_REPLICAS = ("people", "teams", "registrations")
_RECORDED = {"volume": {"$ne": IMPORTED_VOLUME}}
_SPENT = {"kind": {"$in": [DONATE, REDEEM, TRANSFER]}}

REFERENCES = (
    Reference("person", "journals", "volunteer_id", "hours", where=_RECORDED),
    Reference("person", "unidentified", "volunteer_id", "hours"),
    Reference("person", "back_entries", "volunteer_id", "hours"),
    Reference("person", "certificates", "volunteer_id", "certificate"),
    Reference("person", "honours", "volunteer_id", "recognition"),
    Reference("person", "trainings", "volunteer_id", "recognition"),
    Reference("person", "evaluations", "volunteer_id", "recognition"),
    Reference("person", "currency_journals", "lines.purse", "time_credits", "volunteer:", _SPENT),
    *references_to_people(
        INVENTORY, "hours_record", ignored=(*_TOTALS, *_REPLICAS, "journals", "currency_journals")
    ),
    *references_to_organisations(INVENTORY, "hours_record", ignored=_TOTALS),
    Reference("team", "purses", "_id", "time_credits", "team:"),
    Reference("activity", "back_entries", "activity_id", "hours"),
    Reference("activity", "corrections", "activity_id", "hours"),
    Reference("activity", "evaluations", "activity_id", "recognition"),
)
