"""The README's command for trying the example: interrupted, completed, stopped and repeated."""

import os
import re
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import urllib3

from deploy.county import actions
from deploy.county.client import Client
from deploy.county.users import Api, User
from deploy.county.waiting import wait_for
from deploy.local.ports import free_port
from tests.containers.commands import report
from tests.containers.project import Project, temporary_project

_READY = "To delete them"
_ACCOUNT = re.compile(r"\| (\w+) .*  (1\d{10})  (\S+)$", re.MULTILINE)


def check() -> None:
    with temporary_project("deploy/docker/example.yml") as project:
        port = project.environment["HTTP_PORT"] = str(free_port())
        url = f"http://127.0.0.1:{port}"
        report("example: killed during its first start")
        with _up(project, until="creating example data"):
            project.compose("kill")
        report("example: started again")
        with _up(project, until=_READY) as output:
            print(output[output.index(f"Kindhours is ready: {url}\n") :], flush=True)
            published = project.inspect("nginx")["NetworkSettings"]["Ports"]["8080/tcp"]
            assert published == [{"HostIp": "127.0.0.1", "HostPort": port}], published
            assert urllib3.request("GET", url).status == 200
            before = _sign_in_and_list_credits(url, output)
            assert before
        report("example: keeps its data after Ctrl-C")
        with _up(project, until=_READY) as output:
            assert "creating example data" not in output
            assert _sign_in_and_list_credits(url, output) == before
            project.inside("kindhours", "kindhours", "verify")
            # Compose 2.33 sometimes counts one Ctrl-C twice and kills the containers, whatever
            # they run. `stop` sends them the same signal as a Ctrl-C that is counted once.
            project.compose("stop")
            state = project.inspect("kindhours")["State"]
            assert (state["Status"], state["ExitCode"]) == ("exited", 0), state


@contextmanager
def _up(project: Project, *, until: str) -> Iterator[str]:
    """Run the command, yield its output once it holds ``until``, and press Ctrl-C."""
    with (
        tempfile.NamedTemporaryFile() as log,
        subprocess.Popen(
            ["docker", "compose", "up", "--build"],
            cwd=project.folder,
            env=project.environment,
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            process_group=0,
        ) as process,
    ):

        def has_printed() -> bool:
            output = Path(log.name).read_text(errors="replace")
            assert process.poll() is None, output[-4000:]
            assert "exited with code" not in output, output[-4000:]
            return until in output

        try:
            wait_for(has_printed, until, seconds=1200)
            yield Path(log.name).read_text(errors="replace")
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGINT)


def _sign_in_and_list_credits(url: str, output: str) -> list[str]:
    api = Api(Client(url, connections=1))
    users = {role: User(api, phone, password) for role, phone, password in _ACCOUNT.findall(output)}
    assert len(users) == 5, output
    assert all(user.token() for user in users.values())
    return [credit["journal_id"] for credit in actions.list_credits(users["volunteer"])]
