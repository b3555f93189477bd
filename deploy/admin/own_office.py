"""Prepare a local run: check its settings, and track whether its folder is a real office's.

An "own office" is an installation for real use, as opposed to a trial with example data. A marker
file in the data folder identifies it.
"""

import os
import subprocess
import sys
from pathlib import Path

from deploy.data_folder.contents import has_databases
from deploy.example import saved_records
from deploy.local.processes import StartFailed
from deploy.local.service_environment import ROOT
from deploy.local.stack import Stack

_MARKER = "own-office"


def check_settings() -> None:
    """Raise StartFailed with one line that names every bad setting.

    The check runs in its own process so that the long-lived supervisor stays small.
    """
    command = [sys.executable, "-m", "deploy.cli", "check-settings"]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    if result.returncode:
        raise StartFailed(result.stderr.strip().rpartition("\n")[2].removeprefix("Error: "))


def is_own_office(folder: Path) -> bool:
    """Return whether the folder was first started with ``--setup`` or ``FIRST_OFFICE``."""
    return os.path.exists(folder / _MARKER)  # noqa: PTH110 - False for an unreadable folder


def holds_data(folder: Path) -> bool:
    """Return whether the folder has databases, or records that wait for new ones."""
    return has_databases(folder) or saved_records.is_pending(folder)


def new_setup_link(stack: Stack) -> str | None:
    """Return a link to the set-up page, or None once there is an administrator."""
    return stack.fork_module("volunteers", "deploy.setup_link").strip() or None


def record_own_office(folder: Path) -> None:
    (folder / _MARKER).write_text("No example and no trial accounts are ever added here.\n")
