"""The ``data_requests`` collection of downloads and erasures, and their queries on ``people``."""

from collections.abc import Sequence
from datetime import datetime
from typing import Literal, NotRequired, TypedDict, cast

from pymongo import IndexModel, ReturnDocument
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.volunteers.core.people.domain.erasure import RETAINED_FIELDS
from services.volunteers.core.people.store.people import People
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db

COLLECTION = "data_requests"
INDEXES = [
    IndexModel("record_ids", name="person"),
    ExpiryIndex("gone_at", name="gone"),
]
RequestKind = Literal["download", "erasure"]


class Reply(TypedDict, total=False):
    content: str  # encrypted: a download's sections, or an erased person's nicknames
    retained: int  # the service record entries that an erasure left


class DataRequest(TypedDict):
    _id: str
    kind: RequestKind
    record_ids: list[str]  # the volunteer, then the duplicates merged into their record
    by: str
    at: datetime
    replies: dict[str, Reply]  # by service
    completed_at: datetime | None
    contacts: NotRequired[list[str]]  # to erase; removed on completion
    names: NotRequired[list[str]]  # likewise
    was_left_off: NotRequired[bool]  # her name, off shared lists; also removed on completion
    own_records_only: NotRequired[bool]  # see ErasureRequested
    received: NotRequired[str]  # how the request to erase reached the office
    private_key: NotRequired[bytes]  # an erasure's is removed on completion
    gone_at: NotRequired[datetime]  # when MongoDB deletes a download, by the machine's clock


class DataRequests:
    """The repository of data requests. A person has at most one."""

    def __init__(self, database: Db) -> None:
        self._rows = cast(Collection[DataRequest], database[COLLECTION])

    def find(
        self, volunteer_id: str, kind: RequestKind, session: ClientSession | None = None
    ) -> DataRequest | None:
        return self._rows.find_one({"record_ids": volunteer_id, "kind": kind}, session=session)

    def add(self, request: DataRequest, session: ClientSession) -> None:
        """Store a request in place of the person's earlier download."""
        self.delete_downloads(request["record_ids"], session)
        self._rows.insert_one(request, session=session)

    def delete_downloads(self, volunteer_ids: list[str], session: ClientSession) -> None:
        """Delete every download, finished or not, that includes one of these profiles."""
        query = {"record_ids": {"$in": volunteer_ids}, "kind": "download"}
        self._rows.delete_many(query, session=session)

    def add_reply(self, request_id: str, service: str, reply: Reply) -> DataRequest | None:
        """Store a reply and return its request, or None if that is complete or gone."""
        return self._rows.find_one_and_update(
            {"_id": request_id, "completed_at": None},
            {"$set": {f"replies.{service}": reply}},
            return_document=ReturnDocument.AFTER,
        )

    def complete(self, request: DataRequest, own_reply: Reply, at: datetime) -> None:
        changes = {"replies.volunteers": own_reply, "completed_at": at}
        erased = {"contacts": "", "names": "", "was_left_off": ""}
        if request["kind"] == "erasure":
            erased["private_key"] = ""
        self._rows.update_one({"_id": request["_id"]}, {"$set": changes, "$unset": erased})


def with_duplicates(people: People, person: Volunteer, session: ClientSession) -> list[Volunteer]:
    """Return the person's record and those merged into it, directly or in several steps."""
    return [person, *(people.get(key, session) for key in person.get("merged_ids", ()))]


def unshared_contacts(
    people: People, records: Sequence[Volunteer], session: ClientSession
) -> list[str]:
    """Return the records' phone numbers and email addresses that nobody else has as their own."""
    others = {"_id": {"$nin": [record["_id"] for record in records]}}
    contacts = {("phone", record["phone"]) for record in records}
    contacts |= {("email", record["email"]) for record in records}
    return sorted(
        value
        for field, value in contacts
        if value
        and not people.collection.find_one({**others, field: value}, ["_id"], session=session)
    )


def erase_profile(
    people: People, person: Volunteer, blank: VolunteerChanges, at: datetime, session: ClientSession
) -> Volunteer:
    """Replace all but the retained fields with ``blank``, and publish the new state."""
    erased = dict.fromkeys(person.keys() - RETAINED_FIELDS - blank.keys(), "")
    people.collection.update_one({"_id": person["_id"]}, {"$unset": erased}, session=session)
    retained = {key: value for key, value in person.items() if key in RETAINED_FIELDS}
    return people.change(cast(Volunteer, retained), blank, told="left", at=at, session=session)
