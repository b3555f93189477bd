"""Choose what an upgrade installs, and place it beside the release in use.

An upgrade brings new source code, newer "programs" (Python and servers such as MongoDB), or both. A
bundle carries its programs, and a git clone carries none. ``with_latest`` means that they are
downloaded from the "channel": conda-forge or its mirror. For example, if the source is unchanged
but the channel has a patched nginx, the installed source is placed again with the latest programs.
"""

import hashlib
import json
import os
import re
import shutil
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from deploy import layout
from deploy.bundle import release as releases
from deploy.bundle.release import Release, ReleaseError
from deploy.install import downloads, preflight, settings_file
from deploy.install.errors import InstallError

_DOWNLOADS = layout.RELEASES / "downloads"


class ReleaseSource(NamedTuple):
    """A bundle, clone or installed release, and the versions of Python and the servers for it."""

    source: Path
    programs: Mapping[str, str]
    with_latest: bool

    @property
    def folder(self) -> Path:
        programs = hashlib.sha256(json.dumps(self.programs, sort_keys=True).encode()).hexdigest()
        digests = f"{preflight.source_digest(self.source)[:8]}-{programs[:4]}"
        return layout.RELEASES / f"{releases.version_of(self.source)}-{digests}"


def is_newer(version: str, other: str) -> bool:
    """Compare two versions. One that is in development comes before its release.

    >>> is_newer("0.10.0", "0.10.0.dev0"), is_newer("0.10.0.dev0", "0.9.1")
    (True, True)
    """
    return _rank(version) > _rank(other)


def _rank(version: str) -> tuple[list[int], bool]:
    release, development, _ = version.partition(".dev")
    return [*map(int, re.findall(r"\d+", release))], not development


def updates(programs: Mapping[str, str], installed: Mapping[str, str]) -> list[str]:
    """Describe the programs that are newer than the installed ones."""
    return [
        f"{name} {installed[name]} → {version}"
        for name, version in programs.items()
        if name in installed and is_newer(version, installed[name])
    ]


def require_usable(source: Path, installed: Release) -> None:
    if releases.is_bundle(source):
        releases.require_intact(source)
        downloads.require_servers(source, settings_file.parse(settings_file.read_text()))
    if is_newer(installed.version, version := releases.version_of(source)):
        raise InstallError(
            f"this is Kindhours {version}, which is older than the installed {installed.version}"
        )


def choose(source: Path, installed: Release, report: Callable[[str], None]) -> ReleaseSource | None:
    """Return what to install, or None if nothing is newer than the installation."""
    current = layout.CURRENT.resolve()
    carried = releases.read_release(source)
    has_newer_servers = carried and updates(carried.programs, installed.programs)
    if not has_newer_servers and preflight.source_digest(source) == preflight.source_digest(
        current
    ):
        report(f"Kindhours {installed.version} is already installed")
        source = current
        carried = installed
    report("looking for newer servers")
    try:
        with _channel():
            latest = releases.latest_programs(source)
    except ReleaseError as error:
        if carried is None or source == current:
            raise ReleaseError(f"the servers were not updated: {error}") from None
        report(f"using the bundle's servers: {error}")
        return ReleaseSource(source, carried.programs, with_latest=False)
    if carried is None or updates(latest, carried.programs):
        return ReleaseSource(source, latest, with_latest=True)
    return None if source == current else ReleaseSource(source, carried.programs, with_latest=False)


def place(choice: ReleaseSource, report: Callable[[str], None]) -> Path:
    """Install the release, unless an interrupted upgrade has done so."""
    folder = choice.folder
    if releases.read_release(folder) is None:
        shutil.rmtree(folder, ignore_errors=True)
        with _channel():
            releases.place_release(choice.source, folder, report, with_latest=choice.with_latest)
    return folder


def remove_unused() -> None:
    """Remove all releases but the current and the previous one."""
    for folder in {*layout.RELEASES.iterdir()}:
        if folder.resolve() not in (layout.CURRENT.resolve(), layout.PREVIOUS.resolve()):
            releases.remove_release(folder)


@contextmanager
def _channel() -> Iterator[None]:
    """Follow the installation's settings, and leave no downloads in root's cache."""
    try:
        with downloads.environment(settings_file.parse(settings_file.read_text())):
            os.environ["XDG_CACHE_HOME"] = str(_DOWNLOADS)
            yield
    finally:
        shutil.rmtree(_DOWNLOADS, ignore_errors=True)
