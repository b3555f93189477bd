"""Set-up and the servers work in a folder with any usable name, and Ctrl-C ends set-up quietly."""

import os
import shutil
import signal
import subprocess
import tempfile

import pytest
import requests
from prometheus_client.mmap_dict import MmapedDict, mmap_key

from deploy.local import embedded, host, nginx, ports, programs
from deploy.local.service_environment import ROOT
from shared.web import health

ODD_NAME = """我的 项目 (1) [a] {b,c} it's "q" $HOME #1 50%25 a&b"""


@pytest.fixture
def odd(tmp_path):
    folder = tmp_path / ODD_NAME
    folder.mkdir()
    return folder


def test_nginx_serves_a_file_from_the_data_folder(odd):
    port = ports.free_port()
    site = f"server {{ listen 127.0.0.1:{port}; location = /page {{ alias page.txt; }} }}"
    (odd / "page.txt").write_text("waiting")
    server = nginx.serve(odd, odd / "log", site)
    server.start()
    try:
        nginx.wait_for_port(server, odd, port)
        assert requests.get(f"http://127.0.0.1:{port}/page", timeout=30).text == "waiting"
    finally:
        server.end()
        ports.release([port])


@pytest.mark.slow
def test_the_broker_starts_with_its_programs_and_data_there(odd, monkeypatch):
    prefix = shutil.copytree(programs.folder("rabbitmq-server"), odd / "programs", symlinks=True)
    monkeypatch.setattr(programs, "prefix_of", lambda *_: prefix)
    monkeypatch.setattr(tempfile, "tempdir", str(odd))
    with embedded.temporary_rabbitmq() as uri:
        [data] = odd.glob("kindhours-*")
        assert uri.startswith("amqp://")
        assert "rabbit_disk_monitor" not in (data / "rabbitmq.log").read_text()


def test_the_workers_metrics_are_found(odd, monkeypatch):
    counters = MmapedDict(str(odd / "counter_1.db"))
    counters.write_value(mmap_key("visits", "visits_total", [], [], "Visits"), 3, 0)
    counters.close()
    monkeypatch.setenv("PROMETHEUS_MULTIPROC_DIR", str(odd))
    assert "visits_total 3.0" in health._metrics().get_data(as_text=True)


@pytest.mark.parametrize("name", ["10:30", "two\nlines", os.fsdecode("项目".encode("gbk"))])
def test_a_path_from_which_programs_cannot_run_is_refused_in_one_line(odd, name):
    host.require_usable_folder(odd, "Rename it.")
    with pytest.raises(SystemExit, match=r"\AKindhours cannot run .* Rename it\.\Z"):
        host.require_usable_folder(odd / name, "Rename it.")


def test_ctrl_c_ends_the_set_up_with_one_line(odd):
    """The environment's Python stands for a step that waits for a download."""
    (odd / "deploy").mkdir()
    (odd / ".venv/bin").mkdir(parents=True)
    for name in ("Makefile", "deploy/setup.sh", "pyproject.toml", "uv.lock"):
        shutil.copy(ROOT / name, odd / name)
    (odd / ".venv/.synced").touch()
    step = odd / ".venv/bin/python"
    step.write_text("#!/usr/bin/env python3\nprint('installing', flush=True)\ninput()\n")
    step.chmod(0o755)
    with subprocess.Popen(
        ["env", "--default-signal=INT", "make", "run"],
        cwd=odd,
        env={"PATH": os.environ["PATH"]},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        start_new_session=True,
    ) as make:
        assert make.stdout.readline() == "installing\n"
        os.killpg(make.pid, signal.SIGINT)
        rest = make.stdout.read()
    assert rest == "Set-up was interrupted. Run the same command again to continue.\n"
    assert make.returncode == -signal.SIGINT
