"""The ``wechat_links`` collection: the WeChat user, if any, who may open each profile."""

from datetime import datetime
from typing import TypedDict, cast

from pymongo import IndexModel, ReturnDocument
from pymongo.client_session import ClientSession

from services.volunteers.core.people.store.people import People
from shared.contracts.volunteers import WechatLinkChanged
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_entry

COLLECTION = "wechat_links"
INDEXES = [IndexModel("open_id", name="user")]


class WeChatLink(TypedDict):
    """A profile's link. It counts only while ``account_id`` is that of the service account."""

    _id: str
    account_id: str
    open_id: str
    changed_at: datetime
    revision: int


class WeChatLinks:
    """The repository. A removed link keeps its revision, with None for both ids."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._people = People(database)

    def find(self, volunteer_id: str, session: ClientSession | None = None) -> WeChatLink | None:
        row = self._rows.find_one({"_id": volunteer_id, "open_id": {"$ne": None}}, session=session)
        return cast("WeChatLink | None", row)

    def volunteer_ids(self, account_id: str, open_id: str) -> list[str]:
        return self._rows.distinct("_id", {"open_id": open_id, "account_id": account_id})

    def link(
        self, volunteer_id: str, account_id: str, open_id: str, at: datetime, session: ClientSession
    ) -> None:
        self._save(volunteer_id, {"account_id": account_id, "open_id": open_id}, at, session)

    def unlink(self, volunteer_id: str, at: datetime, session: ClientSession) -> None:
        if self.find(volunteer_id, session):
            self._save(volunteer_id, {"account_id": None, "open_id": None}, at, session)

    def _save(self, volunteer_id: str, ids: Document, at: datetime, session: ClientSession) -> None:
        row = self._rows.find_one_and_update(
            {"_id": volunteer_id},
            {"$set": {**ids, "changed_at": at}, "$inc": {"revision": 1}},
            upsert=True,
            return_document=ReturnDocument.AFTER,
            session=session,
        )
        data = {"volunteer_id": volunteer_id, **ids, "revision": cast(Document, row)["revision"]}
        event = outbox_entry(WechatLinkChanged, volunteer_id, data, at=at)
        self._people.append_event(volunteer_id, event, session)
