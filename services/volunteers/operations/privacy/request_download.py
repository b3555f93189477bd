"""Request a copy of one's own data (Personal Information Protection Law, article 45)."""

from datetime import timedelta

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.privacy import AccountDeleted
from services.volunteers.store.data_requests import DataRequest
from services.volunteers.store.erasure import with_duplicates
from shared.auth import Identity
from shared.clock import system_clock
from shared.contracts.volunteers_privacy import DownloadRequested
from shared.ids import command_id
from shared.privacy import download
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry

RETENTION = timedelta(days=7)


def request_download(*, actor: Identity, context: Context) -> DataRequest:
    """Ask every service for the caller's data, replacing an earlier copy. Raises TooManyTries."""
    store, at, volunteer_id, request_id = (
        context.store,
        context.clock(),
        actor.volunteer_id,
        command_id(),
    )
    store.throttles.count("data download", volunteer_id, at=at)

    def work(session: ClientSession) -> DataRequest:
        person = store.people.get(volunteer_id, session)
        if person.get("closed") == "erased":
            raise AccountDeleted()
        if is_retry(person) and (
            stored := store.data_requests.find(volunteer_id, "download", session)
        ):
            return stored
        records = with_duplicates(store.people, person, session)
        request: DataRequest = {
            "_id": request_id,
            "kind": "download",
            "record_ids": [record["_id"] for record in records],
            "by": volunteer_id,
            "at": at,
            "private_key": download.new_private_key(),
            "gone_at": system_clock() + RETENTION,
            "replies": {},
            "completed_at": None,
        }
        data = {
            "request_id": request_id,
            "volunteer_id": volunteer_id,
            "record_ids": request["record_ids"],
            "public_key": download.public_key_of(request["private_key"]),
        }
        event = outbox_entry(DownloadRequested, volunteer_id, data, at=at)
        store.people.append_event(volunteer_id, event, session)
        store.data_requests.add(request, session)
        return request

    return store.transaction(work)
