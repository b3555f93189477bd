"""A failed upgrade puts back the data at MONGO_URI, and not only the data folder."""

import os

import pytest

from deploy import layout
from deploy.backup import loader
from deploy.install import data_copy
from deploy.local import keys
from shared.storage import restore_hold


@pytest.fixture
def people(office, mongo_uri, tmp_path, monkeypatch):
    """The people of an installation whose upgrade has saved the data, and then changed it."""
    for name in ("DATA", "SETTINGS", "PENDING", "CURRENT"):
        monkeypatch.setattr(layout, name, tmp_path / name)
    monkeypatch.setattr(os, "geteuid", lambda: 1000)  # root would become the service's user
    monkeypatch.setattr(os, "umask", lambda _: 0)
    monkeypatch.setattr(os, "sync", lambda: None)  # it would flush the whole machine
    layout.SETTINGS.write_text(f"MONGO_URI='{mongo_uri}'\n")
    keys.load_or_generate(layout.DATA)
    data_copy.main("save")
    rows = office["kindhours_volunteers"]["people"]
    rows.update_many({}, {"$set": {"is_migrated": True}})
    return rows


def test_the_external_data_is_put_back_also_after_an_interruption(people, monkeypatch):
    def cut_power(*_):
        raise InterruptedError

    with monkeypatch.context() as first_attempt:
        first_attempt.setattr(loader, "_insert", cut_power)
        with pytest.raises(InterruptedError):
            data_copy.main("settle")
    data_copy.main("settle")
    assert [sorted(row) for row in people.find()] == [["_id", "b", "z"]] * 2
    assert not restore_hold.is_held(people.database)
    assert not list(layout.DATA.rglob("*.kindhours"))


def test_a_completed_upgrade_keeps_the_migrated_data(people):
    layout.PENDING.symlink_to(layout.CURRENT)
    data_copy.main("settle")
    assert people.count_documents({"is_migrated": True}) == 2
    assert not list(layout.DATA.rglob("*.kindhours"))
