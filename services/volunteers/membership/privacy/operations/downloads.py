"""Collect a copy of a person's data (Personal Information Protection Law, article 45).

Each service answers the request with an event. Its part is encrypted with the request's public key;
the private key stays in the stored ``DataRequest``.
"""

from datetime import timedelta

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.phone_owners import require_owner
from services.volunteers.core.people.domain import erasure
from services.volunteers.core.people.domain.erasure import AccountDeleted
from services.volunteers.membership.privacy.store import DataRequest, with_duplicates
from shared.contracts.catalogue import SERVICES
from shared.contracts.volunteers_privacy import DownloadRequested
from shared.ids import command_id
from shared.privacy import download
from shared.privacy.download import Section
from shared.security.auth import Identity, NotVouched
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry
from shared.time.clock import system_clock

RETENTION = timedelta(days=7)


def request_download(*, actor: Identity, context: Context) -> DataRequest:
    """Ask every service for the caller's data, replacing an earlier copy. Raises TooManyTries."""
    require_owner(actor, context)
    store = context.store
    at = context.clock()
    volunteer_id = actor.volunteer_id
    request_id = command_id()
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
            # MongoDB deletes the request then. It goes by the machine's clock, not the context's.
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


def own_sections(actor: Identity, context: Context) -> list[Section]:
    """Return the caller's finished download. Raises NoDownload, NotVouched."""
    require_owner(actor, context)
    # Staff helped to set the password or phone, so the caller may not be the owner.
    if actor.provisional:
        raise NotVouched
    request = context.store.data_requests.find(actor.volunteer_id, "download")
    if not request or not request["completed_at"] or request["by"] != actor.volunteer_id:
        raise erasure.NoDownload()
    contents = (request["replies"][service]["content"] for service in SERVICES)
    key = request["private_key"]
    return [section for content in contents for section in download.decrypt(content, key)]
