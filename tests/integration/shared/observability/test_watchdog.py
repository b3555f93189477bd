"""The watchdog ends a stuck process, and spares a long job and one that waits for the database.

``run_job(mongo_uri, code)`` runs the code as a watched task in a new process, where 1.5 seconds
without progress count as stuck. In that code, ``query(n)`` pings MongoDB n times, and
``other_work()`` keeps doing so in another thread.
"""

import signal
import subprocess
import sys

import pytest

pytestmark = pytest.mark.system

_PROGRAM = """
import eventlet
eventlet.monkey_patch()
import re, sys, threading, time
import pymongo
from shared.observability import watchdog

watchdog.CHECK_SECONDS, watchdog.STUCK_SECONDS = 0.1, 1.5
client = None

def query(times):
    for _ in range(times):
        client.admin.command("ping")
        time.sleep(0.02)

def other_work():
    threading.Thread(target=query, args=(10_000,), daemon=True).start()

watchdog.start()
client = pymongo.MongoClient(sys.argv[1])
with watchdog.watch("the job"):
    exec(sys.argv[2])
"""


def run_job(mongo_uri: str, code: str) -> subprocess.CompletedProcess[str]:
    command = [sys.executable, "-c", _PROGRAM, mongo_uri, code]
    return subprocess.run(command, capture_output=True, text=True, timeout=60, check=False)


def test_an_endless_loop_in_c_code_ends_the_process_with_its_stack(mongo_uri: str) -> None:
    result = run_job(mongo_uri, "re.fullmatch('(a+)+b', 'a' * 99)")
    assert result.returncode == signal.SIGALRM
    assert "in fullmatch" in result.stderr


def test_one_stuck_thread_ends_the_process_although_others_work(mongo_uri: str) -> None:
    result = run_job(mongo_uri, "other_work(); threading.Event().wait()")
    assert result.returncode == 1
    assert "the job" in result.stdout


@pytest.mark.parametrize("code", ["query(100)", "time.sleep(2)"], ids=["long job", "no database"])
def test_a_job_may_outlast_the_limit(mongo_uri: str, code: str) -> None:
    assert run_job(mongo_uri, code).returncode == 0


def test_a_silent_task_is_reported_before_the_process_ends(mongo_uri: str) -> None:
    code = """
watchdog.STALLED_SECONDS, watchdog.STUCK_SECONDS = 0.2, 30
print(watchdog.stalled_tasks())
other_work()
while not watchdog.stalled_tasks():
    time.sleep(0.02)
print(watchdog.stalled_tasks(), flush=True)
__import__("os")._exit(0)
"""
    assert run_job(mongo_uri, code).stdout.split("\n")[:2] == ["set()", "{'the job'}"]
