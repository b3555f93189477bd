"""Stream the volunteers of an organisation and those below it, for the full data export."""

from collections.abc import Iterator
from typing import cast

from services.volunteers.domain.records import Volunteer
from services.volunteers.store.people import COLLECTION
from services.volunteers.store.records import WITHOUT_OUTBOX
from shared.storage.mongo import Db


def iter_people(database: Db, organisation_id: str) -> Iterator[Volunteer]:
    """Yield everyone, including former volunteers, except merged and erased records."""
    query = {"ancestors": organisation_id, "merged_into": None, "erased_at": None}
    return cast(Iterator[Volunteer], database[COLLECTION].find(query, WITHOUT_OUTBOX))
