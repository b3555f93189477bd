"""Fixtures of the backup tests: small databases to back up, and nightly backups."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from bson import SON
from gridfs import GridFSBucket
from pymongo import ASCENDING, MongoClient

from deploy.backup import check, settings
from deploy.backup.contents import Document
from deploy.backup.nightly import NightlyBackup
from deploy.backup.writer import DATABASES
from deploy.local.keys import new_key
from shared.health.checks import Status
from shared.pages import Bilingual
from shared.storage.clock_guard import ClockGuard

Client = MongoClient[Document]


@pytest.fixture
def client(mongo_uri: str) -> Iterator[Client]:
    """An operator's client. The service databases are empty before and after the test."""
    with MongoClient[Document](mongo_uri, tz_aware=True) as connection:
        clear(connection)
        yield connection
        clear(connection)


def clear(client: Client) -> None:
    for name in DATABASES:
        client.drop_database(name)


@pytest.fixture
def office(client: Client) -> Client:
    """Sample data: documents, a file, every kind of index and a collection with options."""
    people = client["kindhours_volunteers"]["people"]
    # Subtle differences must survive: 1 and 1.0, and the order of fields.
    people.insert_many([SON([("_id", "a"), ("z", 1), ("b", 1.0)]), {"_id": "b", "b": 2, "z": 1.0}])
    people.create_index([("z", ASCENDING), ("b", -1)], unique=True, name="both")
    people.create_index("at", expireAfterSeconds=3600, partialFilterExpression={"at": {"$gt": 0}})
    hours = client["kindhours_hours"]
    hours.create_collection("words", collation={"locale": "zh"})
    hours["words"].insert_one({"_id": 1})
    GridFSBucket(hours, "proofs").upload_from_stream("photo.jpg", b"\xff\xd8" * 200_000)
    return client


class Nights:
    """An office's nightly backups, starting at noon in Shanghai."""

    def __init__(self, client: Client, folder: Path) -> None:
        self.client, self.database, self.folder = client, client["kindhours_hours"], folder
        self.settings = settings.read({"BACKUP_FOLDER": str(folder)})
        self.secrets = {"BACKUP_KEYS": f"1:{new_key()}"}
        self.now = datetime(2031, 3, 1, 4, tzinfo=UTC)
        folder.mkdir()

    def wait(self, duration: timedelta) -> None:
        """Let time pass, which the clock guard trusts, unlike a change of ``now``."""
        self.now += duration
        self.database["bus_seen"].delete_one({"_id": "clock"})
        ClockGuard(self.database, lambda: self.now).check()

    def run(self, after: timedelta | None = None) -> Path:
        if after:
            self.wait(after)
        upgrades = self.folder.with_name("upgrades")
        return NightlyBackup(
            self.settings, self.secrets, self.client, self.database, lambda: self.now, upgrades
        ).run()

    def add_copy_folder(self) -> Path:
        copies = self.folder.with_name("copies")
        copies.mkdir()
        self.settings = replace(self.settings, copy_folder=copies)
        return copies

    def check(self) -> tuple[Status, Bilingual] | None:
        return check.examine(self.database, self.now)

    def expect(self, result: str, text: str) -> None:
        finding = self.check()
        assert finding
        assert finding[0] == result, finding
        assert text in finding[1].en


@pytest.fixture
def nights(client: Client, tmp_path: Path) -> Nights:
    client["kindhours_volunteers"]["people"].insert_one({"_id": "a"})
    return Nights(client, tmp_path / "backups")


def names_in(folder: Path) -> list[str]:
    return sorted(path.name for path in folder.glob("*.kindhours"))
