"""Let the submitter withdraw a pending back-entry or correction request.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

from pymongo.client_session import ClientSession

from services.hours.domain.amendments.guards import must_be_open, must_be_submitter
from services.hours.store import Store
from services.hours.store.amendments.submissions import Submissions
from shared.auth import Identity
from shared.storage.mongo import Document


def withdraw_submission(
    key: str, *, by: Identity, repository: Submissions, store: Store
) -> Document:
    """Withdraw and return the record. Idempotent.

    Raises NoSuchBackEntry, NoSuchCorrection, NotTheSubmitter (the caller is not the submitter),
    Settled (already decided or withdrawn).
    """

    def write(session: ClientSession) -> Document:
        record = repository.get(key, session)
        must_be_submitter(by.volunteer_id, record)
        if record["status"] == "withdrawn":
            return record
        must_be_open(record, "filed", "checked")
        return repository.withdraw(key, session)

    return store.transaction(write)
