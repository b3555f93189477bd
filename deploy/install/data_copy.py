"""The copy of the stopped data folder that an upgrade can return to.

    python -m deploy.install.data_copy save|settle

The copy's folder is named after its state, and every change of state is one rename, so each step
can be interrupted and repeated. The service never serves while a complete copy exists.

upgrade-unusable   partly written or partly deleted
upgrade-saved      complete
upgrade-restoring  the live data is deleted, and the copy's entries are being moved into its place

While a copy exists, the live databases hold the file ``closed-for-upgrade``: nobody has entered
anything since the copy was made. Databases without it are newer, and the copy never replaces them.

To "settle" is to end an upgrade: delete the copy if the upgrade succeeded, or else restore it.
"""

import os
import pwd
import subprocess
import sys
from pathlib import Path

from deploy import layout
from deploy.data_folder import removal
from deploy.data_folder.contents import has_databases
from deploy.install import settings_file
from deploy.local import run_file

_UNUSABLE = "upgrade-unusable"
_SAVED = "upgrade-saved"
_RESTORING = "upgrade-restoring"
STATES = (_UNUSABLE, _SAVED, _RESTORING)
_NOT_COPIED = {*STATES, removal.SET_ASIDE, removal.DISCARDED}
_NOT_COPIED |= {"lock", "logs", "tmp", "backups", "lost+found"}
_CLOSED = "mongo/closed-for-upgrade"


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
    if (data / _SAVED).exists():  # an earlier upgrade left it
        removal.set_aside(data, "before-upgrade", [_SAVED])
    discard(data)
    (data / _UNUSABLE).mkdir()
    command = ["cp", "-a", "--reflink=auto", *map(str, _entries(data)), str(data / _UNUSABLE)]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        raise OSError(result.stderr.strip().partition("\n")[0])
    if has_databases(data):
        (data / _CLOSED).touch()
    _rename(data, _UNUSABLE, _SAVED)


def restore(data: Path) -> None:
    """Replace the data with the copy, if there is a complete one. Needs no free space."""
    if (data / _SAVED).exists():
        if has_databases(data) and not (data / _CLOSED).exists():
            removal.set_aside(data, "before-upgrade", [_SAVED])
        else:
            # The databases go last, so that an interruption leaves the evidence in place.
            names = sorted((entry.name for entry in _entries(data)), key="mongo".__eq__)
            removal.discard(data, "failed-upgrade", names, _find_newer_records)
            _rename(data, _SAVED, _RESTORING)
    if (data / _RESTORING).exists():
        for entry in list((data / _RESTORING).iterdir()):
            entry.rename(data / entry.name)
        os.sync()
        (data / _RESTORING).rmdir()
    discard(data)


def discard(data: Path) -> None:
    (data / _CLOSED).unlink(missing_ok=True)
    if (data / _SAVED).exists():
        _rename(data, _SAVED, _UNUSABLE)
    removal.discard(data, "unused-copy", [_UNUSABLE], lambda _: [])  # the live data has it all


def _find_newer_records(data: Path) -> list[str]:
    """Without local databases, nothing shows that the other entries are the failed upgrade's."""
    return [] if (data / _CLOSED).exists() else ["secrets and queues"]


def _entries(data: Path) -> list[Path]:
    return [entry for entry in data.iterdir() if entry.name not in _NOT_COPIED]


def _rename(data: Path, state: str, new_state: str) -> None:
    os.sync()
    (data / state).rename(data / new_state)
    os.sync()


def main(action: str) -> None:
    """Save the data, or settle: keep it if the new release is current, and else restore it."""
    from deploy.install import external_data  # spares `kindhours run` the drivers' memory

    settings = settings_file.parse(settings_file.read_text())
    if os.geteuid() == 0:  # root must not follow links in a folder that the service controls
        user = pwd.getpwnam(layout.USER)
        os.initgroups(layout.USER, user.pw_gid)
        os.setgid(user.pw_gid)
        os.setuid(user.pw_uid)
    os.umask(0o077)
    if action == "save":
        with run_file.lock(layout.DATA):
            save(layout.DATA)
            external_data.save(layout.DATA / _SAVED, settings)
    elif layout.PENDING.resolve() == layout.CURRENT.resolve():
        discard(layout.DATA)
    elif any((layout.DATA / state).exists() for state in STATES):
        with run_file.lock(layout.DATA):
            external_data.put_back(layout.DATA / _SAVED, settings)
            restore(layout.DATA)


if __name__ == "__main__":
    try:
        main(sys.argv[1])
    except (OSError, run_file.AlreadyRunning) as error:
        sys.exit(f"Error: {error}")
