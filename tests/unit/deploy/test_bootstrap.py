"""First installation: supported systems, installers without pip, a missing browser, the version."""

import hashlib
import platform
import subprocess
import tomllib
import zipfile

import pytest
from click.testing import CliRunner

from deploy import bootstrap
from deploy.cli import main
from deploy.local import host
from deploy.local.service_environment import ROOT
from tests.support import chromium


@pytest.fixture
def wheel(tmp_path):
    path = tmp_path / f"tool-1-py3-none-manylinux_2_17_{platform.machine()}.whl"
    with zipfile.ZipFile(path, "w") as archive:
        archive.writestr("tool/__init__.py", "")
        archive.writestr("tool-1.data/scripts/tool", "#!/bin/sh\necho works")
    digest = hashlib.sha256(path.read_bytes()).hexdigest()
    (tmp_path / "uv.lock").write_text(
        '[[package]]\nname = "tool"\nwheels = [{url = "tool-1-py3-none-macosx_x86_64.whl"},'
        f'{{url = "{path.as_uri()}", hash = "sha256:{digest}"}}]'
    )
    return path


def test_a_locked_wheel_is_unpacked_without_pip(wheel, tmp_path):
    bootstrap.unpack("tool", tmp_path / "tools", wheel.with_name("uv.lock"))
    assert (tmp_path / "tools/tool/__init__.py").exists()
    assert subprocess.check_output([tmp_path / "tools/bin/tool"]) == b"works\n"


def test_a_damaged_or_failed_download_installs_nothing(wheel, tmp_path):
    wheel.write_bytes(wheel.read_bytes() + b"x")
    with pytest.raises(SystemExit, match="does not match its checksum"):
        bootstrap.unpack("tool", tmp_path / "tools", wheel.with_name("uv.lock"))
    wheel.unlink()
    with pytest.raises(SystemExit, match="Could not download"):
        bootstrap.unpack("tool", tmp_path / "tools", wheel.with_name("uv.lock"))
    assert not (tmp_path / "tools").exists()


@pytest.mark.parametrize(
    ("probe", "value", "message"),
    [
        ("system", "Darwin", "this is Darwin"),
        ("machine", "loongarch64", "Linux on loongarch64"),
        ("libc_ver", ("glibc", "2.17"), "has glibc 2.17"),
        ("libc_ver", ("musl", "1.2.5"), "has musl"),
        ("libc_ver", ("", ""), "another C library"),
    ],
)
def test_an_unsupported_system_is_named(monkeypatch, probe, value, message):
    monkeypatch.setattr(platform, probe, lambda: value)
    with pytest.raises(SystemExit, match=message):
        host.require_supported()


def test_only_a_local_mongodb_needs_avx(monkeypatch, tmp_path):
    monkeypatch.setattr(platform, "machine", lambda: "x86_64")
    (tmp_path / "cpuinfo").write_text("flags : fpu sse2\n")
    monkeypatch.setattr(host, "_CPU_INFO", tmp_path / "cpuinfo")
    monkeypatch.setenv("MONGO_URI", "mongodb://127.0.0.1")
    host.require_supported()
    monkeypatch.delenv("MONGO_URI")
    with pytest.raises(SystemExit, match="AVX"):
        host.require_supported()


def test_a_missing_browser_comes_with_instructions(monkeypatch, tmp_path):
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("PLAYWRIGHT_BROWSERS_PATH", str(tmp_path))
    with pytest.raises(pytest.fail.Exception, match="playwright install chromium"):
        chromium.launch_options()


def test_the_command_prints_the_version_of_the_package():
    version = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"]
    assert CliRunner().invoke(main, ["--version"]).output.split()[:2] == ["kindhours", version]
