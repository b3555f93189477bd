"""A service starts and signs users in with only what its generated systemd units provide.

`kindhours deploy systemd` generates the unit files. No systemd runs here: the test reads each
unit's ExecStart and EnvironmentFile and starts the process itself, on temporary servers.
"""

import json
import re
import shlex
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, suppress
from pathlib import Path

import pytest
import requests
from click.testing import CliRunner
from pymongo import MongoClient

from deploy.commands.deploy import command
from deploy.local import ports, rabbitmq
from deploy.local.embedded import temporary_mongo
from deploy.local.keys import FIRST_ROLES
from deploy.local.processes import Process, wait_until
from deploy.local.service_environment import ROOT
from tests.integration.volunteers.worker_helpers import until

pytestmark = pytest.mark.system

PASSWORD = "plum blossom 7"
PORTS = ("amqp", "distribution", "epmd", "web", "metrics")


def read(file: Path) -> dict[str, str]:
    return dict(line.split("=", 1) for line in file.read_text().splitlines())


class Units:
    """The generated systemd folder, and servers that have the users it names."""

    def __init__(self, folder: Path, numbers: dict[str, int], ending: ExitStack) -> None:
        self.folder, self.numbers, self._ending = folder, numbers, ending

    def command(self, unit: str, name: str = "") -> tuple[list[str], dict[str, str]]:
        """Return a unit's command and environment, with free ports in place of its own."""
        text = (self.folder / unit).read_text().replace("%i", name)
        words = dict(re.findall(r"^(ExecStart|WorkingDirectory|EnvironmentFile)=(.+)$", text, re.M))
        assert words["WorkingDirectory"] == str(ROOT)
        settings = {"PATH": "/usr/bin:/bin", **read(Path(words["EnvironmentFile"]))}
        settings["BIND"] = f"127.0.0.1:{self.numbers['web']}"
        settings["METRICS_PORT"] = str(self.numbers["metrics"])
        return shlex.split(words["ExecStart"]), settings

    def run(self, *words: str, **more: str) -> str:
        """Run a `kindhours` command with the migrate unit's settings, and return its output."""
        start, settings = self.command("kindhours-migrate.service")
        ran = subprocess.run(
            [*start[:-1], *words],
            cwd=ROOT,
            env={**settings, **more},
            capture_output=True,
            text=True,
            check=False,
        )
        assert ran.returncode == 0, ran.stderr
        return ran.stdout

    def start(self, unit: str, name: str) -> None:
        start, settings = self.command(unit, name)
        process = Process(unit, start, self.folder / f"{unit}.log", settings, ROOT)
        process.start()
        self._ending.callback(process.end)


@pytest.fixture
def units(tmp_path: Path) -> Iterator[Units]:
    numbers = {name: ports.free_port() for name in PORTS}
    with ExitStack() as ending:
        ending.callback(ports.release, numbers.values())
        mongo_uri = ending.enter_context(temporary_mongo(durable=False))
        settings = _written(tmp_path, mongo_uri, numbers["amqp"])
        with MongoClient(mongo_uri) as client:
            client.admin.command("createUser", "root", pwd=settings["MONGO_ROOT"], roles=["root"])
        mapper = rabbitmq.port_mapper(tmp_path / "epmd.log", numbers["epmd"])
        users = json.loads((tmp_path / "rabbitmq-users.json").read_text())
        broker = rabbitmq.process(tmp_path / "bus", tmp_path / "rabbitmq.log", numbers, users)
        for process in (mapper, broker):
            process.start()
            ending.callback(process.end)
        password = settings["BUS_OPERATOR"]
        wait_until(lambda: rabbitmq.can_connect(numbers["amqp"], "operator", password), broker)
        yield Units(tmp_path, numbers, ending)


def _written(folder: Path, mongo_uri: str, bus: int) -> dict[str, str]:
    """Generate the units for these servers in ``folder``, and return the operator's settings."""
    process = subprocess.run(
        ["sh", "deploy/docker/make_env.sh"], cwd=ROOT, capture_output=True, text=True, check=True
    ).stdout
    at = mongo_uri.removeprefix("mongodb://") + "&authSource=admin"
    (folder / ".env").write_text(f"{process}\nMONGO_AT={at}\nBUS_AT=127.0.0.1:{bus}//\n")
    words = ["systemd", str(folder), "--settings", str(folder / ".env")]
    assert CliRunner().invoke(command, words).exit_code == 0
    return read(folder / "operator/settings.env")


def test_a_service_runs_from_its_units_alone(units: Units) -> None:
    assert "hours: format" in units.run("migrate")
    assert "/setup?token=" in units.run("setup-link")
    passwords = json.dumps(dict.fromkeys(FIRST_ROLES, PASSWORD))
    accounts = json.loads(units.run("first-people", FIRST_PASSWORDS=passwords))
    assert [account["role"] for account in accounts][-1] == "volunteer"
    units.start("kindhours-web@.service", "volunteers")
    units.start("kindhours-worker@.service", "volunteers")
    address = f"http://127.0.0.1:{units.numbers['web']}"

    def ready() -> bool:
        with suppress(requests.RequestException):  # a busy machine takes its time
            return requests.get(f"{address}/volunteers/readyz", timeout=5).ok
        return False

    until(ready)
    sign_in = {"phone": accounts[0]["phone"], "password": PASSWORD}
    answer = requests.post(f"{address}/api/v1/sessions", json=sign_in, timeout=10)
    assert answer.json()["access_token"]
