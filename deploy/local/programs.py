"""Install the server binaries from conda-forge into a shared cache, without root.

``python -m deploy.local.programs nginx mongodb`` installs those that are missing, unless a setting
replaces them. ``nginx=1.31`` installs that version in any case.
"""

import asyncio
import fcntl
import os
import platform
import shutil
import signal
import subprocess
import sys
from pathlib import Path
from typing import Any

from deploy import mirrors
from deploy.local import host
from deploy.local.service_environment import ROOT

VERSIONS = {"mongodb": "8.0", "rabbitmq-server": "4.2", "nginx": "1.31", "caddy": "2.11"}
SETTINGS = {
    "mongodb": "MONGO_URI",
    "rabbitmq-server": "AMQP_URI",
    "nginx": "NGINX_PROGRAM",
    "caddy": "CADDY_PROGRAM",
}
"""The setting that replaces each server with one of the operator's own."""
ALTERNATIVES = {
    "python": "install Python 3.12 yourself",
    "mongodb": "set MONGO_URI to a running MongoDB",
    "rabbitmq-server": "set AMQP_URI to a running RabbitMQ",
    "nginx": "set NGINX_PROGRAM to the path of an installed nginx",
    "caddy": "set CADDY_PROGRAM to the path of an installed Caddy",
}
_LONGEST_EMBEDDED_PREFIX = 255
_STAND_IN_PREFIX = "/opt/kindhours/unused"


def is_replaced(name: str) -> bool:
    return name in SETTINGS and bool(os.environ.get(SETTINGS[name]))


def executable(name: str) -> Path:
    """Return the operator's own nginx or Caddy, or else ours. Raises FileNotFoundError."""
    if is_replaced(name):
        return Path(os.environ[SETTINGS[name]])
    # bin/nginx is a script that fails if its path has a space.
    return folder(name) / ("sbin" if name == "nginx" else "bin") / name


def not_offered(name: str, version: str, processor: str) -> str:
    """Say that the channel cannot provide a program, and what to do."""
    channel = mirrors.without_password(mirrors.conda_channel())
    remedy = ALTERNATIVES[name] if name in SETTINGS else "use another mirror"
    return f"{channel} has no usable {name} {version} for {processor}: {remedy}."


def folder(name: str, version: str = "") -> Path:
    """Return a program's installation prefix, installing it if needed.

    Raises FileNotFoundError, with advice, if the installation fails.
    """
    version = version or VERSIONS[name]
    prefix = prefix_of(name, version)
    if not _is_installed(prefix):
        # Use a subprocess: the installer allocates 100 MB and never frees it.
        command = [sys.executable, "-m", __name__, f"{name}={version}"]
        result = subprocess.run(command, stderr=subprocess.PIPE, text=True, check=False)
        if result.returncode:
            raise FileNotFoundError(result.stderr.strip())
    return prefix


def prefix_of(name: str, version: str) -> Path:
    """Return the prefix: under ``var/programs`` in a checkout, otherwise in the user's cache."""
    if (ROOT / "pyproject.toml").exists():
        return ROOT / "var" / "programs" / f"{name}-{version}"
    return user_cache() / f"{name}-{version}"


def user_cache() -> Path:
    chosen = Path(os.environ.get("XDG_CACHE_HOME") or "")
    cache = chosen if chosen.is_absolute() else Path.home() / ".cache"
    return cache / "kindhours"


def embedding_options(prefix: Path) -> dict[str, Any]:
    """Return options for ``rattler.install`` that embed a stand-in if ``prefix`` would not fit.

    Conda writes the prefix into binaries, which have room for 255 bytes, and into Python's string
    literals. The programs find their libraries by relative paths, so the stand-in need not exist.
    """
    is_too_long = len(bytes(prefix)) > _LONGEST_EMBEDDED_PREFIX
    breaks_literals = any(character in str(prefix) for character in "'\"\\")
    if is_too_long or breaks_literals:
        return {"alternative_target_prefix": _STAND_IN_PREFIX}
    return {}


def remove_broker_plugins(prefix: Path) -> None:
    """Delete RabbitMQ's optional plugins. It loads even disabled ones, which doubles its start."""
    for plugin in prefix.glob("lib/rabbitmq/plugins/rabbitmq_*/"):
        if not plugin.name.startswith("rabbitmq_prelaunch-"):
            shutil.rmtree(plugin)


def _is_installed(prefix: Path) -> bool:
    """Look for the marker file that an installation writes last."""
    return (prefix / "whole").exists()


def _install(name: str, version: str) -> str | None:
    """Install a program unless it is there. Returns a message if the channel lacks it."""
    prefix = prefix_of(name, version)
    prefix.parent.mkdir(parents=True, exist_ok=True)
    with prefix.with_name(f"{prefix.name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # serialise concurrent installs
        if _is_installed(prefix):
            return None
        from rattler.exceptions import SolverError

        host.require_supported()
        host.require_usable_folder(prefix.parent, "Set XDG_CACHE_HOME to another folder.")
        shutil.rmtree(prefix, ignore_errors=True)  # left by an interrupted install
        print(f"installing {name} {version} from conda-forge", flush=True)
        try:
            asyncio.run(_from_conda_forge(f"{name} {version}.*", prefix))
        except SolverError:
            return not_offered(name, version, platform.machine())
        except Exception as error:
            alternative = f", or {ALTERNATIVES[name]}" if name in ALTERNATIVES else ""
            reason = mirrors.without_password(str(error))
            sys.exit(
                f"{name} {version} could not be installed from conda-forge: {reason}. "
                f"Try again{alternative}."
            )
        remove_broker_plugins(prefix)
        os.sync()  # or a power cut could leave the marker beside empty files
        (prefix / "whole").touch()
    return None


async def _from_conda_forge(spec: str, prefix: Path) -> None:
    import rattler  # 60 MB

    packages = await rattler.solve(
        [mirrors.conda_channel()], [spec], virtual_packages=rattler.VirtualPackage.detect()
    )
    await rattler.install(packages, prefix, show_progress=False, **embedding_options(prefix))


if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.SIG_DFL)  # end at once, without waiting for a download
    exit_code = 0
    for argument in sys.argv[1:]:
        package, _, pinned = argument.partition("=")
        is_needed = pinned or not is_replaced(package)
        if is_needed and (problem := _install(package, pinned or VERSIONS[package])):
            print(problem, file=sys.stderr, flush=True)
            exit_code = 1
    sys.stdout.flush()
    os._exit(exit_code)  # rattler's threads would crash during a normal interpreter shutdown
