"""Find the records that still hold a shelter's location."""

from typing import cast

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.sign_ups.domain.records import SignUp
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.storage.mongo import Db, Document

_REVEALING = {"address": {"$ne": WITHHELD_ADDRESS}}
_WITHHELD = {"address": WITHHELD_ADDRESS}
INDEXES = {
    "cases": [IndexModel("address", name="shelters", partialFilterExpression=_WITHHELD)],
    "news": [IndexModel("place_ids", name="at_venue", sparse=True)],
    "activities": [
        IndexModel("place_id", name="at_venue", partialFilterExpression={"place_id": {"$gt": ""}})
    ],
}


def shelter_ids(database: Db) -> list[str]:
    return database["cases"].distinct("_id", _WITHHELD)


def revealing_ids(database: Db, collection: str, place_id: str) -> list[str]:
    """List a venue's activities or duties that have an address or a position."""
    query: Document = {"place_id": place_id, "$or": [_REVEALING, {"point": {"$ne": None}}]}
    if collection == "duties":
        earlier = {"settings.place_id": place_id, "settings.address": _REVEALING["address"]}
        query = {"$or": [query, {"earlier": {"$elemMatch": earlier}}]}
    return database[collection].distinct("_id", query)


def revealing_sign_ups(database: Db, activity_id: str, session: ClientSession) -> list[SignUp]:
    query = {"activity_id": activity_id, **_REVEALING}
    return cast(list[SignUp], [*database["sign_ups"].find(query, {"outbox": 0}, session=session)])


def delete_revealing_news(database: Db, place_id: str) -> None:
    """Delete the news items that were written from a venue's activities, their pictures first."""
    for news_id in database["news"].distinct("_id", {"place_ids": place_id}):
        database["pictures"].delete_many({"place": f"news/{news_id}"})
        database["news"].delete_one({"_id": news_id})
