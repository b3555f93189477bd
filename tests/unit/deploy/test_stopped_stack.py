"""Operator commands report a stopped installation in one line.

A stack is the set of processes that `kindhours run` starts. Their addresses stay in the data
folder's run file after they stop, but it is locked only while they run.
"""

import json
import shutil
import socket
import subprocess
import sys

import click
import pytest
from click.testing import CliRunner
from pymongo.errors import OperationFailure

from deploy.cli import main
from deploy.local import discovery, keys, mongo, run_file
from deploy.local.discovery import get_endpoints
from deploy.local.service_environment import ROOT
from deploy.verify import main as verify_command
from shared.storage import disk


@pytest.fixture
def closed_port():
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield reserved.getsockname()[1]


@pytest.fixture
def folder(tmp_path, closed_port):
    """Return a data folder as a stopped stack leaves it."""
    keys.load_or_generate(tmp_path)
    address = f"127.0.0.1:{closed_port}"
    mongo_uri = mongo.uri(closed_port, user="root", password="secret")
    run = run_file.RunFile(
        {"mongod": closed_port}, f"http://{address}", mongo_uri, f"amqp://{address}"
    )
    run_file.publish(tmp_path, run).close()
    run_file.lock(tmp_path).close()
    return tmp_path


def kindhours(folder, command):
    return subprocess.run(
        [sys.executable, "-m", "deploy.cli", *command.split()],
        cwd=ROOT,
        env={"KINDHOURS_DATA": str(folder)},
        capture_output=True,
        text=True,
    )


@pytest.mark.parametrize("command", ["verify", "declare", "backup -"])
def test_a_command_says_that_nothing_is_running(folder, command):
    result = kindhours(folder, command)
    assert (result.returncode, result.stdout) == (1, "")
    [line] = result.stderr.splitlines()
    assert line.startswith("Error: Kindhours is not running")


@pytest.fixture
def office(tmp_path_factory):
    """Yield the folder of a running stack, and the socket at all its addresses."""
    folder = tmp_path_factory.mktemp("office")
    keys.load_or_generate(folder)
    with socket.create_server(("127.0.0.1", 0)) as server:
        server.setblocking(False)
        port = server.getsockname()[1]
        run = run_file.RunFile(
            {"mongod": port, "nginx": port},
            f"http://127.0.0.1:{port}",
            mongo.uri(port, user="root", password="secret"),
            f"amqp://127.0.0.1:{port}",
        )
        with run_file.lock(folder), run_file.publish(folder, run):
            yield folder, server


@pytest.mark.parametrize(
    "command",
    [
        "reset-password 13905750011",
        "env",
        "doctor",
        "migrate",
        "dead-letters list",
        "export {copy}/out --phone 13905750011 --password secret",
    ],
)
def test_a_command_on_a_copy_does_not_reach_the_original(office, tmp_path, command):
    original, server = office
    copy = shutil.copytree(original, tmp_path / "copy")
    result = kindhours(copy, command.format(copy=copy))
    assert result.returncode == 1
    assert "Kindhours is not running" in result.stdout + result.stderr
    with pytest.raises(BlockingIOError):
        server.accept()


def test_a_locked_folder_has_no_addresses_until_its_own_stack_publishes_them(
    office, tmp_path, monkeypatch
):
    """A start or a restore locks a copy while its run file is still the original's."""
    monkeypatch.delenv("MONGO_URI", raising=False)
    original, _ = office
    copy = shutil.copytree(original, tmp_path / "copy")
    with run_file.lock(copy), pytest.raises(click.ClickException, match="not running"):
        get_endpoints(copy)
    (tmp_path / "link").symlink_to(original)
    assert get_endpoints(tmp_path / "link").url == run_file.read(original).url


def test_a_database_of_ones_own_can_be_backed_up_while_the_stack_is_stopped(folder, monkeypatch):
    monkeypatch.setenv("MONGO_URI", "mongodb://127.0.0.1:1")
    assert discovery.get_mongo_uri(folder) == "mongodb://127.0.0.1:1"


def test_an_external_server_is_named_without_driver_details(closed_port):
    address = f"127.0.0.1:{closed_port}"
    env = {
        "MONGO_URI": f"mongodb://{address}/?serverSelectionTimeoutMS=500",
        "AMQP_URI": f"amqp://{address}",
    }
    assert CliRunner().invoke(main, ["verify"], env=env).output == (
        f"Error: a server is not responding: {address}: [Errno 111] Connection refused\n"
    )


def test_a_full_disk_is_named_when_a_server_does_not_respond(closed_port, tmp_path, monkeypatch):
    monkeypatch.setattr(disk, "FULL_BELOW_BYTES", 2**62)
    monkeypatch.setattr(discovery, "STATE", tmp_path)
    address = f"127.0.0.1:{closed_port}"
    env = {
        "MONGO_URI": f"mongodb://{address}/?serverSelectionTimeoutMS=50",
        "AMQP_URI": f"amqp://{address}",
    }
    assert f"The disk of {tmp_path} is full" in CliRunner().invoke(main, ["verify"], env=env).output


def test_mongodbs_refusal_to_sort_on_a_nearly_full_disk_names_the_disk(monkeypatch):
    def refuse(*_arguments, **_options):
        reply = {"code": 14031, "codeName": "OutOfDiskSpace"}
        raise OperationFailure("PlanExecutor error during aggregation", 14031, reply)

    monkeypatch.setattr(verify_command, "report", refuse)
    env = {"MONGO_URI": "mongodb://127.0.0.1", "AMQP_URI": "amqp://127.0.0.1"}
    [line] = CliRunner().invoke(main, ["verify"], env=env).output.splitlines()
    assert line.startswith("Error: MongoDB's disk is full or nearly full. Free at least 2 GB")


def test_a_command_that_serves_no_pages_is_not_said_to_run_at_an_address(folder, closed_port):
    run = run_file.read(folder)
    run.ports["nginx"] = closed_port
    run_file.publish(folder, run).close()
    with run_file.lock(folder), pytest.raises(run_file.AlreadyRunning, match="a restore"):
        run_file.lock(folder)


def test_first_people_names_the_settings_that_it_lacks(monkeypatch):
    monkeypatch.delenv("MONGO_URI", raising=False)
    passwords = json.dumps(dict.fromkeys(keys.FIRST_ROLES, "plum blossom"))
    result = CliRunner().invoke(main, ["first-people", "--passwords", passwords])
    assert result.exit_code == 1
    assert "MONGO_URI" in result.output
    assert "kindhours run" in result.output
