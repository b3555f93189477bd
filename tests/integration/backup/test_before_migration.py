"""A start that keeps failing keeps exactly one backup: the latest that has the unmigrated data."""

import pytest

from deploy.backup import before_migration
from deploy.local.keys import new_key
from shared.storage.format import COLLECTION


@pytest.fixture
def back_up(office, mongo_uri, tmp_path, monkeypatch):
    secrets = {"BACKUP_KEYS": f"1:{new_key()}"}
    monkeypatch.setattr(before_migration.secret_store, "load_secrets", lambda: secrets)
    set_format(office, towards=7)
    return lambda: before_migration.back_up(mongo_uri, tmp_path / "upgrades")


def set_format(client, towards):
    state = {"version": 7, "towards": towards}
    client["kindhours_hours"][COLLECTION].replace_one({"_id": "data"}, state, upsert=True)


def test_backup_of_untouched_data_replaces_the_earlier_one(back_up):
    """The office may have worked with the earlier release in between."""
    first = back_up()
    second = back_up()
    assert first != second
    assert list(first.parent.glob("*.kindhours")) == [second]


def test_backup_from_before_an_interrupted_migration_is_kept(back_up, office):
    first = back_up()
    set_format(office, towards=9)
    assert back_up() == first
    assert list(first.parent.glob("*.kindhours")) == [first]
