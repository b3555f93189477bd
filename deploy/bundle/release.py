"""Turn an unpacked bundle or a clone into a self-contained release.

A clone is a git checkout. A bundle is the output of ``make bundle``: the source with every package
that it needs, for a server without a network. A release is a folder that is ready to run: the
source, Python with its packages, and the servers (MongoDB, RabbitMQ, nginx and Caddy). Its
"description", ``release.json``, is written last.
"""

import hashlib
import json
import os
import platform
import shutil
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path

from deploy import bootstrap, commit, mirrors
from deploy.bundle import bytecode, checksums

PACKAGES = "conda-packages"
RELEASE_BYTES = 2_500_000_000  # the installed release, and room to unpack its packages
_DESCRIPTION = "release.json"
_SOURCE = (
    *("shared", "services", "deploy", "docs", "kindhours", "pyproject.toml", "uv.lock"),
    *(".env.example", "LICENSE", "README.md", "README.zh.md", "CHANGELOG.md", "SECURITY.md"),
)
_SITE_PACKAGES = ".venv/lib/python3.??/site-packages"
_WITHOUT_BYTECODE = shutil.ignore_patterns("__pycache__")


class ReleaseError(RuntimeError):
    """Raised with a one-line reason when a release cannot be read or installed."""


@dataclass(frozen=True)
class Release:
    """A release's version, a digest of its source and packages, and its programs' versions."""

    version: str
    digest: str
    programs: Mapping[str, str]


def is_bundle(folder: Path) -> bool:
    return (folder / PACKAGES).is_dir() or (folder / checksums.FILE).exists()


def read_release(folder: Path) -> Release | None:
    """Describe a bundle or a completely placed release. Returns None for anything else."""
    try:
        return Release(**json.loads((folder / _DESCRIPTION).read_text()))
    except (OSError, ValueError, TypeError):
        return None


def version_of(source: Path) -> str:
    try:
        project = tomllib.loads((source / "pyproject.toml").read_text(encoding="utf-8"))["project"]
        if project["name"] == "kindhours":
            return str(project["version"])
    except (OSError, ValueError, KeyError):
        pass
    raise ReleaseError(f"{source} is neither a Kindhours bundle nor a clone")


def place_release(
    source: Path,
    destination: Path,
    on_status: Callable[[str], None] = lambda _: None,
    *,
    with_latest: bool = False,
) -> Release:
    """Install ``source`` at ``destination``, which must be new or empty and cannot be moved later.

    A bundle needs no network; a clone downloads from the configured mirrors. ``with_latest``
    downloads Python and the servers for a bundle too, or for a release that is already installed.
    Everybody may read the result, and only its owner may change it. Raises ReleaseError, leaving
    nothing behind.
    """
    source = source.resolve()
    destination = destination.resolve()
    version_of(source)
    if destination.exists() and any(destination.iterdir()):
        raise ReleaseError(f"{destination} already exists")
    require_space(destination, RELEASE_BYTES)
    if is_bundle(source):
        on_status("checking the bundle")
        require_intact(source)
    with _new_folder(destination):
        if is_bundle(source) or (with_latest and read_release(source)):
            copy_source(source, destination)
            packages = (destination if with_latest else source) / PACKAGES
            if with_latest:
                on_status("downloading Python and the servers")
                _conda(source, "fetch", packages)
            on_status("installing Python, the packages and the servers")
            release = describe(destination, packages)
            _conda(source, "install", packages, destination)
            _copy_python_packages(source, destination)
        else:
            on_status("downloading and installing Python, the packages and the servers")
            release = assemble(source, destination, processor=platform.machine())
        shutil.rmtree(destination / PACKAGES, ignore_errors=True)
        bytecode.install(source, destination)
        _finish(destination)
        os.sync()  # the description marks the release as complete, also after a power cut
        write_description(destination, release)
    return release


def remove_release(folder: Path) -> None:
    """Remove the description first, so that a partly removed release does not look complete."""
    (folder / _DESCRIPTION).unlink(missing_ok=True)
    shutil.rmtree(folder)


def latest_programs(source: Path) -> dict[str, str]:
    """Ask the channel for the newest patch versions for ``source``. Raises ReleaseError."""
    command = [sys.executable, "-B", "-m", "deploy.bundle.conda", "latest"]
    output = _run("reach the servers' channel", command, source, PYTHONPATH=str(source))
    return dict(json.loads(output))


def assemble(clone: Path, folder: Path, *only: str, processor: str) -> Release:
    """Download everything into ``folder``, and install all programs or ``only`` some."""
    copy_source(clone, folder)
    _conda(clone, "fetch", folder / PACKAGES, processor)
    release = describe(folder, folder / PACKAGES)
    _conda(clone, "install", folder / PACKAGES, folder, *only)
    target = next(folder.glob(_SITE_PACKAGES))
    with _uv(clone) as uv:
        command: list[str | Path] = ["sh", "deploy/packages.sh", uv, sys.executable]
        command += [mirrors.python_index(), "--no-default-groups", "--extra=local", "--extra=sms"]
        command += ["--extra=traces"]  # an installation cannot add packages later
        variables = {
            "UV_LINK_MODE": "copy",
            "WHEELS_FOLDER": str(target),
            "WHEELS_PYTHON": release.programs["python"],
            # The wheels that suit this machine may need a newer glibc than the server has.
            "WHEELS_PLATFORM": f"{processor}-manylinux_2_28",
        }
        _run("install the Python packages", command, folder, **variables)
    shutil.rmtree(target / "bin", ignore_errors=True)  # these scripts name this machine's Python
    return release


def copy_source(source: Path, folder: Path) -> None:
    for name in _SOURCE:
        if (source / name).is_dir():
            shutil.copytree(source / name, folder / name, ignore=_WITHOUT_BYTECODE)
        else:
            shutil.copy2(source / name, folder / name)
    if known_commit := commit.read_commit(source):
        (folder / commit.FILE).write_text(f"{known_commit}\n")


def describe(folder: Path, packages: Path) -> Release:
    """Describe the source in ``folder``, before anything is installed there."""
    index = (packages / "programs.json").read_text()
    programs = {
        package["name"]: package["version"]
        for program, files in json.loads(index).items()
        for package in files.values()
        if package["name"] == program.rpartition("-")[0]
    }
    lines = checksums.listing(folder).splitlines()
    content = "\n".join([*(line for line in lines if f"  {PACKAGES}/" not in line), index])
    return Release(version_of(folder), hashlib.sha256(content.encode()).hexdigest(), programs)


def write_description(folder: Path, release: Release) -> None:
    with (folder / _DESCRIPTION).open("w") as file:
        json.dump(asdict(release), file, indent=1)
        file.flush()
        os.fsync(file.fileno())


def require_space(folder: Path, needed: int) -> None:
    existing = next(path for path in (folder, *folder.parents) if path.exists())
    if (free := shutil.disk_usage(existing).free) < needed:
        raise ReleaseError(
            f"too little disk space in {existing}: {needed / 1e9:.1f} GB are needed, "
            f"{free / 1e9:.1f} GB are free"
        )


def require_intact(bundle: Path) -> None:
    has_list = (bundle / checksums.FILE).exists()
    if damaged := checksums.first_damaged(bundle) if has_list else checksums.FILE:
        raise ReleaseError(
            f"the bundle is damaged: {damaged} is missing or has changed. Copy and unpack it again"
        )


@contextmanager
def _new_folder(folder: Path) -> Iterator[None]:
    """Create a folder that everybody can read, and remove it if the block fails."""
    umask = os.umask(0o022)
    try:
        folder.mkdir(parents=True, exist_ok=True)
        yield
    except BaseException as error:
        shutil.rmtree(folder, ignore_errors=True)
        if isinstance(error, OSError):
            raise ReleaseError(f"could not install the release: {error}") from None
        raise
    finally:
        os.umask(umask)


def _copy_python_packages(bundle: Path, release: Path) -> None:
    packages = next(bundle.glob(_SITE_PACKAGES))
    target = release / packages.relative_to(bundle)
    shutil.copytree(packages, target, ignore=_WITHOUT_BYTECODE, dirs_exist_ok=True)


def _finish(release: Path) -> None:
    """Compile the templates, and check that the release starts."""
    templates: list[str | Path] = [release / ".venv/bin/python", "-m", "deploy.compile_templates"]
    # A failure is ignored, because a template is also compiled when it is first used.
    subprocess.run(templates, cwd=release, check=False, capture_output=True)
    _run("set the permissions", ["chmod", "-R", "a+rX,go-w", release], release)
    _run("start the release", [release / "kindhours", "--version"], release)


def _conda(source: Path, action: str, *arguments: str | Path) -> None:
    """Run the source's own installer, which knows the programs of that release."""
    command = [sys.executable, "-B", "-m", "deploy.bundle.conda", action, *arguments]
    _run(f"{action} Python and the servers", command, source, PYTHONPATH=str(source))


@contextmanager
def _uv(clone: Path) -> Iterator[str | Path]:
    """Yield the uv that set-up uses, or else a temporary copy."""
    for candidate in (clone / ".venv/bin/uv", clone / "var/tools/bin/uv", "uv"):
        if program := shutil.which(candidate):
            yield program
            return
    with tempfile.TemporaryDirectory() as folder:
        try:
            bootstrap.unpack("uv", Path(folder), clone / "uv.lock")
        except SystemExit as error:
            raise ReleaseError(str(error)) from None
        yield Path(folder, "bin/uv")


def _run(purpose: str, command: Sequence[str | Path], folder: Path, **variables: str) -> str:
    result = subprocess.run(
        command,
        cwd=folder,
        env=os.environ | variables,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    if result.returncode:
        reason = mirrors.without_password(" ".join(result.stderr.split())[-800:])
        raise ReleaseError(f"could not {purpose}: {reason or f'exit code {result.returncode}'}")
    return result.stdout
