"""Inject faults into the running system at set points of a load."""

import signal
import threading
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from dataclasses import dataclass

import psutil

from deploy.county.client import Client
from deploy.county.waiting import wait_for
from deploy.local.stack import Stack


@dataclass(frozen=True, slots=True)
class Fault:
    """A fault to inject. ``name`` describes it and its target."""

    name: str
    attempt: Callable[[Stack], None]

    def strike(self, stack: Stack) -> None:
        """Inject the fault. If its target ends meanwhile, strike the replacement.

        A process that an earlier fault has killed looks alive until it has finished ending.
        """
        try:
            self.attempt(stack)
        except psutil.NoSuchProcess:
            self.attempt(stack)


def kill(process: str) -> Fault:
    """Send SIGKILL, whatever the process is doing."""
    return Fault(f"kill -9 {process}", lambda stack: _signal(stack, process, signal.SIGKILL))


def terminate(process: str) -> Fault:
    """Send SIGTERM in the middle of work, as a deployment does."""
    return Fault(f"SIGTERM {process}", lambda stack: _signal(stack, process, signal.SIGTERM))


def kill_child(process: str) -> Fault:
    """Kill a gunicorn worker. Its requests are lost, and its master starts another."""

    def fault(stack: Stack) -> None:
        kill_first_living(_find_living(stack, process).children())

    return Fault(f"kill -9 a child of {process}", fault)


def freeze(process: str, seconds: float) -> Fault:
    """Send SIGSTOP, and SIGCONT after the given seconds."""

    def fault(stack: Stack) -> None:
        with _frozen(stack, process):
            _linger(seconds)

    return Fault(f"freeze {process}", fault)


def kill_frozen(process: str, seconds: float = 1.5) -> Fault:
    """Freeze a server and kill it, so that requests sent to it get no reply.

    For the broker, this falls between publish and confirm.
    """

    def fault(stack: Stack) -> None:
        with _frozen(stack, process):
            _linger(seconds)
            _signal(stack, process, signal.SIGKILL)

    return Fault(f"kill -9 {process}, frozen", fault)


def kill_before_reply(process: str, server: str, seconds: float = 1.0) -> Fault:
    """Kill ``process`` and its children while ``server`` is frozen, then resume the server.

    The server completes the requests, but their sender is gone. For a web process and mongod this
    falls between commit and reply; for a worker and the broker, between commit and acknowledgement.
    """

    def fault(stack: Stack) -> None:
        with _frozen(stack, server):
            _linger(seconds)
            signal_tree(_process_tree(stack, process), signal.SIGKILL)

    return Fault(f"kill -9 {process} while {server} is frozen", fault)


@contextmanager
def _frozen(stack: Stack, process: str) -> Iterator[None]:
    frozen = _process_tree(stack, process)
    try:
        signal_tree(frozen, signal.SIGSTOP)
        yield
    finally:
        for member in frozen:
            with suppress(psutil.NoSuchProcess):
                member.resume()


def _find_living(stack: Stack, process: str) -> psutil.Process:
    """Return the process, waiting for it if it is restarting, so that every fault takes effect."""
    victim = stack.process(process)
    wait_for(lambda: victim.alive, f"{process} lives")
    return psutil.Process(victim.pid)


def _process_tree(stack: Stack, process: str) -> list[psutil.Process]:
    parent = _find_living(stack, process)
    return [parent, *parent.children(recursive=True)]


def signal_tree(tree: Sequence[psutil.Process], number: signal.Signals) -> None:
    """Signal a process and its children. A short-lived child may have ended since it was listed."""
    parent, *children = tree
    parent.send_signal(number)
    for child in children:
        with suppress(psutil.NoSuchProcess):
            child.send_signal(number)


def kill_first_living(children: Sequence[psutil.Process]) -> None:
    """Kill one of these processes, skipping those that have ended since they were listed."""
    for child in children:
        with suppress(psutil.NoSuchProcess):
            child.kill()
            return


def _linger(seconds: float) -> None:
    """Let a fault last for a while. This does not wait for any condition."""
    threading.Event().wait(seconds)


def _signal(stack: Stack, process: str, number: signal.Signals) -> None:
    _find_living(stack, process).send_signal(number)


def inject_all(
    faults: Sequence[Fault], stack: Stack, client: Client, load: "Future[None]", every: int
) -> list[str]:
    """Inject a fault after each ``every`` responses until the load ends. Return their names."""
    struck: list[str] = []
    for number, fault in enumerate(faults, 1):
        wait_for(
            lambda due=number * every: client.requests >= due or load.done(),
            f"{number * every} requests",
            seconds=300,
        )
        if load.done():
            break
        fault.strike(stack)
        struck.append(fault.name)
    return struck
