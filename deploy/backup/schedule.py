"""Start the nightly backup in a child process when it is due."""

import os
import subprocess
import sys
import time
from collections.abc import Sequence
from datetime import datetime, timedelta

from deploy.backup import nightly, status
from deploy.backup import settings as backup_settings
from deploy.backup.failures import INTERRUPTED, explain
from deploy.backup.settings import BackupSettings, BadSettings
from deploy.backup.status import BackupStatus
from deploy.keys import secret_store
from deploy.local.service_environment import ROOT
from shared.storage.mongo import Db

_FIRST_RETRY = timedelta(minutes=2)
_LONGEST_RETRY = timedelta(hours=2)
_MAX_SECONDS = 6 * 3600


class Schedule:
    """The schedule of one ``watch`` process."""

    def __init__(self, command: Sequence[str] = (sys.executable, "-m", nightly.__name__)) -> None:
        self._command = command
        self.child: subprocess.Popen[bytes] | None = None
        self._started: float | None = None

    def advance(self, database: Db, now: datetime, *, is_held: bool = False) -> None:
        """Collect a finished run, and start one if a backup or a copy of it is missing.

        ``is_held`` means a restored installation that nobody has confirmed as live. It makes no
        copies, so a missing copy starts no run.
        """
        if self._is_running(database):
            return
        try:
            settings = backup_settings.read(os.environ)
        except BadSettings as error:
            status.register(database, now, is_enabled=True)
            status.record_failure(database, explain(error, ""))
            return
        state = status.register(database, now, is_enabled=settings.is_enabled)
        if (
            settings.is_enabled
            and not self._must_wait(state, now)
            and _is_due(state, settings, now, is_held=is_held)
        ):
            status.record_attempt(database, now)
            self._started = time.monotonic()
            self.child = subprocess.Popen(self._command, cwd=ROOT, stdin=subprocess.DEVNULL)

    def _is_running(self, database: Db) -> bool:
        if self.child is None or self._started is None:
            return False
        if self.child.poll() is None:
            if time.monotonic() - self._started > _MAX_SECONDS:
                self.child.kill()
            return True
        if self.child.returncode not in (0, nightly.REPORTED):
            status.record_failure(database, INTERRUPTED)
        self.child = None
        return False

    def _must_wait(self, state: BackupStatus, now: datetime) -> bool:
        """Return whether it is too early to retry. The pause doubles with each failed attempt.

        A new ``watch`` process uses the shortest pause, as the restart may follow a repair.
        """
        if not (attempts := state.get("attempts")):
            return False
        doublings = 0 if self._started is None else min(attempts - 1, 10)
        pause = min(_FIRST_RETRY * (1 << doublings), _LONGEST_RETRY)
        return timedelta() <= now - state["attempted_at"] < pause


def _is_due(state: BackupStatus, settings: BackupSettings, now: datetime, *, is_held: bool) -> bool:
    return (
        bool(state.get("attempts") or state.get("failure") or state.get("later_failures"))
        or (not is_held and state.get("copied_to") != settings.copy_addresses)
        or not nightly.current_backup(state, settings, secret_store.load_secrets(), now)
    )
