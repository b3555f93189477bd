"""Record the organiser's check of a correction request (order 67, article 13).

Order 67 is China's regulation on volunteer service records and certificates.
"""

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.amendments.corrections import correction_event_data
from services.hours.domain.amendments.guards import must_be_open, must_be_second_person
from shared.auth import Identity
from shared.contracts.hours_people import CorrectionChecked
from shared.storage.mongo import Document
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


def check_correction(key: str, finding: str, *, by: Identity, context: Context) -> Document:
    """Store the organiser's conclusion (``finding``) and return the request, now checked.

    A different person then decides the request.

    Raises NoSuchCorrection, OutOfScope, OwnHours (the hours are the caller's), Settled (already
    decided or withdrawn).
    """

    def write(session: ClientSession) -> Document:
        request = context.store.corrections.get(key, session)
        by.must_reach("organiser", context.store.copies.path_of(request))
        must_be_second_person(by.volunteer_id, request)
        if is_retry(request):
            return request
        must_be_open(request, "filed")
        at = context.clock()
        check = {"by": by.volunteer_id, "number": by.number, "finding": finding, "at": at}
        data = correction_event_data(request, request["volunteer_id"]) | {"finding": finding}
        events = [outbox_entry(CorrectionChecked, key, data, at=at)]
        changes = {"status": "checked", "check": check}
        return context.store.corrections.save(key, changes, session, events=events)

    return context.store.transaction(write)
