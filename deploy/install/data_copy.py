"""The copy of the stopped data folder that an upgrade can return to.

    python -m deploy.install.data_copy save|settle

The copy's folder is named after its state, and every change of state is one rename, so each step
can be interrupted and repeated. The service never serves while a complete copy exists.

upgrade-unusable   partly written or partly deleted
upgrade-saved      complete
upgrade-restoring  the live data is deleted, and the copy's entries are being moved into its place

To "settle" is to end an upgrade: delete the copy if the upgrade succeeded, or else restore it.
"""

import os
import pwd
import shutil
import subprocess
import sys
from pathlib import Path

from deploy import layout
from deploy.local import run_file

_UNUSABLE = "upgrade-unusable"
_SAVED = "upgrade-saved"
_RESTORING = "upgrade-restoring"
_NOT_COPIED = {_UNUSABLE, _SAVED, _RESTORING, "lock", "logs", "tmp", "backups", "lost+found"}


def size(data: Path) -> int:
    """Return the bytes that a copy would take."""
    total = 0
    for entry in _entries(data):
        for path in (entry, *entry.rglob("*")):
            try:
                total += path.lstat().st_blocks * 512
            except FileNotFoundError:  # the servers are running
                continue
    return total


def first_link(data: Path) -> Path | None:
    """Return an entry that leads to another place or disk, which a rename cannot restore."""
    return next((entry for entry in _entries(data) if entry.is_symlink() or entry.is_mount()), None)


def save(data: Path) -> None:
    discard(data)
    (data / _UNUSABLE).mkdir()
    command = ["cp", "-a", "--reflink=auto", *map(str, _entries(data)), str(data / _UNUSABLE)]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        raise OSError(result.stderr.strip().partition("\n")[0])
    _rename(data, _UNUSABLE, _SAVED)


def restore(data: Path) -> None:
    """Replace the data with the copy, if there is a complete one. Needs no free space."""
    if (data / _SAVED).exists():
        for entry in _entries(data):
            _remove(entry)
        _rename(data, _SAVED, _RESTORING)
    if (data / _RESTORING).exists():
        for entry in list((data / _RESTORING).iterdir()):
            entry.rename(data / entry.name)
        os.sync()
        (data / _RESTORING).rmdir()
    discard(data)


def discard(data: Path) -> None:
    if (data / _SAVED).exists():
        _rename(data, _SAVED, _UNUSABLE)
    _remove(data / _UNUSABLE)


def _entries(data: Path) -> list[Path]:
    return [entry for entry in data.iterdir() if entry.name not in _NOT_COPIED]


def _rename(data: Path, state: str, new_state: str) -> None:
    os.sync()
    (data / state).rename(data / new_state)
    os.sync()


def _remove(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def main(action: str) -> None:
    """Save the data, or settle: keep it if the new release is current, and else restore it."""
    if os.geteuid() == 0:  # root must not follow links in a folder that the service controls
        user = pwd.getpwnam(layout.USER)
        os.initgroups(layout.USER, user.pw_gid)
        os.setgid(user.pw_gid)
        os.setuid(user.pw_uid)
    os.umask(0o077)
    if action == "save":
        with run_file.lock(layout.DATA):
            save(layout.DATA)
    elif layout.PENDING.resolve() == layout.CURRENT.resolve():
        discard(layout.DATA)
    elif any((layout.DATA / state).exists() for state in (_UNUSABLE, _SAVED, _RESTORING)):
        with run_file.lock(layout.DATA):
            restore(layout.DATA)


if __name__ == "__main__":
    try:
        main(sys.argv[1])
    except (OSError, run_file.AlreadyRunning) as error:
        sys.exit(f"Error: {error}")
