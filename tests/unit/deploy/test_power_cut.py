"""Files and PIDs left by a power cut neither stop a start nor harm another process.

The launcher is the `kindhours run` process. In its data folder, run.json records the ports and
``lock`` its PID. ``unrelated`` is another program's process that has been given a reused PID.
"""

import fcntl
import os
import subprocess
import threading

import pytest

from deploy.local import keys, run_file
from deploy.local.processes import Process, StartFailed

DAMAGED = [b"", b"\0" * 300, b'{"ports": {"ngi', b"\xff\xfe", b"[]"]


@pytest.fixture
def unrelated():
    with subprocess.Popen(["sleep", "600"], start_new_session=True) as process:
        yield process
        process.kill()


@pytest.mark.parametrize("content", [*DAMAGED, b'{"ports": {"nginx": "x"}}', b'{"ports": 1}'])
def test_a_damaged_run_file_counts_as_missing(tmp_path, content):
    (tmp_path / "run.json").write_bytes(content)
    assert run_file.read(tmp_path) == run_file.RunFile()


@pytest.mark.parametrize("content", DAMAGED)
def test_damaged_secrets_are_reported_and_never_replaced(tmp_path, content):
    (tmp_path / "secrets.json").write_bytes(content)
    with pytest.raises(StartFailed, match=r"secrets\.json is damaged"):
        keys.load_or_generate(tmp_path)
    assert (tmp_path / "secrets.json").read_bytes() == content


@pytest.mark.parametrize("content", DAMAGED)
def test_a_damaged_lock_file_can_be_locked(tmp_path, content):
    (tmp_path / "lock").write_bytes(content)
    assert run_file.launcher_pid(tmp_path) is None
    with run_file.lock(tmp_path):
        assert run_file.launcher_pid(tmp_path) == os.getpid()


def test_a_reused_pid_is_not_mistaken_for_the_launcher(tmp_path, unrelated):
    (tmp_path / "lock").write_text(str(unrelated.pid))
    with (tmp_path / "lock").open() as exiting_server:
        fcntl.flock(exiting_server, fcntl.LOCK_EX)
        assert run_file.launcher_pid(tmp_path) is None
        threading.Timer(0.3, exiting_server.close).start()
        run_file.lock(tmp_path).close()


def test_a_launcher_waits_for_its_own_exiting_server(tmp_path):
    with run_file.lock(tmp_path) as lock_file:
        server = subprocess.Popen(["sleep", "0.3"], pass_fds=[lock_file.fileno()])
    with run_file.lock(tmp_path):
        assert server.wait() == 0


def test_a_dead_childs_pid_is_not_killed_after_it_is_reused(tmp_path, unrelated):
    process = Process("web", ["true"], tmp_path / "web.log")
    process.start()
    process.wait()
    process.kill_group()
    process._child.pid = unrelated.pid
    process.end()
    with pytest.raises(subprocess.TimeoutExpired):
        unrelated.wait(0.2)
