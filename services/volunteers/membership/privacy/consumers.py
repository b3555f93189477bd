"""Store the services' replies to data requests, and finish a request after the last one."""

from collections.abc import Sequence
from typing import cast

from services.volunteers.context import Context
from services.volunteers.core.people.domain.erasure import archive_document
from services.volunteers.membership.privacy.operations.deletion import erase_from_messages
from services.volunteers.membership.privacy.store import DataRequest, Reply
from services.volunteers.store import Store
from services.volunteers.store.inventory import INVENTORY
from shared.contracts.envelope import Event
from shared.contracts.privacy import REPLIES
from shared.privacy import download
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from shared.refusal import NotYet


def collect_replies(events: Sequence[Event], *, context: Context, data: ServiceData) -> None:
    """Process the reply events. Redelivery finishes an interrupted request."""
    store = context.store
    for event in events:
        reply = dict(event["data"])
        service = event["type"].partition(".")[0]
        request_id = reply.pop("request_id")
        request = store.data_requests.add_reply(request_id, service, cast(Reply, reply))
        if request and request["replies"].keys() >= REPLIES.keys():
            is_download = request["kind"] == "download"
            own = _collect(request, store) if is_download else _erase(request, context, data)
            store.data_requests.complete(request, own, context.clock())


def _collect(request: DataRequest, store: Store) -> Reply:
    sections = download.collect("volunteers", store.database, INVENTORY, request["record_ids"])
    return {"content": download.encrypt(sections, download.public_key_of(request["private_key"]))}


def _erase(request: DataRequest, context: Context, data: ServiceData) -> Reply:
    """Erase this service's data. It goes last, because its history holds the request itself."""
    store = context.store
    served_elsewhere = any(reply["retained"] for reply in request["replies"].values())
    erase_from_messages(request, served_elsewhere, context)
    redactor = Redactor.for_request(request)
    retained = erase(data, redactor).retained
    # Her own notes are gone. Other people's may have her phone number.
    if not (redactor.own_records_only or store.office_notes.redact(redactor.redact)):
        raise NotYet
    records = [store.people.get(key) for key in request["record_ids"]]
    has_served = retained or served_elsewhere
    if not has_served and not any(record.get("role_history") for record in records):
        for record in records:
            anonymous = store.vault.seal(archive_document(record, None), record["_id"])
            if not store.people.save_reencrypted(record, anonymous):
                raise NotYet
    return {"retained": retained}
