"""Four databases with a little in them, and an empty place to restore them to."""

from collections.abc import Iterator

import pytest
from bson import SON
from gridfs import GridFSBucket
from pymongo import ASCENDING, MongoClient

from deploy.backup.contents import Document
from deploy.backup.writer import DATABASES

Client = MongoClient[Document]


@pytest.fixture
def client(mongo_uri: str) -> Iterator[Client]:
    """The operator's, the four databases empty before and after."""
    with MongoClient[Document](mongo_uri, tz_aware=True) as found:
        clear(found)
        yield found
        clear(found)


def clear(client: Client) -> None:
    for name in DATABASES:
        client.drop_database(name)


@pytest.fixture
def office(client: Client) -> Client:
    """Documents, a file, indexes of every kind we have, a collection with options."""
    people = client["kindhours_volunteers"]["people"]
    # What only looks alike stays as it was: 1 and 1.0, and the order of fields.
    people.insert_many([SON([("_id", "a"), ("z", 1), ("b", 1.0)]), {"_id": "b", "b": 2, "z": 1.0}])
    people.create_index([("z", ASCENDING), ("b", -1)], unique=True, name="both")
    people.create_index("at", expireAfterSeconds=3600, partialFilterExpression={"at": {"$gt": 0}})
    hours = client["kindhours_hours"]
    hours.create_collection("words", collation={"locale": "zh"})
    hours["words"].insert_one({"_id": 1})
    GridFSBucket(hours, "proofs").upload_from_stream("photo.jpg", b"\xff\xd8" * 200_000)
    return client
