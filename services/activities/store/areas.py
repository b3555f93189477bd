"""Find the organisations that use this service's optional features: kiosks and annual archives.

The office menu lists such a feature (an *area*) once an organisation has a record of it. A job
passes the result of ``find_users`` to shared/replicas/usage.py, which publishes it, because every
service renders the menu. The result affects only where a link appears, never access.
"""

from shared.replicas.usage import Users
from shared.storage.mongo import Db


def find_users(database: Db) -> Users:
    """Return the ids of the organisations that use each area.

    For example: ``{"kiosks": [town_id], "archives": [county_id, town_id]}``.
    """
    # A kiosk counts for the organisation that runs its venue. The ``cases`` collection holds this
    # service's replicas of the venues.
    venue_ids = database["kiosks"].distinct("place_id")
    with_kiosks = database["cases"].distinct("organisation_id", {"_id": {"$in": venue_ids}})
    with_archives = database["archives"].distinct("organisation_id")
    return {"kiosks": with_kiosks, "archives": with_archives}
