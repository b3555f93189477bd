"""Find an existing back-entry for the same volunteer, shift and times.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

from pymongo.client_session import ClientSession

from services.hours.domain.journals import entry_number
from services.hours.store import Store
from shared.storage.mongo import Document


def find_duplicate_or_release(
    unique_key: str, *, store: Store, session: ClientSession
) -> Document | None:
    """Return the pending or credited back-entry with this uniqueness key, if any.

    If its credit was reversed, release the key so that another back-entry can use it.
    """
    existing = store.back_entries.find_by_unique_key(unique_key, session)
    if existing is None or existing["status"] != "approved":
        return existing
    if existing.get("voided"):  # keep the key in case the activity is restored
        return None
    chain = store.journals.chains([existing["_id"]], session)
    if max(chain, key=entry_number)["kind"] == "credit":
        return existing
    store.back_entries.allow_resubmission(existing["_id"], session)
    return None
