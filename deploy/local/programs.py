"""The servers' programs, from conda-forge: each installed once for all that is run here.

Nothing of the system is touched or needed, so whoever runs Kindhours needs no other rights.

``python -m deploy.local.programs nginx mongodb`` installs those that are missing.
"""

import asyncio
import fcntl
import os
import shutil
import subprocess
import sys
from pathlib import Path

from deploy.local import host
from deploy.local.surroundings import ROOT

VERSIONS = {"mongodb": "8.0", "rabbitmq-server": "4.2", "nginx": "1.30"}
_ALTERNATIVES = {
    "python": ", or install Python 3.12 yourself",
    "mongodb": ", or set MONGO_URI to a running MongoDB",
    "rabbitmq-server": ", or set AMQP_URI to a running RabbitMQ",
}


def folder(name: str, version: str = "") -> Path:
    """Where a program lies, with its ``bin``; installs it where it is missing.

    Raises FileNotFoundError that says what to do when that fails.
    """
    version = version or VERSIONS[name]
    found = _folder(name, version)
    if not _is_whole(found):
        # By a process of its own: what installs takes 100 MB, and does not give them back.
        command = [sys.executable, "-m", __name__, f"{name}={version}"]
        ran = subprocess.run(command, stderr=subprocess.PIPE, text=True, check=False)
        if ran.returncode:
            raise FileNotFoundError(ran.stderr.strip())
    return found


def _folder(name: str, version: str) -> Path:
    """In a checkout ``var/programs``, else the user's cache: deleted, they are installed again."""
    if (ROOT / "pyproject.toml").exists():
        return ROOT / "var" / "programs" / f"{name}-{version}"
    chosen = Path(os.environ.get("XDG_CACHE_HOME") or "")
    cache = chosen if chosen.is_absolute() else Path.home() / ".cache"
    return cache / "kindhours" / f"{name}-{version}"


def _is_whole(found: Path) -> bool:
    return (found / "whole").exists()


def _install(name: str, version: str) -> None:
    found = _folder(name, version)
    found.parent.mkdir(parents=True, exist_ok=True)
    with found.with_name(f"{found.name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # two may want it at once
        if _is_whole(found):
            return
        host.require_supported()
        shutil.rmtree(found, ignore_errors=True)  # of one that was cut off
        print(f"installing {name} {version} from conda-forge", flush=True)
        try:
            asyncio.run(_from_conda_forge(f"{name} {version}.*", found))
        except Exception as trouble:
            sys.exit(
                f"{name} {version} could not be installed from conda-forge: {trouble}. "
                f"Try again{_ALTERNATIVES.get(name, '')}."
            )
        (found / "whole").touch()


async def _from_conda_forge(wanted: str, found: Path) -> None:
    import rattler  # 60 MB

    packages = await rattler.solve(
        ["conda-forge"], [wanted], virtual_packages=rattler.VirtualPackage.detect()
    )
    await rattler.install(packages, target_prefix=found, show_progress=False)


if __name__ == "__main__":
    for word in sys.argv[1:]:
        called, _, wanted = word.partition("=")
        _install(called, wanted or VERSIONS[called])
    sys.stdout.flush()
    os._exit(0)  # rattler's threads live a moment longer, and crash in an interpreter that ends
