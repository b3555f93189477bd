"""Set-up downloads from the configured mirror, and refuses a file that the mirror has changed."""

import hashlib
import io
import json
import os
import platform
import subprocess
import sys
import tarfile
import threading
import zipfile
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from deploy import bootstrap, layout, mirrors
from deploy.bundle.release import ReleaseError, latest_programs
from deploy.install import downloads
from deploy.install.errors import InstallError
from deploy.local import host
from deploy.local.ports import free_port
from deploy.local.service_environment import ROOT

WHEEL = f"tool-1.0-py3-none-manylinux2014_{platform.machine()}.whl"
SUBDIR = host.CONDA_PLATFORMS[platform.machine()]


@pytest.fixture
def mirror(tmp_path):
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def publish_wheel(folder, text):
    (folder / "simple/tool").mkdir(parents=True, exist_ok=True)
    (folder / "simple/tool/index.html").write_text(f'<a href="../../{WHEEL}">{WHEEL}</a>')
    with zipfile.ZipFile(folder / WHEEL, "w") as wheel:
        wheel.writestr("tool.py", text)
        wheel.writestr(
            "tool-1.0.dist-info/METADATA", "Metadata-Version: 2.1\nName: tool\nVersion: 1.0\n"
        )
        wheel.writestr("tool-1.0.dist-info/WHEEL", "Wheel-Version: 1.0\nRoot-Is-Purelib: true\n")
        wheel.writestr("tool-1.0.dist-info/RECORD", "")
    return hashlib.sha256((folder / WHEEL).read_bytes()).hexdigest()


@pytest.mark.parametrize("tampered", [False, True])
def test_setup_takes_only_the_locked_wheel_from_a_mirror(tmp_path, mirror, monkeypatch, tampered):
    digest = publish_wheel(tmp_path, "genuine")
    (tmp_path / "pyproject.toml").write_text(
        '[project]\nname="app"\nversion="1"\ndependencies=["tool"]'
    )
    (tmp_path / "uv.lock").write_text(
        'version = 1\nrequires-python = ">=3.11"\n[[package]]\nname = "app"\nversion = "1"\n'
        'source = { virtual = "." }\ndependencies = [{ name = "tool" }]\n'
        f'[[package]]\nname = "tool"\nversion = "1.0"\nsource = {{ registry = "{mirror}/gone" }}\n'
        f'wheels = [{{ url = "{mirror}/gone/{WHEEL}", hash = "sha256:{digest}" }}]\n'
    )
    if tampered:
        publish_wheel(tmp_path, "changed")
    monkeypatch.setenv("UV_DEFAULT_INDEX", f"{mirror}/simple/")
    monkeypatch.setenv("UV_CACHE_DIR", str(tmp_path / "cache"))
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", tmp_path / "env"], check=True)
    command = ["sh", ROOT / "deploy/packages.sh", Path(sys.executable).with_name("uv")]
    command += [tmp_path / "env/bin/python", mirrors.python_index()]
    result = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    if tampered:
        assert "Hash mismatch" in result.stderr
        with pytest.raises(SystemExit, match="does not match its checksum"):
            bootstrap.unpack("tool", tmp_path / "tools", tmp_path / "uv.lock")
    else:
        bootstrap.unpack("tool", tmp_path / "tools", tmp_path / "uv.lock")
    installed = [*tmp_path.glob("env/lib/*/*/tool.py"), *tmp_path.glob("tools/tool.py")]
    assert [file.read_text() for file in installed] == ([] if tampered else ["genuine"] * 2)


@pytest.mark.parametrize("tampered", [False, True])
def test_setup_takes_only_the_listed_server_from_a_mirror(tmp_path, mirror, tampered):
    record = {"name": "tool", "version": "1.0", "build": "0", "build_number": 0, "depends": []}
    package = tmp_path / f"conda-forge/{SUBDIR}/tool-1.0-0.tar.bz2"

    def publish(text):
        files = {"info/index.json": json.dumps(record), "info/files": "program\n", "program": text}
        with tarfile.open(package, "w:bz2") as tar:
            for name, content in files.items():
                member = tarfile.TarInfo(name)
                member.size = len(content)
                tar.addfile(member, io.BytesIO(content.encode()))
        return hashlib.sha256(package.read_bytes()).hexdigest()

    for subdir in (SUBDIR, "noarch"):
        (tmp_path / "conda-forge" / subdir).mkdir(parents=True)
    listed = {package.name: {**record, "subdir": SUBDIR, "sha256": publish("genuine")}}
    package.with_name("repodata.json").write_text(json.dumps({"packages": listed}))
    (tmp_path / "conda-forge/noarch/repodata.json").write_text('{"packages": {}}')
    if tampered:
        publish("changed")
    script = (
        "import asyncio, os, pathlib, sys; from deploy.local import programs; "
        "asyncio.run(programs._from_conda_forge('tool', pathlib.Path(sys.argv[1]))); os._exit(0)"
    )
    variables = {"CONDA_CHANNEL_ALIAS": mirror, "RATTLER_CACHE_DIR": str(tmp_path / "cache")}
    subprocess.run(
        [sys.executable, "-c", script, tmp_path / "prefix"],
        cwd=ROOT,
        env=os.environ | variables | {"XDG_CACHE_HOME": str(tmp_path)},
        check=False,
    )
    installed = [file.read_text() for file in tmp_path.glob("prefix/program")]
    assert installed == ([] if tampered else ["genuine"])


@pytest.mark.parametrize(
    "text",
    [
        "channels:\n  - defaults\ncustom_channels:\n  conda-forge: http://mirror.test/cloud\n",
        "channels:\n  - http://mirror.test/main\n  - http://mirror.test/cloud/conda-forge/\n",
        "# conda-forge: http://old.test\nchannel_alias: 'http://mirror.test/cloud/'\n",
    ],
)
def test_setup_reads_the_usual_condarc_files(tmp_path, monkeypatch, text):
    (tmp_path / "condarc").write_text(text)
    monkeypatch.delenv("CONDA_CHANNEL_ALIAS", raising=False)
    monkeypatch.setenv("CONDARC", str(tmp_path / "condarc"))
    assert mirrors.conda_channel() == "http://mirror.test/cloud/conda-forge"


def test_an_installation_remembers_the_last_mirrors_that_it_was_given(tmp_path, monkeypatch):
    monkeypatch.setattr(layout, "SETTINGS", tmp_path / "kindhours.env")
    monkeypatch.setattr(layout, "USER", os.getegid())
    monkeypatch.setattr(os, "environ", {})
    layout.SETTINGS.write_text("UV_DEFAULT_INDEX=http://old.test\nTIMEZONE=UTC\n")
    for variable, url in (("UV_INDEX_URL", "http://a.test"), ("PIP_INDEX_URL", "http://b.test")):
        os.environ.update({variable: url, "CONDA_CHANNEL_ALIAS": url})
        assert (mirrors.python_index(), mirrors.conda_channel()) == (url, f"{url}/conda-forge")
        assert downloads.remember(downloads.chosen_mirrors())
        os.environ.clear()
        assert not downloads.remember(downloads.chosen_mirrors())
        assert (mirrors.python_index(), mirrors.conda_channel()) == (url, f"{url}/conda-forge")
    assert "TIMEZONE=UTC" in layout.SETTINGS.read_text()


@pytest.mark.parametrize("url", ["mirror.test", "http://mirror.test\nTIMEZONE=UTC"])
def test_only_a_url_is_remembered_as_a_mirror(monkeypatch, url):
    monkeypatch.setenv("CONDA_CHANNEL_ALIAS", url)
    with pytest.raises(InstallError, match="CONDA_CHANNEL_ALIAS must be one URL"):
        downloads.chosen_mirrors()


def test_downloads_use_the_installations_proxy_and_add_its_authority(tmp_path, monkeypatch):
    monkeypatch.setattr(os, "environ", {"MONGO_URI": "mongodb://trial.test"})
    (tmp_path / "ca.pem").write_text("the cloud's authority")
    settings = {"HTTPS_PROXY": "http://proxy.test:3128", "SSL_CERT_FILE": str(tmp_path / "ca.pem")}
    with downloads.environment(settings):
        assert (os.environ["HTTPS_PROXY"], os.environ["MONGO_URI"]) == (settings["HTTPS_PROXY"], "")
        trusted = Path(os.environ["SSL_CERT_FILE"]).read_text()
    assert "the cloud's authority" in trusted
    assert "BEGIN CERTIFICATE" in trusted
    assert os.environ == {"MONGO_URI": "mongodb://trial.test"}


def test_an_upgrade_names_a_proxy_that_is_down(tmp_path, mirror, monkeypatch):
    monkeypatch.setattr(os, "environ", {"CONDA_CHANNEL_ALIAS": mirror, "HOME": str(tmp_path)})
    with (
        pytest.raises(ReleaseError, match=r"proxy does not answer.*HTTP_PROXY"),
        downloads.environment({"HTTP_PROXY": f"http://127.0.0.1:{free_port()}"}),
    ):
        latest_programs(ROOT)
