"""The fault injector lists a server's processes and then signals them. Any may end between."""

import signal
import subprocess

import psutil
import pytest

from tests.faults.injection import Fault, kill_first_living, signal_tree


@pytest.fixture
def running():
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as process:
        yield process


@pytest.fixture
def ended():
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as process:
        return psutil.Process(process.pid)


def test_a_child_that_has_ended_is_skipped(running, ended):
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as later_child:
        tree = [psutil.Process(running.pid), ended, psutil.Process(later_child.pid)]
        signal_tree(tree, signal.SIGKILL)

    assert running.wait() == -signal.SIGKILL
    assert later_child.returncode == -signal.SIGKILL


def test_a_fault_that_misses_its_target_fails(running, ended):
    with pytest.raises(psutil.NoSuchProcess):
        signal_tree([ended, psutil.Process(running.pid)], signal.SIGKILL)


def test_a_fault_strikes_the_replacement_of_a_target_that_has_just_ended(running, ended):
    targets = iter([ended, psutil.Process(running.pid)])
    Fault("kill", lambda _: next(targets).kill()).strike(None)

    assert running.wait() == -signal.SIGKILL


def test_a_fault_that_also_misses_the_replacement_fails(ended):
    with pytest.raises(psutil.NoSuchProcess):
        Fault("kill", lambda _: ended.kill()).strike(None)


def test_the_next_child_is_killed_if_the_first_has_ended(running, ended):
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as spared:
        kill_first_living([ended, psutil.Process(running.pid), psutil.Process(spared.pid)])

    assert running.wait() == -signal.SIGKILL
    assert spared.returncode == 0
