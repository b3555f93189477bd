"""The event handler with which a service carries out data requests and replies to them."""

from shared.contracts.envelope import Event
from shared.contracts.privacy import REPLIES
from shared.contracts.volunteers_privacy import DownloadRequested
from shared.json_types import JsonDict
from shared.messaging.batch import Batch, Handler
from shared.privacy import download
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from shared.refusal import NotYet
from shared.storage.kernel import DATA_REPLIES
from shared.storage.outbox import outbox_entry
from shared.time.clock import Clock


def data_request_handler(data: ServiceData, clock: Clock) -> Handler:
    """Build the handler. The reply is written last, and marks the request as done."""
    replies = data.database[DATA_REPLIES]

    def work(batch: Batch) -> None:
        for event in batch.events:
            key = event["data"]["request_id"]
            if not replies.find_one({"_id": key}, ["_id"]):
                reply = {"request_id": key, **_carry_out(event, data)}
                entry = outbox_entry(REPLIES[data.service], key, reply, at=clock())
                replies.update_one({"_id": key}, {"$setOnInsert": {"outbox": [entry]}}, upsert=True)

    return Handler(work)


def _carry_out(event: Event, data: ServiceData) -> JsonDict:
    request = event["data"]
    if event["type"] == DownloadRequested.type:
        sections = download.collect(
            data.service, data.database, data.inventory, request["record_ids"]
        )
        return {"content": download.encrypt(sections, request["public_key"])}
    # Until the replica shows the deletion, the service could still make new copies of the details.
    deleted = {"_id": request["volunteer_id"], "revision": {"$gte": request["revision"]}}
    if not data.database["people"].find_one(deleted, ["_id"]):
        raise NotYet
    retained, nicknames = erase(data, Redactor.for_request(request))
    reply: JsonDict = {"retained": retained}
    if nicknames and "public_key" in request:
        # The reply stays in the history, and the key that opens it goes with the erasure.
        reply["content"] = download.encrypt(sorted(nicknames), request["public_key"])
    return reply
