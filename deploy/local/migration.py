"""Run ``kindhours migrate`` while the local stack starts."""

import sys
from pathlib import Path

from deploy.local.processes import REFUSED, Process, StartFailed
from deploy.local.servers import Servers
from deploy.local.service_environment import ROOT


def migrate(servers: Servers, log: Path) -> None:
    """Run the migration in a subprocess, to keep the supervisor small, and wait for it.

    Raises StartFailed, with a one-line reason if the data is incompatible with this release.
    """
    command = [sys.executable, "-m", "deploy.cli", "migrate"]
    environment = {"MONGO_URI": servers.mongo_uri, "AMQP_URI": servers.amqp_uri}
    process = Process("migrate", command, log, environment, ROOT)
    process.start()
    code = process.wait()
    if code == REFUSED:
        raise StartFailed(process.last_lines(1).removeprefix("Error: "))
    if code:
        raise process.fail("failed")
