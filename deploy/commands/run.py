"""``kindhours run``: run the whole stack on this machine until Ctrl-C.

The data folder holds either a trial, by default with the example, or a real office. An office gets
its administrator from a one-time link (--setup) or from FIRST_OFFICE. Only an office runs
``kindhours watch``; a trial gets nightly backups once it holds real people.
"""

import os
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from datetime import datetime
from functools import partial
from types import FrameType

import click
from rich.console import Console
from rich.status import Status

from deploy.admin.own_office import (
    check_settings,
    holds_data,
    is_own_office,
    new_setup_link,
    record_own_office,
)
from deploy.county.client import RequestFailed
from deploy.county.clock import start_option
from deploy.county.waiting import WaitTimeout
from deploy.data_folder import removal
from deploy.example.lifecycle import CLOCK_FILE, LATE_WORKERS, ExampleLifecycle
from deploy.example.real_use import RealUse
from deploy.folder_preparation import prepare_for_start
from deploy.local import network, service_checks, unused_settings, upgrade_notices
from deploy.local.banner import SignIn, print_addresses, print_banner
from deploy.local.discovery import STATE
from deploy.local.first_people import ensure_initial_accounts
from deploy.local.ports import PortTaken, is_free
from deploy.local.processes import StartFailed
from deploy.local.progress import throttle
from deploy.local.run_file import DEFAULT_HTTP_PORT, AlreadyRunning
from deploy.local.service_environment import ROOT
from deploy.local.stack import Stack
from shared.storage import disk

_SHUTDOWN_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
_LOG_SECONDS = 4
_EXTERNAL_SETTINGS = (
    "MONGO_URI",
    "AMQP_URI",
    "KINDHOURS_CLOCK_FILE",
)  # setting any of these disables the example
_HOLDS_DATA = (
    f"{STATE} already holds the example or other data, which stays as it is. Set up your office in "
    "a new folder: repeat the command with KINDHOURS_DATA=~/my-office in front"
)
_NO_EXAMPLE = "could not create the example (the next start tries again; EXAMPLE=no skips it)"


class _OneLineErrors(click.Command):
    """A command that reports a bad EXAMPLE, SETUP or LAN value like any other bad setting."""

    def parse_args(self, ctx: click.Context, args: list[str]) -> list[str]:
        try:
            return super().parse_args(ctx, args)
        except click.BadParameter as error:
            if error.param is None or error.param.envvar is None:
                raise
            raise click.ClickException(f"{error.param.envvar}: Must be yes or no") from None


@click.command("run", cls=_OneLineErrors)
@click.option(
    "--example/--no-example",
    envvar="EXAMPLE",
    default=True,
    help="Start a new installation with example data, or with only four trial accounts.",
)
@click.option(
    "--setup/--no-setup",
    envvar="SETUP",
    default=False,
    help="Set up your own installation: print a link that creates its administrator.",
)
@click.option(
    "--lan/--no-lan",
    envvar="LAN",
    default=False,
    help="Serve the local network too, without HTTPS, and print a QR code for phones.",
)
@click.option("--watch/--no-watch", default=True, hidden=True)  # off while an upgrade is on trial
@start_option
def command(example: bool, setup: bool, lan: bool, watch: bool, at: datetime | None) -> None:
    """Run all services on this machine until Ctrl-C.

    Prints the URL and the accounts. The first start creates example data, unless you pass --setup
    or use your own MongoDB (MONGO_URI). Data of an earlier release is backed up, then migrated.
    """
    console = Console(highlight=False, emoji=False)
    status = console.status("starting …")
    stop_requested = threading.Event()
    _on_shutdown(_stop_starting)
    office = _has_first_office(setup=setup)
    is_own = setup or office or is_own_office(STATE)
    with_example = example and not is_own and not any(map(os.environ.get, _EXTERNAL_SETTINGS))
    example_setup = ExampleLifecycle(STATE, wanted=with_example, at=at)

    def prepare() -> Mapping[str, str]:
        """Return further settings. ``stack.start`` calls this, so ``stack`` exists by then."""
        if watch:  # an upgrade's trial runs beside its copy of the data
            prepare_for_start(STATE)
        _reserve_folder(is_own=is_own, setup=setup)
        settings = example_setup.prepare()
        # This start builds the example. Meanwhile visitors see a waiting page, and the
        # notifications worker (LATE_WORKERS) stays stopped.
        if example_setup.is_pending:
            stack.keep_visitors_waiting(partial(_show_early_url, console))
            stack.postpone_workers(*LATE_WORKERS)
        return settings

    # `kindhours upgrade`, which turns the watcher off, has a backup and a way back of its own.
    stack = _build_stack(
        prepare,
        example_setup,
        lan=lan,
        is_simulated=at is not None,
        backs_up=watch,
        before_migrating=partial(_confirm_migration, console, status),
    )
    try:
        with _show_progress(console, status, stack) as update_status:
            stack.start()
            with stack.explaining_lost_servers():
                example_setup.reconcile(stack)
                sign_ins = ensure_initial_accounts(stack) if office or not is_own else []
                link = None if sign_ins else new_setup_link(stack)
                example_setup.complete(stack, sign_ins, update_status)
                sign_ins = example_setup.list_accounts(stack, sign_ins)
                stack.admit_visitors()
        trial = _start_watching(stack, sign_ins, is_own=is_own, watch=watch)
        # Until now, a signal aborted the start with exit code 130. From now on it is a normal stop.
        _on_shutdown(lambda *_: stop_requested.set())
        is_upgraded = _report_data(console)
        _report_port_in_use(console, stack)
        _report_unused_settings(console, creates_example=example_setup.is_pending)
        print_addresses(console, stack.network, stack.run.ports["nginx"], with_code=lan)
        if sign_ins:
            print_banner(console, stack.public_url, sign_ins, example_setup.try_first())
        else:
            _show_own_office(console, stack.public_url, link)
        with _checking_upgrade(console) if is_upgraded else nullcontext():
            _wait_for_stop(stop_requested, stack, trial)
    except (StartFailed, AlreadyRunning, PortTaken, OSError) as error:
        raise click.ClickException(_describe_failure(error)) from None
    except (RequestFailed, WaitTimeout) as error:
        raise click.ClickException(f"{_NO_EXAMPLE}: {_describe_failure(error)}") from None
    except KeyboardInterrupt:
        for line in upgrade_notices.describe_interruption(STATE):
            console.print(line, soft_wrap=True)
        raise SystemExit(130) from None
    finally:
        _on_shutdown(signal.SIG_IGN)
        if stack.url:
            console.print("stopping all processes …")
        stack.stop()


def _reserve_folder(*, is_own: bool, setup: bool) -> None:
    """Record a new folder as an office's own, and refuse to set one up over other data."""
    if is_own and not holds_data(STATE):
        record_own_office(STATE)
    if setup and not is_own_office(STATE):
        raise click.ClickException(_HOLDS_DATA)


def _start_watching(
    stack: Stack, sign_ins: Sequence[SignIn], *, is_own: bool, watch: bool
) -> RealUse | None:
    """Start an office's watcher. For a trial, return what takes its place."""
    if not is_own:
        trial = RealUse(stack, [sign_in.name for sign_in in sign_ins])
        trial.begin()
        return trial
    if watch:
        service_checks.record_watch_start(stack.run.mongo_uri)
        stack.start_watcher()
    return None


def _wait_for_stop(stop_requested: threading.Event, stack: Stack, trial: RealUse | None) -> None:
    """Block until a shutdown signal. A trial has no watcher, so look after it meanwhile."""
    if trial:
        service_checks.record_until(stop_requested, stack.run.mongo_uri, trial.check)
    else:
        stop_requested.wait()


def _confirm_migration(console: Console, status: Status) -> None:
    """Show what is due before the migration. In a terminal, also ask whether to go on."""
    lines = upgrade_notices.describe_preparations(STATE)
    for line in lines:
        console.print(line, soft_wrap=True, markup=False)
    if lines and os.isatty(0) and sys.stdout.isatty():
        status.stop()  # the spinner would overwrite the question
        if not click.confirm("Migrate now?", default=None):
            raise click.ClickException("the data was not migrated")
        status.start()


def _report_data(console: Console) -> bool:
    """Print the result of an upgrade and what is set aside. Return whether there was an upgrade."""
    upgrade = upgrade_notices.take_result(STATE)
    for line in (*upgrade, *removal.describe_set_aside(STATE)):
        console.print(line, soft_wrap=True, markup=False)
    return bool(upgrade)


@contextmanager
def _checking_upgrade(console: Console) -> Iterator[None]:
    """Check for dead letters while the block runs. That process prints its own result."""
    console.print("checking the upgrade for dead letters …")
    command = [sys.executable, "-m", "deploy.upgrade_check"]
    environment = os.environ | {"KINDHOURS_DATA": str(STATE)}
    # In its own session, it gets no Ctrl-C from the terminal, but only the signal below.
    with subprocess.Popen(command, cwd=ROOT, env=environment, start_new_session=True) as check:
        try:
            yield
        finally:
            check.terminate()


def _describe_failure(error: Exception) -> str:
    """Add a full disk, and how to finish or undo an upgrade that the start left unfinished."""
    lines = [str(error), *disk.list_warnings(STATE)]
    if isinstance(error, StartFailed):
        lines += upgrade_notices.describe_interruption(STATE)
        lines += upgrade_notices.describe_way_back(STATE)
    return "\n".join(lines)


def _has_first_office(*, setup: bool) -> bool:
    is_set = bool(os.environ.get("FIRST_OFFICE"))
    if setup and is_set:
        raise click.ClickException("use either --setup (SETUP=yes) or FIRST_OFFICE, not both")
    return is_set


def _on_shutdown(handler: Callable[[int, FrameType | None], None] | signal.Handlers) -> None:
    """Install a handler for Ctrl-C and the other shutdown signals, but respect nohup."""
    for signal_number in _SHUTDOWN_SIGNALS:
        if signal_number != signal.SIGHUP or signal.getsignal(signal_number) != signal.SIG_IGN:
            signal.signal(signal_number, handler)


def _show_early_url(console: Console, url: str) -> None:
    """Avoid the words "is ready", for which scripts wait before they sign in."""
    console.print(f"Open [bold]{url}[/] to watch the example being made.", soft_wrap=True)
    console.print("Its accounts appear here when it is finished.")


def _show_own_office(console: Console, url: str, link: str | None) -> None:
    console.print(f"Kindhours is ready: {url}", soft_wrap=True)
    if link:
        console.print("Create your organisation and its administrator with this one-time link:")
        console.print(f"\n  [bold]{link}[/]\n", soft_wrap=True)
    else:
        console.print(f"This installation is set up. Sign in at {url}/sign-in", soft_wrap=True)
    console.print(f"API: {url}/api/docs   Press Ctrl-C to stop. Your data is kept.", soft_wrap=True)


def _build_stack(
    prepare: Callable[[], Mapping[str, str]],
    example: ExampleLifecycle,
    *,
    lan: bool,
    is_simulated: bool,
    backs_up: bool,
    before_migrating: Callable[[], None],
) -> Stack:
    """Check the settings and build the stack that they describe."""
    for name, is_refused, reason in (
        ("MONGO_DATABASE", True, "each service has a database of its own"),
        ("KINDHOURS_CLOCK_FILE", is_simulated, "--at brings a clock of its own"),
    ):
        if is_refused and os.environ.get(name):
            raise click.ClickException(f"{name}: Must not be set, because {reason}")
    try:
        check_settings()
        chosen = network.read(os.environ, lan=lan)
    except StartFailed as error:
        raise click.ClickException(str(error)) from None
    return Stack(
        STATE,
        mongo_uri=os.environ.get("MONGO_URI"),
        amqp_uri=os.environ.get("AMQP_URI"),
        environment={"KINDHOURS_CLOCK_FILE": str((STATE / CLOCK_FILE).resolve())}
        if is_simulated
        else {},
        preferred_port=DEFAULT_HTTP_PORT,
        network=chosen,
        prepare=prepare,
        before_services=lambda _: example.show_servers_started(),
        backs_up=backs_up,
        before_migrating=before_migrating,
    )


def _report_unused_settings(console: Console, *, creates_example: bool) -> None:
    for notice in unused_settings.notices(os.environ, STATE, creates_example=creates_example):
        console.print(notice, soft_wrap=True, markup=False)


def _report_port_in_use(console: Console, stack: Stack) -> None:
    if stack.run.ports["nginx"] not in (DEFAULT_HTTP_PORT, stack.network.port) and not is_free(
        DEFAULT_HTTP_PORT
    ):
        console.print(
            f"port {DEFAULT_HTTP_PORT} is in use by another program, so a different port was chosen"
        )


def _stop_starting(_: int, __: FrameType | None) -> None:
    raise KeyboardInterrupt


@contextmanager
def _show_progress(
    console: Console, status: Status, stack: Stack
) -> Iterator[Callable[[str], None]]:
    """Show start-up progress: a status line in a terminal, otherwise plain lines.

    Yields a callback for frequent updates, of which a log gets one every few seconds. After the
    block, restarts are printed as separate lines.
    """
    if not console.is_terminal:
        stack.on_status = console.print
        yield throttle(console.print, _LOG_SECONDS)
        return
    with status:
        stack.on_status = lambda line: status.update(line + " …")
        yield stack.on_status
    stack.on_status = console.print
