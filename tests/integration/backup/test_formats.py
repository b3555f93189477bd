"""A backup of an earlier format is restored and migrated; one from a newer release is refused.

A format is a database's schema version with its migrations. ``FORMAT`` is the hours service's
current one, and ``LATER`` imitates a future release with one more migration. ``office`` is a
MongoDB client with sample data, and ``clear`` drops the service databases.
"""

from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner, Result
from pymongo import MongoClient

from deploy.backup.writer import DATABASES
from deploy.cli import main
from deploy.keys import secret_store
from deploy.local import keys
from services.hours.store.format import FORMAT
from shared.storage.format import COLLECTION, Format, Migration, find_incompatibility, migrate
from tests.integration.backup.backup_helpers import backup, restore
from tests.integration.backup.conftest import clear

Client = MongoClient[dict[str, Any]]
LATER = Format(
    FORMAT.indexes,
    (
        *FORMAT.steps,
        Migration(FORMAT.version + 1, "words get a length", lambda rows, _: lengthen(rows)),
    ),
)


def lengthen(database: Any) -> None:
    database["words"].update_many({}, {"$set": {"length": 7}})


def run_command(mongo_uri: str, *words: str) -> Result:
    """Run a command against external servers."""
    env = {"MONGO_URI": mongo_uri, "AMQP_URI": "amqp://127.0.0.1:1"}
    return CliRunner().invoke(main, words, env=env)


@pytest.fixture
def secrets(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(secret_store, "_FILE", tmp_path / "secrets.json")
    monkeypatch.setattr(secret_store, "STATE", tmp_path)
    keys.load_or_generate(tmp_path)


def test_data_of_an_earlier_format_is_migrated(office: Client) -> None:
    hours = office["kindhours_hours"]
    migrate(hours, FORMAT)
    data = backup(office)
    migrate(hours, LATER)
    clear(office)
    restore(office, data)
    assert "run `kindhours migrate`" in str(find_incompatibility(hours, LATER))
    migrate(hours, LATER)
    assert (find_incompatibility(hours, LATER), hours["words"].find_one()) == (
        None,
        {"_id": 1, "length": 7},
    )


@pytest.mark.usefixtures("secrets")
def test_data_of_a_newer_release_is_refused_before_anything_is_written(
    office: Client, mongo_uri: str, tmp_path: Path
) -> None:
    file = str(tmp_path / "newer.kindhours")
    migrate(office["kindhours_hours"], LATER)
    assert run_command(mongo_uri, "backup", file).exit_code == 0
    clear(office)
    for more in ((), ("--check",)):
        ended = run_command(mongo_uri, "restore", file, *more)
        assert (ended.exit_code, ended.output.count("\n")) == (1, 1)
        assert "a newer release of Kindhours wrote this backup" in ended.output
    assert not set(DATABASES) & set(office.list_database_names())


@pytest.mark.usefixtures("secrets")
def test_a_partly_restored_database_is_not_backed_up(
    office: Client, mongo_uri: str, tmp_path: Path
) -> None:
    office["kindhours_hours"][COLLECTION].insert_one({"_id": "restore"})
    ended = run_command(mongo_uri, "backup", str(tmp_path / "night.kindhours"))
    assert (ended.exit_code, "kindhours_hours is only partly restored" in ended.output) == (1, True)
    assert not list(tmp_path.glob("*night*"))
