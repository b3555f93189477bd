"""The working tree, and earlier releases exported from git into ``var/releases``."""

import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from tests.benchmarks.parts import ROOT

CURRENT, BASELINE = "current", "37f95b0e"
FOLDER = ROOT / "var/releases"


@dataclass(frozen=True)
class Release:
    """A source tree with its own virtual environment."""

    name: str
    root: Path

    @property
    def python(self) -> Path:
        return self.root / ".venv/bin/python"


WORKING_TREE = Release(CURRENT, ROOT)


def prepare(name: str, folder: Path = FOLDER) -> Release:
    """Return a release, first installing it with the working tree's interpreter.

    Raises RuntimeError if git does not have it or its locked packages cannot be installed.
    """
    if name == CURRENT:
        return WORKING_TREE
    release = Release(name, folder / name)
    interpreter = WORKING_TREE.python.resolve()
    stamp = release.root / ".installed"
    if stamp.exists() and release.python.resolve() == interpreter:
        return release
    shutil.rmtree(release.root, ignore_errors=True)
    (release.root / "var").mkdir(parents=True)
    (release.root / "var/programs").symlink_to((ROOT / "var/programs").resolve())
    archive = release.root / "var/source.tar"
    _run(ROOT, "git", "archive", "--output", archive, name)
    _run(release.root, "tar", "-xf", archive)
    archive.unlink()
    sync = ["sync", "--frozen", "--quiet", "--compile-bytecode", "--no-default-groups"]
    uv = Path(sys.executable).with_name("uv")
    _run(release.root, uv, *sync, "--python", interpreter, "--extra", "local", "--extra", "sms")
    _run(release.root, release.python, "-m", "compileall", "-q", "services", "shared", "deploy")
    servers = ("mongodb", "rabbitmq-server", "nginx")  # it may pin other versions
    _run(release.root, release.python, "-m", "deploy.local.programs", *servers)
    stamp.touch()
    return release


def _run(folder: Path, *command: str | Path) -> None:
    result = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if result.returncode:
        raise RuntimeError(f"{Path(command[0]).name} failed: {result.stderr.strip()[-300:]}")
