"""Set-up and the bundle on Arm, and servers that the channel lacks."""

import hashlib
import json
import os
import platform
import shutil
import struct
import subprocess
import sys
import tomllib

import pytest

from deploy import bootstrap
from deploy.admin.settings_check import find_problems
from deploy.bundle.release import Release, write_description
from deploy.install import downloads
from deploy.install.errors import InstallError
from deploy.local import host, nginx, programs
from deploy.local.service_environment import ROOT
from shared.contracts.catalogue import SERVICES

CORTEX_A72, NEOVERSE_N1 = 0x8FF, 0x119FFF  # their AT_HWCAP


@pytest.fixture
def run_with_channel(tmp_path):
    """Run Python with a channel that has only Arm packages, and none of RabbitMQ and nginx."""
    for subdir in ("noarch", *host.CONDA_PLATFORMS.values()):
        (tmp_path / "conda-forge" / subdir).mkdir(parents=True)
        (tmp_path / "conda-forge" / subdir / "repodata.json").write_text('{"packages": {}}')
    folder, records = tmp_path / "conda-forge/linux-aarch64", {}
    for name in ("python", "mongodb", "caddy"):
        version = f"{programs.VERSIONS.get(name, '3.12')}.1"
        file = folder / f"{name}-{version}-0.tar.bz2"
        file.touch()
        records[file.name] = {"name": name, "version": version, "build": "0", "build_number": 0}
        records[file.name] |= {"depends": [], "sha256": hashlib.sha256().hexdigest()}
    (folder / "repodata.json").write_text(json.dumps({"packages": records}))
    # A copy of the source, whose servers are not installed.
    shutil.copytree(ROOT / "deploy", tmp_path / "deploy")
    variables = {"CONDA_CHANNEL_ALIAS": tmp_path.as_uri(), "XDG_CACHE_HOME": str(tmp_path)}
    variables |= {"PYTHONPATH": str(ROOT), **dict.fromkeys(programs.SETTINGS.values(), "")}
    return lambda *arguments, **settings: subprocess.run(
        [sys.executable, "-m", *arguments],
        cwd=tmp_path,
        env=os.environ | variables | settings,
        capture_output=True,
        text=True,
        check=False,
    )


def test_every_compiled_package_has_an_arm_wheel():
    for package in tomllib.loads(bootstrap.LOCK.read_text())["package"]:
        wheels = [
            wheel["url"] for wheel in package.get("wheels", []) if "manylinux" in wheel["url"]
        ]
        assert not wheels or any("aarch64" in url for url in wheels), package["name"]


def test_only_a_local_mongodb_needs_armv8_2(monkeypatch, tmp_path):
    monkeypatch.setattr(platform, "machine", lambda: "aarch64")
    monkeypatch.setattr(host, "_AUXILIARY_VECTOR", tmp_path / "auxv")
    monkeypatch.delenv("MONGO_URI", raising=False)
    (tmp_path / "auxv").write_bytes(struct.pack("4Q", 16, NEOVERSE_N1, 0, 0))
    host.require_supported()
    (tmp_path / "auxv").write_bytes(struct.pack("4Q", 16, CORTEX_A72, 0, 0))
    with pytest.raises(SystemExit, match=r"ARMv8\.2-A.*MONGO_URI"):
        host.require_supported()
    monkeypatch.setenv("MONGO_URI", "mongodb://127.0.0.1")
    host.require_supported()


@pytest.mark.parametrize(
    "command",
    ["deploy.local.programs nginx rabbitmq-server", "deploy.bundle.conda fetch packages aarch64"],
)
def test_each_missing_server_is_named_with_a_setting_that_helps(run_with_channel, command):
    refused = run_with_channel(*command.split())
    assert refused.returncode == 1
    named = [setting for setting in programs.SETTINGS.values() if setting in refused.stderr]
    assert named == ["AMQP_URI", "NGINX_PROGRAM"]
    assert run_with_channel(*command.split(), **dict.fromkeys(named, "own")).returncode == 0


def test_a_bundle_carries_every_server_on_offer_whatever_the_settings(run_with_channel, tmp_path):
    settings = dict.fromkeys(programs.SETTINGS.values(), "own")
    run_with_channel("deploy.bundle.conda", "fetch", "packages", "aarch64", **settings)
    carried = json.loads((tmp_path / "packages/programs.json").read_text())
    assert [program.rpartition("-")[0] for program in carried] == ["caddy", "mongodb", "python"]


def test_a_bundle_without_a_server_needs_its_setting(tmp_path):
    write_description(tmp_path, Release("1", "", {"mongodb": "8", "nginx": "1"}))
    with pytest.raises(InstallError, match=r"has no rabbitmq-server, caddy.*AMQP_URI.*CADDY"):
        downloads.require_servers(tmp_path, {"HTTPS_MODE": "acme"})
    downloads.require_servers(tmp_path, {"AMQP_URI": "amqp://own.test"})


def test_a_bundle_for_another_processor_says_so(tmp_path):
    (tmp_path / "processor").write_text("riscv64\n")
    command = [shutil.copy(ROOT / "kindhours", tmp_path), "--version"]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert result.returncode == 1
    assert "this bundle is for riscv64" in result.stderr


def test_an_nginx_of_the_operators_own_is_checked_and_used(monkeypatch, tmp_path):
    own = tmp_path / "nginx"
    assert find_problems({"NGINX_PROGRAM": str(own)}) == [
        "NGINX_PROGRAM: Must be a program's absolute path"
    ]
    own.touch(0o755)
    assert find_problems({"NGINX_PROGRAM": str(own)}) == []
    monkeypatch.setenv("NGINX_PROGRAM", str(own))
    webs = dict.fromkeys(SERVICES, 1)
    assert nginx.process(tmp_path, tmp_path / "log", 1, webs, {}).command[0] == own
