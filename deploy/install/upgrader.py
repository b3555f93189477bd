"""Upgrade the installation, or leave it as it was.

The new release migrates and verifies the data in private, while the service waits at the gate.
Switching the ``current`` link is the one step that commits. However the upgrade ends, the gate
opens, and the service puts back the copy of the data unless that step was taken.

The gate is a lock file that the service must acquire before it starts (see trial.py). The
``pending`` link names the new release until its upgrade is completed or undone. A finding is an
inconsistency that ``kindhours verify`` reports; ``tolerated`` is how many the data had before.
"""

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from deploy import layout
from deploy.bundle.release import RELEASE_BYTES, Release, read_release
from deploy.install import (
    data_copy,
    downloads,
    installer,
    new_release,
    preflight,
    service,
    settings_file,
    trial,
    wrapper,
)
from deploy.install.changes import Changes
from deploy.install.errors import InstallError
from deploy.install.installer import Report
from deploy.local import release_history
from deploy.local.processes import StartFailed

_SPARE_BYTES = 500_000_000
_FINDINGS_SHOWN = 10


def upgrade(source: Path, report: Report, *, accept_findings: bool = False) -> None:
    """Upgrade to the bundle or clone ``source``, with the newest patch versions of its servers."""
    if not layout.is_installed():
        raise InstallError(
            "Kindhours was not installed here with `kindhours install`: see docs/operate/upgrade.md"
        )
    with installer.exclusive():
        installed = _installed()
        mirrors = downloads.chosen_mirrors()
        if layout.PENDING.exists():
            _recover(report)
        preflight.require_programs()
        new_release.require_usable(source, installed)
        if choice := new_release.choose(source, installed, report):
            _report_actions(installed, report, before_migration=True)
            _require_room(0 if read_release(choice.folder) else RELEASE_BYTES)
            tolerated = _verify_before(report, accept_findings=accept_findings)
            try:
                _switch(new_release.place(choice, report), tolerated, report)
            finally:
                if not layout.PENDING.exists():  # otherwise the service needs it to recover
                    new_release.remove_unused()
            for line in new_release.updates(_installed().programs, installed.programs):
                report(f"updated {line}")
            report(f"Kindhours {_installed().version} is ready")
            _report_actions(installed, report, before_migration=False)
        else:
            new_release.remove_unused()
            versions = ", ".join(f"{name} {number}" for name, number in installed.programs.items())
            report(f"the servers are current: {versions}")
        if downloads.remember(mirrors):
            report(f"the mirror is saved in {layout.SETTINGS} for later upgrades")


def _installed() -> Release:
    release = read_release(layout.CURRENT)
    if release is None or not installer.is_finished():
        raise InstallError("the installation is unfinished: run `kindhours install` again")
    return release


def _report_actions(earlier: Release, report: Report, *, before_migration: bool) -> None:
    actions = release_history.list_actions(
        earlier.version,
        before_migration=before_migration,
        settings=settings_file.parse(settings_file.read_text()),
    )
    for line in actions:
        report(line)
    if actions and before_migration:
        report("If one of these is still to do, press Ctrl-C now, and upgrade afterwards.")


def _recover(report: Report) -> None:
    report("cleaning up after an interrupted upgrade")
    with trial.closed_gate() as gate:
        _settle(gate)
    with suppress(StartFailed):  # the new release may be the remedy
        installer.start(report)


def _require_room(release_bytes: int) -> None:
    if link := data_copy.first_link(layout.DATA):
        raise InstallError(
            f"{link} is a link or a disk of its own, so a failed upgrade could not be undone: "
            f"mount the disk at {layout.DATA} instead"
        )
    # One copy to return to, and as much again for the backup and the migration.
    preflight.require_disk_space(2 * data_copy.size(layout.DATA) + _SPARE_BYTES, release_bytes)


def _verify_before(report: Report, *, accept_findings: bool) -> int:
    """Return the number of findings that the data has already."""
    if not service.is_serving():
        report("Kindhours is not serving, so its data cannot be verified before the upgrade")
        return 0
    report("verifying the data")
    findings = trial.verify(layout.CURRENT)
    _report_findings(findings, report)
    if findings and not accept_findings:
        raise InstallError(
            "the data already fails `kindhours verify`, so nothing was changed: correct it, or "
            "add --accept-findings"
        )
    return trial.count(findings)


def _switch(release: Path, tolerated: int, report: Report) -> None:
    """Move the service to ``release``. Raises InstallError once the earlier one serves again."""
    if service.is_serving():
        report("backing up")
        report(trial.back_up(layout.CURRENT))
    else:
        report("Kindhours is not serving, so its data folder is copied but no backup is written")
    with Changes() as changes:  # an earlier release's command may not know the gate
        changes.write(layout.COMMAND, wrapper.SCRIPT.encode(), 0o755)
        changes.pop_all()
    failure = None
    with trial.closed_gate() as gate:
        try:
            layout.point(layout.PENDING, release)
            _try_out(release, gate, tolerated, report)
            layout.point(layout.PREVIOUS, layout.CURRENT.resolve())
            layout.point(layout.CURRENT, release)
        except (InstallError, StartFailed, OSError) as error:
            failure = error
            report("returning to the earlier release and data")
        finally:
            _settle(gate)
    outcome = f"Kindhours {_installed().version} is installed and its data is verified"
    if failure:
        outcome = (
            f"the upgrade failed, and Kindhours {_installed().version} is back with its data. "
            f"The new release's problem: {failure}"
        )
    try:
        installer.start(report)
    except (InstallError, StartFailed) as error:
        raise InstallError(f"{outcome}. However, {error}") from None
    if failure:
        raise InstallError(outcome)


def _try_out(release: Path, gate: int, tolerated: int, report: Report) -> None:
    report("stopping Kindhours and copying its data")
    service.restart()  # it now waits at the gate
    trial.copy_data("save", gate)
    report("migrating the data and starting the new release, closed to visitors")
    with trial.running(release, gate):
        report("verifying the migrated data")
        findings = trial.verify(release, tolerated)
    if trial.count(findings) > tolerated:
        _report_findings(findings, report)
        raise InstallError("the migrated data fails `kindhours verify`")


def _settle(gate: int) -> None:
    """Complete the pending upgrade if its release is current, and otherwise undo it."""
    if layout.PENDING.exists():
        trial.copy_data("settle", gate)
        if layout.PENDING.resolve() == layout.CURRENT.resolve():
            with Changes() as changes:
                installer.write_unit(changes)
                changes.pop_all()
        layout.PENDING.unlink()


def _report_findings(findings: Sequence[str], report: Report) -> None:
    for finding in findings[:_FINDINGS_SHOWN]:
        report(f"✗ {finding}")
    if len(findings) > _FINDINGS_SHOWN:
        report(f"and {len(findings) - _FINDINGS_SHOWN} more")
