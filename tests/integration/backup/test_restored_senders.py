"""A restore holds all messages, pauses webhooks and names the channels.

``client`` is a MongoDB client with empty service databases, and ``clear`` drops them again.
"""

import io
import os
from datetime import UTC, datetime, timedelta

import pytest
from click.testing import CliRunner
from rich.console import Console

from deploy.backup import restored_data
from deploy.backup.contents import read
from deploy.backup.encryption import decrypt_blocks
from deploy.commands import live, restore
from deploy.demo.rehearsal_clock import RehearsalClock
from deploy.health import probes
from deploy.keys import secret_store
from deploy.local.keys import new_key
from shared.storage import restore_hold, revocations
from shared.time.clock import system_clock
from tests.integration.backup.backup_helpers import KEYS, backup
from tests.integration.backup.conftest import clear

PAUSED = {"state": "paused", "pause_reason": "restore"}


@pytest.fixture
def run_restore(client, mongo_uri, monkeypatch):
    """A function that loads a backup as `kindhours restore` does, and returns the output."""
    database = client["kindhours_notifications"]
    database["webhook_endpoints"].insert_many(
        [
            {"_id": "a", "state": "active", "pause_reason": None, "cipher": b"secret"},
            {"_id": "b", "state": "paused", "pause_reason": "administrator"},
            {"_id": "c", "state": "deleted", "pause_reason": None},
        ]
    )
    database["sending"].insert_many([{"_id": "group", "said": {}}, {"_id": "sms", "revision": 2}])
    restore_hold.start(database, "earlier", system_clock())
    restore_hold.release(database, "earlier", "operator", system_clock())
    data = backup(client)
    clear(client)
    for name in ("delete_queues", "notify_readers"):  # there is no RabbitMQ
        monkeypatch.setattr(restored_data, name, lambda *_: None)

    monkeypatch.setattr(live, "database_of", lambda service: client[f"kindhours_{service}"])

    def run(**options):
        console = Console(file=io.StringIO())
        manifest, parts = read(decrypt_blocks(io.BytesIO(data), KEYS))
        restore._load_databases(
            mongo_uri, "", manifest, parts, restore._PresentData(**options), console
        )
        return console.file.getvalue()

    return run


def test_restore_reports_the_paused_endpoints_and_the_channels(run_restore):
    output = run_restore()
    assert "Webhook endpoints paused: 2." in output
    assert "Channels set up at the time of the backup: WeCom group." in output


def test_endpoints_are_paused_even_if_the_restore_dies_once_services_may_start(
    client, run_restore, monkeypatch
):
    def die(*_):
        raise InterruptedError

    monkeypatch.setattr(restored_data.data_check, "record_restore", die)
    with pytest.raises(InterruptedError):
        run_restore()
    assert list(client["kindhours_notifications"]["webhook_endpoints"].find().sort("_id")) == [
        {"_id": "a", **PAUSED, "cipher": b"secret"},
        {"_id": "b", **PAUSED},
        {"_id": "c", "state": "deleted", "pause_reason": None},
    ]
    assert "partly restored" in CliRunner().invoke(live.command, "confirm").output
    assert restore_hold.is_held(client["kindhours_notifications"])


def test_copy_of_a_confirmed_installation_is_held_until_the_command_confirms_it(
    client, run_restore
):
    run_restore()
    site = probes.Installation(live.database_of, system_clock())
    [probe] = (probe for probe in probes.PROBES if probe.name == "restore")
    assert probe.examine(site)[0] == "failing"
    assert restore_hold.is_held(client["kindhours_volunteers"])
    results = [CliRunner().invoke(live.command, line) for line in ("", "confirm", "")]
    assert [result.exit_code for result in results] == [1, 0, 0]
    assert "confirmed by operator" in results[-1].output
    assert probe.examine(site) is None


def test_restore_ends_by_saying_whether_the_copy_is_live(run_restore, mongo_uri):
    run_restore()
    for confirm, text in ((False, "kindhours live confirm"), (True, "Confirmed as the live")):
        console = Console(file=io.StringIO())
        restore._report_hold(mongo_uri, console, confirm=confirm)
        assert text in console.file.getvalue()


def test_every_endpoint_learns_to_which_moment_the_data_went_back(client, run_restore):
    run_restore()
    database = client["kindhours_notifications"]
    hold = restore_hold.load(database)
    deliveries = list(database["webhook_deliveries"].find({"state": "pending"}))
    assert sorted(delivery["endpoint_id"] for delivery in deliveries) == ["a", "b"]
    for payload in (delivery["payload"] for delivery in deliveries):
        assert payload["type"] == "installation.restored"
        assert datetime.fromisoformat(payload["data"]["restored_to"]) == hold["backup_at"]
        assert payload["data"]["restore_id"] == hold["restore_id"]


def test_replacing_first_saves_the_present_data(client, run_restore, tmp_path, monkeypatch):
    monkeypatch.setenv("BACKUP_FOLDER", str(tmp_path))
    monkeypatch.setenv("BACKUP_KEYS", f"1:{new_key()}")
    people = client["kindhours_volunteers"]["people"]
    people.insert_one({"_id": "registered today"})
    output = run_restore(is_replaced=True)
    [saved] = tmp_path.iterdir()
    assert str(saved) in output
    assert people.find_one() is None
    with saved.open("rb") as file:
        _, parts = read(decrypt_blocks(file, secret_store.get_keys("BACKUP_KEYS", os.environ)))
        assert any(b"registered today" in part.data for part in parts)


def test_sessions_end_by_the_services_clock(client, run_restore, monkeypatch, tmp_path):
    clock = RehearsalClock(tmp_path / "clock.json", system_clock() - timedelta(days=3))
    monkeypatch.setenv("KINDHOURS_CLOCK_FILE", str(clock.path))
    run_restore()
    ending = client["kindhours_hours"][revocations.COLLECTION].find_one(revocations.EVERYBODY)
    assert ending["before"].replace(tzinfo=UTC) <= clock.now()
