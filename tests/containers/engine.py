"""Run Debian's Docker engine without installing it or touching the machine's network.

The test starts itself again in new network, mount and process namespaces. When it ends, however
that happens, the kernel removes the engine, its containers and its firewall rules.
"""

import fcntl
import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.county.waiting import wait_for
from deploy.local import programs
from tests.containers import images, mirror
from tests.containers.commands import CACHE, CommandFailed, cached, report, run

ISOLATED = "--isolated"
_BRIDGE = "172.17.0.1"
_CONTAINERD = "/run/containerd/containerd.sock"
_SOCKET = "unix:///run/kindhours-engine.sock"
# Compose 5 needs buildx for BuildKit, and refuses conda-forge's, which reports no version.
_PLUGINS = {"docker-compose": "2.33", "docker-buildx": "0.34"}
_PACKAGES = (
    *("docker.io", "containerd", "runc", "tini", "libdevmapper1.02.1", "libseccomp2"),
    *("iptables", "libip4tc2", "libip6tc2", "libxtables12", "libmnl0", "libnfnetlink0"),
    *("libnetfilter-conntrack3", "busybox-static", "debootstrap"),
)


def is_running() -> bool:
    """Return whether the ``docker`` command reaches an engine."""
    try:
        run("docker", "version")
    except (CommandFailed, FileNotFoundError):
        return False
    return True


def run_isolated(arguments: list[str]) -> int:
    """Download what the private engine needs, run the test on it and return the exit status."""
    if os.geteuid() != 0 or not shutil.which("apt-get"):
        sys.exit(
            "compose-test: no Docker engine answers this user. Start one, or run the test as root "
            "on Debian 12, where it brings its own."
        )
    report("no engine answers, so a private one is started")
    os.umask(0o022)
    CACHE.mkdir(mode=0o700, parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            sys.exit(f"compose-test: another run is using {CACHE}")
        tools = cached("engine", _PACKAGES, _unpack)
        images.download(tools)
        mirror.download()
        command = ["setpriv", "--pdeathsig", "KILL", "unshare", "--net", "--mount-proc", "--pid"]
        command += ["--kill-child", str(tools / "usr/bin/tini-static"), "--"]
        command += [sys.executable, "-m", "tests.containers", ISOLATED, *arguments]
        return subprocess.run(command, env=_environment(tools), check=False).returncode


@contextmanager
def private_engine() -> Iterator[None]:
    """Run the engine, with the stand-in images and a package mirror."""
    if os.getppid() != 1 or os.environ.get("DOCKER_HOST") != _SOCKET:
        sys.exit(f"compose-test: {ISOLATED} is only for the test's own use")
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    run("busybox", "ip", "link", "set", "lo", "up")
    settings = {
        "hosts": [_SOCKET],
        "containerd": _CONTAINERD,
        "data-root": str(CACHE / "data"),
        "deprecated-key-path": "/run/key.json",
        "bip": f"{_BRIDGE}/16",
        "dns": [_BRIDGE],
        "cgroup-parent": "kindhours-compose-test",
        "exec-opts": ["native.cgroupdriver=cgroupfs"],
    }
    Path("/run/daemon.json").write_text(json.dumps(settings))
    Path("/run/containerd.toml").write_text('root = "/run/root"\ndisabled_plugins = ["cri", "opt"]')
    with (
        _daemon("containerd", "--config", "/run/containerd.toml"),
        _daemon("dockerd", "--config-file", "/run/daemon.json"),
    ):
        wait_for(is_running, f"the engine's start (see {CACHE / 'dockerd.log'})", seconds=180)
        _remove_leftovers()
        images.build()
        with mirror.serve(_BRIDGE) as index:
            os.environ["PIP_INDEX_URL"] = index
            yield


def _unpack(folder: Path) -> None:
    try:
        run("apt-get", "download", *_PACKAGES, cwd=folder)
    except CommandFailed:  # the package lists are missing or old
        run("apt-get", "update")
        run("apt-get", "download", *_PACKAGES, cwd=folder)
    for package in folder.glob("*.deb"):
        run("dpkg", "-x", package, folder)
        package.unlink()
    (folder / "usr/sbin/iptables").symlink_to("xtables-legacy-multi")


def _environment(tools: Path) -> dict[str, str]:
    client = CACHE / "client"
    client.mkdir(exist_ok=True)
    plugins = [str(programs.folder(*plugin) / "bin") for plugin in _PLUGINS.items()]
    (client / "config.json").write_text(json.dumps({"cliPluginsExtraDirs": plugins}))
    path = [programs.folder("docker-cli", "29") / "bin"]
    path += [tools / name for name in ("usr/sbin", "usr/bin", "bin")]
    return {
        "PATH": ":".join([*map(str, path), os.environ["PATH"]]),
        "HOME": str(client),
        "XDG_CACHE_HOME": str(CACHE.parents[1]),
        "LD_LIBRARY_PATH": ":".join(map(str, tools.glob("**/lib/*-linux-gnu"))),
        "XTABLES_LIBDIR": str(next(tools.glob("usr/lib/*/xtables"))),
        "DOCKER_HOST": _SOCKET,
        "DOCKER_CONFIG": str(client),
    }


@contextmanager
def _daemon(*command: str) -> Iterator[None]:
    with (
        (CACHE / f"{command[0]}.log").open("w") as log,
        subprocess.Popen(command, stdout=log, stderr=log, start_new_session=True) as process,
    ):
        try:
            yield
        finally:
            process.terminate()


def _remove_leftovers() -> None:
    """Remove what a killed run left in the private engine, and bound its cache of layers."""
    if containers := run("docker", "ps", "--all", "--quiet").split():
        run("docker", "rm", "--force", *containers)
    for kind in ("volume", "network", "image"):
        run("docker", kind, "prune", "--force")
    run("docker", "builder", "prune", "--force", "--filter", "until=24h")
