"""The checks that run before the installer changes anything."""

import hashlib
import shutil
from pathlib import Path

from deploy import layout
from deploy.bundle.release import RELEASE_BYTES, require_space
from deploy.install.errors import InstallError

DATA_BYTES = 2_000_000_000
_MULTI_UNIT_TARGET = layout.UNIT.with_name("kindhours.target")
_PROGRAMS = {"setpriv": "util-linux", "flock": "util-linux", "useradd": "passwd or shadow-utils"}


def require_programs() -> None:
    for program, package in _PROGRAMS.items():
        if not shutil.which(program):
            raise InstallError(f"{program} is missing: install the package {package}")


def require_no_other_installation() -> None:
    """Refuse to overwrite a Kindhours that was installed in another way."""
    if _MULTI_UNIT_TARGET.exists():
        raise InstallError(
            f"Kindhours is already installed with `kindhours deploy systemd` ({_MULTI_UNIT_TARGET})"
        )
    if layout.COMMAND.exists() and not is_own_command():
        raise InstallError(f"{layout.COMMAND} belongs to another installation: remove that first")
    if (layout.HOME / "pyproject.toml").exists():
        raise InstallError(f"{layout.HOME} holds a clone or a bundle: move it to another folder")


def is_own_command() -> bool:
    return layout.COMMAND.exists() and b"deploy.install.wrapper" in layout.COMMAND.read_bytes()


def require_same_installation(source: Path, installed_url: str, url: str) -> None:
    if installed_url != url:
        raise InstallError(
            f"Kindhours is already installed for {installed_url}: to change that, run "
            "`kindhours uninstall`, which keeps the data, and install again"
        )
    if source_digest(source) != source_digest(layout.CURRENT):
        raise InstallError(
            "another release of Kindhours is already installed: use `./kindhours upgrade`"
        )


def require_disk_space(data_bytes: int = DATA_BYTES, release_bytes: int = RELEASE_BYTES) -> None:
    is_one_disk = _device(layout.RELEASES) == _device(layout.DATA)
    require_space(layout.RELEASES, release_bytes + (data_bytes if is_one_disk else 0))
    require_space(layout.DATA, data_bytes)


def source_digest(folder: Path) -> str:
    digest = hashlib.sha256((folder / "uv.lock").read_bytes())
    for part in ("deploy", "services", "shared"):
        for file in sorted((folder / part).rglob("*")):
            if file.is_file() and file.parent.name != "__pycache__":
                digest.update(file.read_bytes())
    return digest.hexdigest()


def _device(folder: Path) -> int:
    return next(path for path in (folder, *folder.parents) if path.exists()).stat().st_dev
