"""Run ``kindhours migrate`` while the local stack starts."""

import os
import sys
from collections.abc import Callable
from pathlib import Path

from deploy.local import upgrade_backup
from deploy.local.forks import Task, Template
from deploy.local.keys import SECRET_NAMES
from deploy.local.processes import REFUSED, StartFailed
from deploy.local.servers import Servers
from deploy.local.service_environment import ROOT


def migrate(
    servers: Servers,
    template: Template,
    log: Path,
    scratch: Path,
    *,
    backing_up: Path | None = None,
    before_migrating: Callable[[], None] = lambda: None,
) -> None:
    """Run the migration in a fork of ``template``, to keep the supervisor small, and wait for it.

    ``backing_up`` is the data folder, if outdated data is to be backed up first.
    ``before_migrating`` is called after that backup, while the data is still unchanged, and
    may raise to cancel the upgrade.
    Raises StartFailed, with a one-line reason if the data is incompatible with this release.
    """
    command = [sys.executable, "-m", "deploy.cli", "migrate"]
    environment = {"MONGO_URI": servers.mongo_uri, "AMQP_URI": servers.amqp_uri}
    if zone := os.environ.get("TIMEZONE"):
        environment["TIMEZONE"] = zone
    if backing_up:
        command += ["--backup-to", str(backing_up / upgrade_backup.FOLDER), "--stop-after-backup"]
        environment["KINDHOURS_DATA"] = str(backing_up)
        environment |= {name: os.environ[name] for name in SECRET_NAMES if name in os.environ}
    process = Task("migrate", command, log, environment, ROOT, template=template, scratch=scratch)
    code = process.run()
    if backing_up and code == upgrade_backup.BACKED_UP:
        try:
            before_migrating()
        except BaseException:  # also Ctrl-C
            upgrade_backup.cancel_pending(backing_up / upgrade_backup.FOLDER)
            raise
        migrate(servers, template, log, scratch)
    elif code == REFUSED:
        raise StartFailed(process.last_lines(1).removeprefix("Error: "))
    elif code:
        raise process.fail("failed")
