"""``kindhours event-readers`` and the example program that uses a reader, on the whole system."""

import json
import runpy
import shlex
from collections.abc import Callable, Iterator
from datetime import timedelta
from pathlib import Path

import pytest
from amqp import Message
from amqp.exceptions import AccessRefused, ConnectionForced, NotFound
from click.testing import CliRunner, Result
from kombu import Connection

from deploy import cli
from deploy.admin import event_readers
from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import DemoStack
from deploy.local.reader_policy import DELIVERY_LIMIT
from tests.journeys.api_walkthrough import Walkthrough

EXAMPLE = Path(__file__).parents[2] / "docs/examples/publish_to_roster.py"
QUEUE = "reader.example"
SERVICE_QUEUE = "hours.credit_attendance"
FORBIDDEN = {
    "publish": lambda channel: channel.basic_publish_confirm(Message(""), "hours.events", "none"),
    "send to a queue": lambda channel: channel.basic_publish_confirm(Message(""), "", QUEUE),
    "read a service's queue": lambda channel: channel.basic_get(SERVICE_QUEUE),
    "read dead letters": lambda channel: channel.basic_get(f"{SERVICE_QUEUE}.dead"),
    "subscribe to more": lambda channel: channel.queue_bind(QUEUE, "volunteers.events", "#"),
    "declare a queue": lambda channel: channel.queue_declare(exclusive=True),
    "delete its queue": lambda channel: channel.queue_delete(QUEUE),
}


def run(folder: Path, *arguments: str, **variables: str) -> Result:
    """Run the command for the installation whose data is in ``folder``."""
    environment = {"MONGO_URI": None, "AMQP_URI": None, **variables}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("deploy.commands.event_readers.STATE", folder)
        return CliRunner().invoke(
            cli.main, ["event-readers", *arguments], env=environment, catch_exceptions=False
        )


@pytest.fixture(scope="module")
def reader(live_system: DemoStack) -> Iterator[dict[str, str]]:
    """The variables that ``add`` prints. Afterwards, the reader is removed and cannot connect."""
    added = run(live_system.stack.folder, "add", "example")
    assert added.exit_code == 0, added.output
    variables = dict(word.split("=") for word in shlex.split(added.stdout) if word != "export")
    yield variables
    assert run(live_system.stack.folder, "remove", "example").output == "removed example\n"
    with pytest.raises(AccessRefused):
        Connection(variables["KINDHOURS_EVENTS_URI"]).connect()


def test_example_goes_from_publishing_to_the_roster(
    live_system: DemoStack,
    reader: dict[str, str],
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    Walkthrough(live_system, number=8047).register()
    organiser = live_system.first("organiser")
    variables = reader | {
        "KINDHOURS_URL": live_system.stack.url,
        "ORGANISER_PHONE": organiser.phone,
        "ORGANISER_PASSWORD": organiser.password,
        "VOLUNTEER_PHONE": "13905758047",
        "VOLUNTEER_PASSWORD": "xi-nan-2026-yun",
    }
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    clock = live_system.county.clock

    def advance_clock(seconds: float) -> None:
        clock.move_to(clock.now() + timedelta(seconds=seconds))

    for _ in range(2):  # a learner runs it again after an edit
        runpy.run_path(str(EXAMPLE))["main"](clock.now(), advance_clock)

        assert capsys.readouterr().out.splitlines()[-2:] in [
            [f"Received hours.hours_credited: {minutes} min", f"Roster: 王小芳, {minutes} min"]
            for minutes in (1, 2)  # the clock also runs between the requests
        ]


def test_queue_of_the_previous_release_gets_the_limit(live_system: DemoStack) -> None:
    arguments = {"x-queue-type": "quorum", "x-delivery-limit": 1_000_000_000}
    with Connection(live_system.stack.run.amqp_uri) as connection:
        channel = connection.channel()
        channel.queue_declare("reader.old", durable=True, auto_delete=False, arguments=arguments)
        channel.basic_publish_confirm(Message("credited"), "", "reader.old")
        event_readers.declare_queue(live_system.stack.run.amqp_uri, "reader.old")
        for _ in range(DELIVERY_LIMIT + 1):
            channel.basic_reject(channel.basic_get("reader.old").delivery_tag, requeue=True)
        wait_for(lambda: event_readers.count_dead_letters(channel), "the dead letter", seconds=30)
        assert run(live_system.stack.folder, "resend").output == "old: 1 message\n"
        assert channel.basic_get("reader.old", no_ack=True).body == "credited"
        channel.queue_delete("reader.old")


@pytest.mark.parametrize("action", FORBIDDEN.values(), ids=FORBIDDEN)
def test_reader_may_do_nothing_but_read_its_queue(reader: dict[str, str], action: Callable) -> None:
    with Connection(reader["KINDHOURS_EVENTS_URI"]) as connection:
        channel = connection.channel()
        with pytest.raises(AccessRefused):
            action(channel)


def test_a_service_is_not_a_reader_and_cannot_be_removed(live_system: DemoStack) -> None:
    result = run(live_system.stack.folder, "remove", "hours")
    assert result.output == "Error: there is no reader named hours\n"


def test_uris_escape_the_virtual_host(live_system: DemoStack, reader: dict[str, str]) -> None:
    assert live_system.stack.run.amqp_uri.endswith("/%2F")
    assert reader["KINDHOURS_EVENTS_URI"].endswith("/%2F")


def test_another_broker_gets_the_queue_and_the_operator_gets_the_line_for_its_user(
    live_system: DemoStack, tmp_path: Path
) -> None:
    no_database = "mongodb://127.0.0.1:1"
    servers = {"MONGO_URI": no_database, "AMQP_URI": live_system.stack.run.amqp_uri}
    assert run(tmp_path, "add", "hours.*", **servers).exit_code == 2
    warning, *_, line = run(tmp_path, "add", "hours", **servers).stderr.splitlines()
    assert "the health checks will not look at this queue" in warning
    [user] = json.loads(shlex.split(line)[2])["users"]
    assert user["name"] == "reader.hours"
    with Connection(servers["AMQP_URI"]) as connection:
        connection.channel().queue_declare("reader.hours", passive=True)
        removed = run(tmp_path, "remove", "hours", **servers)
        assert removed.stderr.endswith("rabbitmqctl delete_user reader.hours\n")
        with pytest.raises(NotFound):
            connection.channel().queue_declare("reader.hours", passive=True)


def test_a_new_password_closes_the_connections_of_the_old_one(live_system: DemoStack) -> None:
    folder = live_system.stack.folder
    uri = shlex.split(run(folder, "add", "leaked").stdout)[1].partition("=")[2]
    with Connection(uri) as connection:
        connection.channel().basic_get("reader.leaked")
        assert run(folder, "add", "leaked").exit_code == 0
        with pytest.raises(ConnectionForced):
            connection.drain_events(timeout=30)
    run(folder, "remove", "leaked")
