"""Install Kindhours on this server, or remove it. A failed installation is undone.

``Changes`` is an ExitStack of undo actions. Each ``callback`` runs, in reverse order, only if the
block fails before ``pop_all``. ``way_out`` handles the settings for outgoing connections: the proxy
and the trusted certificate authorities.
"""

import fcntl
import os
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

from deploy import layout
from deploy.admin.settings_check import find_problems
from deploy.bundle.release import place_release, version_of
from deploy.install import (
    certificates,
    domain,
    downloads,
    preflight,
    service,
    settings_file,
    trial,
    way_out,
    wrapper,
)
from deploy.install import plan as planning
from deploy.install.changes import Changes
from deploy.install.errors import InstallError
from deploy.install.plan import InstallPlan, Options
from deploy.local import host, network, ports
from services.volunteers.workspace.site.domain import AlreadySetUp

Report = Callable[[str], None]
_UNFINISHED = layout.HOME / "unfinished"
"""Exists during a first installation, so that the next attempt can tell that it was killed."""
_LOCK = Path("/run/kindhours-install.lock")


def install(source: Path, options: Options, report: Report) -> InstallPlan:
    """Install the bundle or clone ``source``, or apply ``options`` again."""
    with exclusive():
        preflight.require_programs()
        preflight.require_no_other_installation()
        version_of(source)
        text = settings_file.read_text()
        previous = settings_file.parse(text)
        kept, authorities = way_out.from_shell(os.environ, previous)
        with downloads.environment(previous):
            host.require_supported()
        plan = planning.make(options, previous, datetime.now(UTC))
        text = settings_file.changed(text, {**plan.settings, **kept, **downloads.chosen_mirrors()})
        downloads.require_servers(source, settings_file.parse(text))
        not_yet_written = {"SSL_CERT_FILE": ""} if authorities else {}
        if problems := find_problems(settings_file.parse(text) | not_yet_written):
            place = f"{layout.SETTINGS} or this shell" if kept else layout.SETTINGS
            raise InstallError(f"{place}: {'; '.join(problems)}")
        if kept:
            report(f"keeping this shell's {', '.join(kept)} in {layout.SETTINGS}")
        files = {**plan.files, **authorities, layout.SETTINGS: text.encode()}
        if is_finished():
            preflight.require_same_installation(source, previous.get("PUBLIC_URL", ""), plan.url)
            _configure_again(files, report)
        else:
            check_domain = not (options.skip_domain_check or plan.is_behind_proxy)
            _install(source, plan, files, report, check_domain=check_domain)
        return plan


def uninstall() -> None:
    """Stop and remove the program. The data, backups, settings and their user are kept."""
    with exclusive():
        if not (layout.RELEASES.exists() or layout.UNIT.exists() or _UNFINISHED.exists()):
            raise InstallError("Kindhours was not installed here with `kindhours install`")
        _remove_program()


def setup_link() -> str | None:
    """Return a new link to the set-up page, or None once there is an administrator."""
    command = [str(layout.COMMAND), "setup-link"]
    clean = {"PATH": os.environ["PATH"]}  # the shell may name the servers of a trial
    result = subprocess.run(
        command, capture_output=True, text=True, env=clean, cwd="/", check=False
    )
    if result.returncode and AlreadySetUp.en not in result.stderr:
        reason = result.stderr.strip().rpartition("\n")[2]
        raise InstallError(f"Kindhours is installed, but `kindhours setup-link` failed: {reason}")
    return result.stdout.strip() or None


def is_finished() -> bool:
    return layout.is_installed() and not _UNFINISHED.exists()


def _install(
    source: Path,
    plan: InstallPlan,
    files: Mapping[Path, bytes],
    report: Report,
    *,
    check_domain: bool,
) -> None:
    if source.is_relative_to(layout.RELEASES):
        raise InstallError("the installation is unfinished: install again from the bundle or clone")
    if _UNFINISHED.exists():
        report("removing an unfinished installation")
        _remove_program()
    other_way = (
        "choose another with --port" if plan.is_behind_proxy else "install on another server"
    )
    for port in plan.ports:
        ports.require_free(port, "", f"stop it, or {other_way}")
    preflight.require_disk_space()
    if check_domain and not domain.confirm(plan.host, plan.ports[0]):
        report(f"could not confirm that {plan.host} points here, which is usual behind NAT")
    with Changes() as changes:
        changes.write(_UNFINISHED, b"", 0o644)
        changes.add_user()
        changes.add_private_folder(layout.DATA)
        changes.add_private_folder(layout.BACKUPS)
        changes.add_folder(layout.RELEASES)
        _write_configuration(changes, files)
        changes.callback(_remove_program)
        release = layout.RELEASES / f"{version_of(source)}-{preflight.source_digest(source)[:8]}"
        shutil.rmtree(release, ignore_errors=True)
        with downloads.environment(settings_file.parse(settings_file.read_text())):
            place_release(source, release, report)
        layout.point(layout.CURRENT, release)
        changes.write(layout.COMMAND, wrapper.SCRIPT.encode(), 0o755)
        write_unit(changes)
        changes.callback(_remove_program)  # again: systemd needs the unit's file to disable it
        start(report)
        os.sync()
        changes.pop_all()
    _UNFINISHED.unlink()


def _configure_again(files: Mapping[Path, bytes], report: Report) -> None:
    """Restart only if something differs, and return to the earlier files if that fails."""
    differing = {
        file: content
        for file, content in files.items()
        if not file.exists() or file.read_bytes() != content
    }
    with Changes() as changes:
        if differing:
            # Undone from the bottom up: stop, put the earlier files back, start.
            changes.callback(service.start)
            _write_configuration(changes, differing)
            changes.callback(service.stop)
            service.stop()
        write_unit(changes)
        start(report)
        changes.pop_all()


def _write_configuration(changes: Changes, files: Mapping[Path, bytes]) -> None:
    for file, content in files.items():
        changes.write(file, content, 0o640, layout.USER)
    # `kindhours deploy systemd` or a strict umask may have closed the folder to the service.
    layout.CONFIGURATION.chmod(layout.CONFIGURATION.stat().st_mode | 0o011)


def write_unit(changes: Changes) -> None:
    """Install and enable the current release's unit."""
    if service.has_systemd():
        unit = layout.CURRENT / "deploy/install" / layout.UNIT.name
        changes.write(layout.UNIT, unit.read_bytes(), 0o644)
        service.systemctl("daemon-reload")
        service.systemctl("enable", layout.UNIT.name)


def start(report: Report) -> None:
    """Start the service and wait until it serves the public."""
    report("starting Kindhours")
    started = time.time()
    service.start()
    service.wait_until_serving()
    if https := network.read(settings_file.parse(settings_file.read_text())).https:
        report("waiting for HTTPS")
        certificates.wait_until_served(https, layout.DATA / "logs/caddy.log", started)


def _remove_program() -> None:
    service.stop()
    if layout.PENDING.exists():  # first complete or undo an interrupted upgrade of the data
        with trial.closed_gate() as gate:
            trial.copy_data("settle", gate)
    if layout.UNIT.exists() and service.has_systemd():
        service.systemctl("disable", layout.UNIT.name)
    layout.UNIT.unlink(missing_ok=True)
    if service.has_systemd():
        service.systemctl("daemon-reload")
    if preflight.is_own_command():
        layout.COMMAND.unlink()
    for file in (layout.PENDING, layout.CURRENT, layout.PREVIOUS, layout.NEW_LINK, layout.GATE):
        file.unlink(missing_ok=True)
    if layout.RELEASES.exists():
        shutil.rmtree(layout.RELEASES)
    _UNFINISHED.unlink(missing_ok=True)
    with suppress(OSError):  # it is missing, or holds something of the office's own
        layout.HOME.rmdir()


@contextmanager
def exclusive() -> Iterator[None]:
    """Require root, and keep other installations and upgrades out."""
    if os.geteuid() != 0:
        raise InstallError("this command needs root: repeat it with sudo in front")
    os.environ["PATH"] = f"{os.environ.get('PATH', os.defpath)}:/usr/sbin:/sbin"
    with _LOCK.open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise InstallError("another installation or upgrade is in progress") from None
        yield
