"""A restore pauses webhooks and names the channels, which may have been switched off since.

``client`` is a MongoDB client with empty service databases, and ``clear`` drops them again.
"""

import io

import pytest
from rich.console import Console

from deploy.backup.contents import read
from deploy.backup.encryption import decrypt_blocks
from deploy.commands import restore
from tests.integration.backup.conftest import clear
from tests.integration.backup.test_backup import KEYS, backup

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
    data = backup(client)
    clear(client)
    monkeypatch.setattr(restore, "delete_queues", lambda _: None)  # there is no RabbitMQ

    def run():
        console = Console(file=io.StringIO())
        manifest, parts = read(decrypt_blocks(io.BytesIO(data), KEYS))
        restore._load_databases(mongo_uri, "", manifest, parts, console)
        return console.file.getvalue()

    return run


def test_restore_reports_the_paused_endpoints_and_the_channels_that_send_again(run_restore):
    output = run_restore()
    assert "Webhook endpoints paused: 2." in output
    assert "Sending as set up at the time of the backup: WeCom group." in output


def test_endpoints_are_paused_even_if_the_restore_dies_once_services_may_start(
    client, run_restore, monkeypatch
):
    def die(*_):
        raise InterruptedError

    monkeypatch.setattr(restore.data_check, "record_restore", die)
    with pytest.raises(InterruptedError):
        run_restore()
    assert list(client["kindhours_notifications"]["webhook_endpoints"].find().sort("_id")) == [
        {"_id": "a", **PAUSED, "cipher": b"secret"},
        {"_id": "b", **PAUSED},
        {"_id": "c", "state": "deleted", "pause_reason": None},
    ]
