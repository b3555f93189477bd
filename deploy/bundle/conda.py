"""Download the conda packages of a release, and install them without a network.

    python -m deploy.bundle.conda latest
    python -m deploy.bundle.conda fetch PACKAGES [PROCESSOR]
    python -m deploy.bundle.conda install PACKAGES RELEASE [PROGRAM...]

Conda packages embed the path that they are installed at, so a bundle carries them unopened. This
runs as a process of its own, because rattler's threads crash during an interpreter's shutdown.
"""

import asyncio
import hashlib
import json
import os
import platform
import shutil
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import rattler
from rattler.exceptions import SolverError

from deploy import bootstrap, mirrors
from deploy.local import host, programs

_PYTHON = "3.12"
_ANSWER_SECONDS = 180
_INDEX = "programs.json"


async def solve(
    specs: list[str], processor: str, gateway: rattler.Gateway | None = None
) -> list[rattler.RepoDataRecord]:
    """Solve for the oldest supported system, not for the one that builds the bundle."""
    build = rattler.BuildString("0")
    system = [
        rattler.GenericVirtualPackage(rattler.PackageName(name), rattler.Version(version), build)
        for name, version in (("__unix", "0"), ("__linux", "4.18"), ("__glibc", "2.28"))
    ]
    return await rattler.solve(
        [mirrors.conda_channel()],
        specs,
        gateway=gateway or rattler.Gateway(),
        platforms=[rattler.Platform(host.CONDA_PLATFORMS[processor]), rattler.Platform("noarch")],
        virtual_packages=system,
    )


async def _solve_programs(processor: str) -> dict[str, list[rattler.RepoDataRecord]]:
    """Leave out a server only if the channel lacks it and a setting replaces it."""
    gateway = rattler.Gateway()
    solutions = {}
    problems = []
    for name, version in {"python": _PYTHON, **programs.VERSIONS}.items():
        try:
            solutions[f"{name}-{version}"] = await solve(
                [f"{name} {version}.*"], processor, gateway
            )
        except SolverError:
            if not programs.is_replaced(name):
                problems.append(programs.not_offered(name, version, processor))
    if problems:
        raise LookupError(" ".join(problems))
    return solutions


async def latest() -> dict[str, str]:
    """Return the newest patch versions of Python and the servers."""
    try:
        solutions = await asyncio.wait_for(_solve_programs(platform.machine()), _ANSWER_SECONDS)
    except TimeoutError:
        raise TimeoutError(f"no answer from {mirrors.conda_channel()}") from None
    return {
        record.name.normalized: str(record.version)
        for program, solved in solutions.items()
        for record in solved
        if record.name.normalized == program.rpartition("-")[0]
    }


async def fetch(packages: Path, processor: str = "") -> None:
    """Save the newest patch release of Python and of each server, with their dependencies."""
    solutions = await _solve_programs(processor or platform.machine())
    packages.mkdir(parents=True)
    records = {record.file_name: record for solved in solutions.values() for record in solved}
    with ThreadPoolExecutor(4) as pool:
        for file in pool.map(_download, records.values()):
            shutil.copyfile(file, packages / file.name)
    index = {
        program: {record.file_name: _metadata(record) for record in solved}
        for program, solved in solutions.items()
    }
    (packages / _INDEX).write_text(json.dumps(index, indent=1, sort_keys=True))


def _metadata(record: rattler.RepoDataRecord) -> dict[str, object]:
    """Return a package's description, without the address of the mirror that it came from."""
    fields = json.loads(record.to_json())
    return {key: value for key, value in fields.items() if key not in ("url", "channel", "fn")}


def _download(record: rattler.RepoDataRecord) -> Path:
    if not record.sha256:
        raise ValueError(f"the channel lists no SHA-256 checksum for {record.file_name}")
    file = programs.user_cache() / "downloads" / record.file_name
    expected = record.sha256.hex()
    if file.exists() and hashlib.sha256(file.read_bytes()).hexdigest() == expected:
        return file
    content = bootstrap.fetch(record.url)
    if hashlib.sha256(content).hexdigest() != expected:
        raise ValueError(f"the download of {record.file_name} does not match its checksum")
    file.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.NamedTemporaryFile(dir=file.parent, delete=False) as partial:
        partial.write(content)
    return Path(partial.name).replace(file)


async def install(packages: Path, release: Path, only: list[str]) -> None:
    """Install Python as ``.venv`` and the servers under ``var/programs``."""
    with tempfile.TemporaryDirectory(dir=release) as scratch:
        metadata_file = Path(scratch, "index.json")
        for program, files in json.loads((packages / _INDEX).read_text()).items():
            name = program.rpartition("-")[0]
            if only and name not in only:
                continue
            records = []
            for file_name, metadata in files.items():
                metadata_file.write_text(json.dumps(metadata))
                record = rattler.PackageRecord.from_index_json(metadata_file)
                url = (packages / file_name).as_uri()
                records.append(rattler.RepoDataRecord(record, file_name, url, mirrors.CONDA_FORGE))
            prefix = release / (".venv" if name == "python" else f"var/programs/{program}")
            await rattler.install(
                records,
                prefix,
                cache_dir=Path(scratch, "cache"),
                show_progress=False,
                **programs.embedding_options(prefix),
            )
            programs.remove_broker_plugins(prefix)
            (prefix / "whole").touch()  # marks a complete installation for local/programs.py


if __name__ == "__main__":
    action, *arguments = sys.argv[1:]
    try:
        if action == "latest":
            print(json.dumps(asyncio.run(latest())), flush=True)
        elif action == "fetch":
            asyncio.run(fetch(Path(arguments[0]), *arguments[1:]))
        else:
            asyncio.run(install(Path(arguments[0]), Path(arguments[1]), arguments[2:]))
    except (Exception, SystemExit) as error:
        message, *causes = " ".join(str(error).split()).split(" Caused by: ")
        reason = ": ".join([message, *causes[-1:]])
        print(mirrors.without_password(reason), file=sys.stderr, flush=True)
        os._exit(1)
    os._exit(0)
