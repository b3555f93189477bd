"""The local stack starts, restarts killed processes, keeps its data and stops cleanly.

The stack is everything that `kindhours run` starts: MongoDB, RabbitMQ, nginx, and each service's
web and worker process. The tests share one and run in order.
"""

import json
import os
import signal
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import amqp
import kombu
import psutil
import pytest
import requests
from pymongo import MongoClient
from pymongo.errors import OperationFailure

from deploy.local import keys, mongo
from deploy.local.banner import SignIn
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.processes import StartFailed
from deploy.local.readiness import queues_without_consumer
from deploy.local.run_file import AlreadyRunning
from deploy.local.stack import Stack
from shared.contracts.catalogue import SERVICES, handlers_of
from shared.storage import disk
from tests.support.moments import clock_settings

pytestmark = [pytest.mark.system, pytest.mark.timeout(300)]


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("stack")


@pytest.fixture(scope="module")
def stack(folder: Path) -> Iterator[Stack]:
    with Stack(folder, environment=clock_settings(folder)) as running:
        yield running


get = partial(requests.get, timeout=10)


def sign_in(stack: Stack, person: SignIn) -> None:
    credentials = {"phone": person.phone, "password": person.password}
    answer = requests.post(f"{stack.url}/api/v1/sessions", json=credentials, timeout=10)
    assert answer.status_code in (200, 201), answer.text


def green(stack: Stack) -> bool:
    """Return whether every service reports that it is ready."""
    return all(ready(f"{stack.url}/{service}/readyz") for service in SERVICES)


def ready(address: str) -> bool:
    try:
        return get(address).status_code == 200
    except requests.RequestException:
        return False


def until(happened: Callable[[], bool], seconds: float = 120) -> None:
    deadline = time.monotonic() + seconds
    while not happened():
        assert time.monotonic() < deadline, "it did not happen in time"
        time.sleep(0.05)


def process_tree(stack: Stack) -> list[psutil.Process]:
    leaders = [psutil.Process(stack.process(name).pid) for name in stack.names]
    return leaders + [child for leader in leaders for child in leader.children(recursive=True)]


def test_all_services_are_healthy_behind_one_url(stack: Stack) -> None:
    assert green(stack)
    assert get(f"{stack.url}/api/hours/openapi.json").json()["openapi"] == "3.1.0"


def test_initial_accounts_sign_in_and_are_created_once(stack: Stack) -> None:
    first = ensure_initial_accounts(stack)
    assert ensure_initial_accounts(stack) == first
    assert {account.role for account in first} == {
        "administrator",
        "coordinator",
        "organiser",
        "volunteer",
    }
    for account in first:
        sign_in(stack, account)


def test_a_service_cannot_use_another_services_database_or_exchange(stack: Stack) -> None:
    secrets, ports = keys.load_or_generate(stack.folder), stack.run.ports
    uri = mongo.uri(ports["mongod"], user="hours", password=secrets["MONGO_hours"])
    with MongoClient(uri) as client:
        client.kindhours_hours.test.find_one()
        with pytest.raises(OperationFailure, match="not authorized"):
            client.kindhours_volunteers.people.find_one()
    bus = f"amqp://hours:{secrets['BUS_hours']}@127.0.0.1:{ports['amqp']}//"
    for exchange, key in (
        ("activities.events", "activities.attendance_recorded"),
        ("", "hours.credit_attendance"),
    ):
        with kombu.Connection(bus) as connection:
            channel = connection.default_channel
            channel.confirm_select()
            with pytest.raises(amqp.AccessRefused):
                channel.basic_publish_confirm(amqp.Message("x"), exchange, key)
    with kombu.Connection(bus) as connection, pytest.raises(amqp.AccessRefused):
        connection.default_channel.basic_get("activities.keep_team")


@pytest.mark.parametrize(
    "name",
    ["hours.web", "hours.worker", "nginx", "epmd", "mongod", "rabbitmq"],
)
def test_a_killed_process_is_restarted(stack: Stack, name: str) -> None:
    before = stack.process(name).pid
    os.kill(before, signal.SIGKILL)
    until(lambda: stack.restarts(name) > 0 and stack.process(name).alive)
    assert stack.process(name).pid != before
    until(
        lambda: (
            green(stack)
            and not any(queues_without_consumer(stack.run.amqp_uri, s) for s in SERVICES)
        )
    )


def test_a_restart_on_a_full_disk_names_it(stack: Stack, monkeypatch: pytest.MonkeyPatch) -> None:
    lines: list[str] = []
    monkeypatch.setattr(stack, "on_status", lines.append)
    monkeypatch.setattr(disk, "FULL_BELOW_BYTES", 2**62)
    os.kill(stack.process("hours.web").pid, signal.SIGKILL)
    until(lambda: bool(lines) and green(stack))
    assert f"The disk of {stack.folder} is full" in lines[0]


def test_a_folder_has_one_stack_at_a_time(stack: Stack) -> None:
    with pytest.raises(AlreadyRunning, match=stack.url):
        Stack(stack.folder).start()
    assert green(stack)


def test_a_stop_leaves_no_process_and_a_restart_keeps_the_data(
    stack: Stack, folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The restart also applies a changed setting, and creates users, secrets and queues for a
    service that the installation lacks.
    """
    (first, *_) = ensure_initial_accounts(stack)
    url, everybody = stack.url, process_tree(stack)
    _remove_service(stack, "notifications")
    stack.stop()
    assert not any(map(_is_alive, everybody))
    monkeypatch.setenv("SESSION_DAYS", "7")
    stack.start()
    assert stack.url == url
    sign_in(stack, first)
    assert green(stack)
    with MongoClient[Any](stack.run.mongo_uri) as client:
        sessions = client.kindhours_volunteers.sessions.find().to_list()
    assert 7 in [(row["expires_at"] - row["began_at"]).days for row in sessions]
    assert [stack.restarts(f"{name}.worker") for name in SERVICES] == [0] * len(SERVICES)


def _remove_service(stack: Stack, service: str) -> None:
    """Remove a service's users, secrets and queues from an installation."""
    until(lambda: stack.process(f"{service}.worker").alive)
    with MongoClient[Any](stack.run.mongo_uri) as client:
        client.admin.command("dropUser", service)
    with kombu.Connection(stack.run.amqp_uri) as connection:
        for queue in handlers_of(service):
            connection.default_channel.queue_delete(queue)
    secrets = stack.folder / "secrets.json"
    known = json.loads(secrets.read_text())
    left = {name: value for name, value in known.items() if not name.endswith(f"_{service}")}
    assert len(left) == len(known) - 2
    secrets.write_text(json.dumps(left))


def test_an_older_program_refuses_a_newer_database_in_one_line(stack: Stack) -> None:
    with MongoClient[Any](stack.run.mongo_uri) as client:
        client.kindhours_hours["format"].update_one({}, {"$set": {"version": 99, "towards": 99}})
    stack.stop()
    with pytest.raises(StartFailed, match=r"^kindhours_hours has format 99, made by a newer") as no:
        stack.start()
    assert "\n" not in str(no.value)


def test_a_start_that_loses_mongodb_says_to_start_again(tmp_path: Path, amqp_uri: str) -> None:
    def lose_mongodb(mongo_uri: str) -> None:
        with MongoClient[Any](mongo_uri, serverSelectionTimeoutMS=100) as client:
            stack.process("mongod").kill_group()
            stack.process("mongod").wait()
            client.admin.command("ping")

    stack = Stack(tmp_path, amqp_uri=amqp_uri, before_services=lose_mongodb, is_disposable=True)
    with pytest.raises(StartFailed, match=r"^MongoDB stopped .* Start again\. .*/mongod\.log$"):
        stack.start()


def test_external_servers_are_used_and_none_is_started(
    tmp_path: Path, mongo_uri: str, amqp_uri: str
) -> None:
    with Stack(tmp_path, mongo_uri=mongo_uri, amqp_uri=amqp_uri) as stack:
        assert not {"mongod", "rabbitmq", "epmd"} & set(stack.names)
        assert green(stack)
    with MongoClient[Any](mongo_uri) as client:
        for service in SERVICES:
            assert f"kindhours_{service}" in client.list_database_names()
            client.drop_database(f"kindhours_{service}")


def _is_alive(process: psutil.Process) -> bool:
    try:
        return process.status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False
