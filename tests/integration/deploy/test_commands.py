"""The operators' commands on a real broker and a real MongoDB.

``HANDLER`` names an event handler and its queue. A dead letter is a message that it could not
process. Services keep a history of the events they published (``archive_messages``), from which
`refill` and `migrate` can fill a queue again. ``waiting`` counts a queue's messages.
"""

import json
from collections.abc import Callable, Iterator
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import kombu
import pytest
from click.testing import CliRunner, Result
from pymongo import MongoClient

from deploy import upgrade_check
from deploy.backup import before_migration, before_restore
from deploy.backup.post_restore import QueuesStalled
from deploy.cli import main
from deploy.commands import migrate
from deploy.verify.readers import open_databases
from services.volunteers.store.format import FORMAT
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.contracts.volunteers import OrganisationChanged, VolunteerChanged
from shared.health import bus_store
from shared.messaging import dead_letters
from shared.refusal import NotYet
from shared.storage.client import PrimaryClient
from shared.storage.outbox import archive_messages, build_messages, outbox_entry
from shared.time.clock import system_clock
from tests.support.later_backups import SECRETS
from tests.support.migrations import check_migration

pytestmark = pytest.mark.slow

HANDLER = "hours.keep_organisation"
Run = Callable[..., Result]
ORGANISATION = {
    "organisation_id": "1",
    "name": "柯桥区妇联",
    "level": "county",
    "code": "330603",
    "parent_id": None,
    "path": "/1/",
    "status": "active",
    "revision": 1,
}


@pytest.fixture
def run(mongo_uri: str, amqp_uri: str) -> Iterator[Run]:
    """Run a command against the declared bus, with its queues empty."""
    env = {"MONGO_URI": mongo_uri, "AMQP_URI": amqp_uri}
    invoke = partial(CliRunner().invoke, main, env=env)
    assert f"queue {HANDLER}" in invoke(["declare"]).output
    with kombu.Connection(amqp_uri) as connection:
        for queue in (HANDLER, *(f"{handler}.dead" for handler in SUBSCRIPTIONS)):
            connection.default_channel.queue_purge(queue)
    yield invoke
    with MongoClient[Any](mongo_uri) as client:
        for name in SERVICES:
            client.drop_database(f"kindhours_{name}")


def waiting(amqp_uri: str, queue: str) -> int:
    with kombu.Connection(amqp_uri) as connection:
        return int(connection.default_channel.queue_declare(queue, passive=True).message_count)


def test_dead_letters_are_listed_read_and_sent_again(run: Run, amqp_uri: str) -> None:
    with kombu.Connection(amqp_uri) as connection:
        dead_letters.publish_dead_letters(connection, HANDLER, [('{"id": "e1"}', "no such level")])
    assert run(["dead-letters", "list"]).stdout.split() == ["1", HANDLER]
    read = run(["dead-letters", "read", HANDLER]).output
    assert "no such level" in read
    assert '{"id": "e1"}' in read
    assert "sent 0" in run(["dead-letters", "resend", HANDLER, "--event", "another"]).output
    assert "sent 1" in run(["dead-letters", "resend", HANDLER]).output
    assert waiting(amqp_uri, HANDLER) == 1
    assert run(["dead-letters", "list"]).output == "There are no dead letters.\n"


@pytest.mark.usefixtures("run")
def test_an_upgrade_reports_the_events_that_fail_after_the_start(
    mongo_uri: str, amqp_uri: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail_an_event(*_: object) -> None:
        dead_letters.publish_dead_letters(kombu.Connection(amqp_uri), HANDLER, [("{}", "failed")])

    databases = open_databases(mongo_uri)
    with databases.hours.client:
        monkeypatch.setattr(upgrade_check, "wait_until_drained", Mock())
        [line] = upgrade_check.check_dead_letters(databases, amqp_uri)
        assert "no dead letters" in line
        monkeypatch.setattr(upgrade_check, "wait_until_drained", fail_an_event)
        assert upgrade_check.check_dead_letters(databases, amqp_uri)[1].split() == ["1", HANDLER]
        monkeypatch.setattr(upgrade_check, "wait_until_drained", Mock(side_effect=QueuesStalled))
        [line] = upgrade_check.check_dead_letters(databases, amqp_uri)
        assert "could not be checked" in line


def test_backups_are_named_in_the_offices_time_zone(
    run: Run, mongo_uri: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    zone = ZoneInfo("Pacific/Marquesas")  # 9½ hours behind UTC, unlike any machine that tests
    monkeypatch.setenv("TIMEZONE", zone.key)
    monkeypatch.setenv("BACKUP_KEYS", SECRETS["BACKUP_KEYS"])
    started = datetime.now(zone).replace(second=0, microsecond=0)
    with PrimaryClient(mongo_uri) as client:
        for service in SERVICES:
            client[f"kindhours_{service}"]["people"].insert_one({})
        assert run(["backup", str(tmp_path)]).exit_code == 0
        before_restore.back_up_present_data(client, tmp_path, SECRETS)
    before_migration.back_up(mongo_uri, tmp_path / "upgrades")
    names = [
        path.stem.removeprefix(before_restore.PREFIX) for path in tmp_path.rglob("*.kindhours")
    ]
    assert len(names) == 3
    for name in names:
        named = datetime.strptime(name, "%Y-%m-%d-%H%M").replace(tzinfo=zone)
        assert started <= named <= datetime.now(zone)


def test_a_queue_is_refilled_from_the_event_history(
    run: Run, mongo_uri: str, amqp_uri: str
) -> None:
    entry = outbox_entry(OrganisationChanged, "1", ORGANISATION, at=system_clock())
    with MongoClient[Any](mongo_uri) as client:
        archive_messages(client.kindhours_volunteers, build_messages([{"outbox": [entry]}]))
    assert "sent 1 events" in run(["refill", HANDLER]).output
    assert waiting(amqp_uri, HANDLER) == 1


def test_lost_events_are_resent_even_after_an_interrupted_attempt(
    run: Run, mongo_uri: str, amqp_uri: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    entry = outbox_entry(OrganisationChanged, "1", ORGANISATION, at=system_clock())
    with MongoClient[Any](mongo_uri) as client:
        archive_messages(client.kindhours_volunteers, build_messages([{"outbox": [entry]}]))
        queues = [{"handler": HANDLER, "waiting": 1, "dead": 0}]
        bus_store.save_snapshot(
            client.kindhours_hours, {"trouble": None, "queues": queues}, system_clock()
        )
    with kombu.Connection(amqp_uri) as connection:
        connection.default_channel.queue_delete(HANDLER)
    with monkeypatch.context() as cut:
        cut.setattr(migrate, "restore_lost", Mock(side_effect=KeyboardInterrupt))
        assert "again finishes the migration" in run(["migrate"]).output
    assert waiting(amqp_uri, HANDLER) == 0
    for _ in range(2):  # the second finds nothing to do
        assert run(["migrate"]).exit_code == 0
        assert waiting(amqp_uri, HANDLER) == 1


@pytest.mark.usefixtures("run")
def test_erasure_edits_more_dead_letters_than_a_listing_reads(
    amqp_uri: str, make_database: Callable[[str], Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    database = make_database("hours")
    dead = [("王芳", "rejected")] * 3
    dead_letters.publish_dead_letters(kombu.Connection(amqp_uri), HANDLER, dead)
    with monkeypatch.context() as low:
        low.setattr(dead_letters, "MAX_READ", 2)
        dead_letters.rewrite(
            database, amqp_uri, [HANDLER], lambda text: text.replace("王芳", "***")
        )
    letters = dead_letters.read(database, amqp_uri, HANDLER)
    assert [letter.body for letter in letters] == ["***"] * 3


def test_upgrade_removes_erased_people_from_dead_letters_even_after_an_interruption(
    run: Run, mongo_uri: str, amqp_uri: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    names = {"erased": "王芳", "duplicate": "王方", "other": "李梅"}
    batch = [
        {"id": key, "type": VolunteerChanged.type, "data": {"volunteer_id": key, "name": name}}
        for key, name in names.items()
    ]
    body = json.dumps(batch)
    dead_letters.publish_dead_letters(kombu.Connection(amqp_uri), HANDLER, [(body, "rejected")])
    before = {
        "people": [{"_id": "erased", "name": ERASED_NAME}],
        "data_requests": [
            {"_id": "r1", "kind": "erasure", "record_ids": ["erased", "duplicate"]},
            {"_id": "r2", "kind": "download", "record_ids": ["other"]},
        ],
    }
    [step] = (step for step in FORMAT.steps if "past erasures" in step.says)
    monkeypatch.setattr(migrate, "_migrate_all", Mock(return_value=[]))  # slow, and done below
    monkeypatch.setattr(migrate, "_replay_events", Mock())
    with MongoClient[Any](mongo_uri) as client:
        check_migration(client.kindhours_volunteers, step, before)
        set_aside = client.kindhours_notifications[bus_store.ASIDE]
        set_aside.insert_one({"body": body})
        with monkeypatch.context() as cut:
            cut.setattr(dead_letters, "rewrite", Mock(side_effect=KeyboardInterrupt))
            assert run(["migrate", "--dry-run"]).exit_code == 0
            run(["migrate"])
            cut.setattr(dead_letters, "rewrite", Mock(side_effect=NotYet))
            assert "run this command again" in run(["migrate"]).output
        assert run(["migrate"]).exit_code == 0
        [row] = set_aside.find()
        [letter] = dead_letters.read(client.kindhours_hours, amqp_uri, HANDLER)
    for events in (letter.events, json.loads(row["body"])):
        assert [event["data"]["name"] for event in events] == [ERASED_NAME, ERASED_NAME, "李梅"]
        assert events[2] == batch[2]
    assert "dead letters" not in run(["migrate"]).output


def test_env_prints_settings_that_a_shell_can_read(run: Run, amqp_uri: str) -> None:
    assert f"export AMQP_URI={amqp_uri}\n" in run(["env"]).output


def test_an_unreachable_broker_is_reported_in_one_line() -> None:
    env = {"MONGO_URI": "mongodb://127.0.0.1:1", "AMQP_URI": "amqp://127.0.0.1:1"}
    result = CliRunner().invoke(main, ["dead-letters", "list"], env=env)
    assert result.exit_code == 1
    assert result.output.startswith("Error: a server is not responding")
