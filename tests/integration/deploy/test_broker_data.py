"""Event readers keep their users and waiting events across RabbitMQ series, and on the way back.

Only one series is installed, so the tests give its folder the name of another.
"""

import os
from contextlib import contextmanager
from datetime import datetime

import pytest
from amqp import Message
from click.testing import CliRunner
from kombu import Connection

from deploy.admin import event_readers
from deploy.backup import contents
from deploy.backup.encryption import EncryptingWriter
from deploy.commands import event_readers as command
from deploy.declare import declare, missing_queues
from deploy.keys import secret_store
from deploy.local import broker_data, keys, rabbitmq, servers
from deploy.local.processes import StartFailed
from deploy.local.rabbitmq_only import run_rabbitmq_only
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import parse_body

READER = "reader.portal"
BACKUP_AT = datetime.fromisoformat("2026-12-18T02:00:00+00:00")


@contextmanager
def running(folder):
    """Yield the URIs of the operator and the reader, and whether the services lack their queues."""
    with run_rabbitmq_only(folder) as uri:
        missing = missing_queues(uri, among=[*SUBSCRIPTIONS][:1])  # waits for the broker
        yield uri, event_readers.build_uris(uri, READER, "secret")[0], missing


def write_empty_backup(file, secrets):
    with file.open("wb") as out:
        writer = EncryptingWriter(out, secret_store.get_keys("BACKUP_KEYS", secrets))
        writer.write(contents.encode_manifest(contents.Manifest(BACKUP_AT, [], 0, {})))
        writer.write(contents.encode_trailer(0), last=True)


@pytest.mark.slow
def test_a_reader_keeps_its_events_on_a_new_series_and_on_the_way_back(tmp_path, monkeypatch):
    account = event_readers.build_definitions("amqp://operator@localhost/%2F", READER, "secret")
    with monkeypatch.context() as first_start:
        first_start.setattr(
            servers.users, "definitions", _adding(servers.users.definitions, account)
        )
        with running(tmp_path) as (uri, _, _), Connection(uri) as connection:
            declare(uri)
            event_readers.declare_queue(uri, READER)
            connection.channel().basic_publish_confirm(Message("credited"), "", READER)
    rabbitmq.data_folder(tmp_path / "rabbitmq").rename(tmp_path / "rabbitmq/data-4.0")

    secrets = keys.load_or_generate(tmp_path)
    write_empty_backup(tmp_path / "before.kindhours", secrets)
    monkeypatch.setattr(command, "STATE", tmp_path)
    environment = {"AMQP_URI": None, "BACKUP_KEYS": secrets["BACKUP_KEYS"]}
    arguments = ["go-back", str(tmp_path / "before.kindhours")]
    result = CliRunner().invoke(command.command, arguments, env=environment)
    assert result.exit_code == 0, result.output

    with running(tmp_path) as (_, reader_uri, missing), Connection(reader_uri) as connection:
        assert missing
        channel = connection.channel()
        assert channel.basic_get(READER).body == "credited"
        notice = channel.basic_get(READER)
    assert parse_body(notice.body) == []
    assert notice.headers["type"] == "installation.restored"
    assert datetime.fromisoformat(notice.headers["restored_to"]) == BACKUP_AT


def _adding(build_definitions, account):
    def build(users):
        definitions = build_definitions(users)
        return definitions | {
            name: definitions[name] + account[name] for name in ("users", "permissions")
        }

    return build


def run_series(folder, series, log="1.wal", queue=READER):
    """Leave the files of a broker that has run."""
    queues = folder / f"data-{series}/node/quorum/node"
    (queues / "queue").mkdir(parents=True, exist_ok=True)
    (queues / "queue/config").write_text(f'{{resource,<<"/">>,queue,<<"{queue}">>}}')
    (queues / log).touch()


def list_logs(folder):
    return sorted(file.name for file in folder.rglob("*.wal"))


def refuse(_):
    raise StartFailed("rabbitmq ended before it was ready")


def test_a_series_that_cannot_take_over_names_the_readers_and_changes_nothing(tmp_path):
    run_series(tmp_path, "4.2")
    with pytest.raises(StartFailed, match=r"event readers \(portal\)"):
        broker_data.prepare(tmp_path / "data-5.0", refuse)
    assert [folder.name for folder in tmp_path.iterdir()] == ["data-4.2"]


def test_without_readers_a_new_series_starts_empty(tmp_path):
    run_series(tmp_path, "4.2", queue="readers.dead")
    broker_data.prepare(tmp_path / "data-5.0", refuse)
    assert list_logs(tmp_path / "data-5.0") == []


def test_the_earlier_series_is_carried_over_again_only_if_it_has_run_since(tmp_path):
    current = tmp_path / "data-4.10"
    run_series(tmp_path, "4.9")
    broker_data.prepare(current, lambda _: None)
    run_series(tmp_path, "4.10", log="2.wal")
    broker_data.prepare(current, refuse)
    assert list_logs(current) == ["1.wal", "2.wal"]
    run_series(tmp_path, "4.9", log="3.wal")
    broker_data.prepare(current, lambda _: None)
    assert list_logs(current) == ["1.wal", "3.wal"]
    os.utime(current / "source.json", (0, 0))
    broker_data.prepare(current, refuse)
    assert list(tmp_path.iterdir()) == [current]
