"""Changes to the server's files and users, which are undone if the installation fails."""

import os
import pwd
import shutil
import subprocess
from contextlib import ExitStack
from pathlib import Path

from deploy import layout
from deploy.install.errors import InstallError


class Changes(ExitStack):
    """Undoes its changes in reverse order on exit, unless ``pop_all`` was called."""

    def add_user(self) -> None:
        try:
            pwd.getpwnam(layout.USER)
        except KeyError:
            options = ["--system", "--user-group", "--no-create-home", "--shell=/usr/sbin/nologin"]
            _run("useradd", *options, f"--home-dir={layout.DATA}", layout.USER)
            self.callback(subprocess.run, ["userdel", layout.USER], capture_output=True)

    def add_folder(self, folder: Path) -> None:
        """Create a folder that everybody can read, unless it exists."""
        if not folder.exists():
            self.add_folder(folder.parent)
            folder.mkdir()
            folder.chmod(0o755)
            self.callback(shutil.rmtree, folder, ignore_errors=True)

    def add_private_folder(self, folder: Path) -> None:
        """Create or take over a folder for the service. Undoing keeps what it held before."""
        self.add_folder(folder)
        if not {entry.name for entry in folder.iterdir()} - {"lost+found"}:
            self.callback(_empty, folder)
        _run("chown", "-R", f"{layout.USER}:", f"{folder}/")
        folder.chmod(0o700)

    def write(self, file: Path, content: bytes, mode: int, group: str = "root") -> None:
        """Replace a file atomically."""
        self.add_folder(file.parent)
        if file.exists():
            before = file.stat()
            self.callback(_replace, file, file.read_bytes(), before.st_mode, before.st_gid)
        else:
            self.callback(file.unlink, missing_ok=True)
        _replace(file, content, mode, group)


def _replace(file: Path, content: bytes, mode: int, group: str | int) -> None:
    new = file.with_name(f".{file.name}.new")
    new.touch(mode=0o600)
    with new.open("wb") as output:
        output.write(content)
        output.flush()
        os.fsync(output.fileno())
    shutil.chown(new, group=group)
    new.chmod(mode)
    new.replace(file)


def _empty(folder: Path) -> None:
    for entry in folder.iterdir():
        if entry.is_symlink() or not entry.is_dir():
            entry.unlink()
        elif entry.name != "lost+found":
            shutil.rmtree(entry)


def _run(*command: str) -> None:
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        raise InstallError(f"{command[0]} failed: {' '.join(result.stderr.split())}")
