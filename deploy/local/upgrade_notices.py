"""The advice that ``kindhours run`` prints before and after it migrates the data."""

import os
import shlex
from contextlib import suppress
from pathlib import Path

from deploy.local import release_history, upgrade_backup
from deploy.local.release_history import EarlierRelease, parse_series
from deploy.local.service_environment import ROOT
from shared.version import VERSION

# A failed upgrade is still pending, which the earlier release would report as its own migration.
_SET_ASIDE = ("mongo", f"{upgrade_backup.FOLDER}/{upgrade_backup.PENDING}")
_FIRST_WITH_READERS = (0, 6)
_UNFINISHED = "The upgrade is unfinished. If it was interrupted, starting again finishes it."


def describe_preparations(data_folder: Path) -> list[str]:
    """Return the actions that are due before the pending migration, or nothing if there is none."""
    pending = upgrade_backup.read_pending(data_folder / upgrade_backup.FOLDER)
    if pending is None:
        return []
    earlier = release_history.recognise(pending["formats"])
    actions = release_history.list_actions(earlier.name, before_migration=True)
    if not actions:
        return []
    return [
        f"The data of {_name(earlier)} is about to be migrated to Kindhours {VERSION}.",
        *actions,
        "If one of these needs the earlier release, do not migrate yet, and return to it:",
        *(f"  {command}" for command in _list_reinstalling_commands(earlier)),
        "",
    ]


def take_result(data_folder: Path) -> list[str]:
    """Return the lines to print after a start that migrated the data. Only the first call does.

    They are also saved beside the backup, because the way back may be needed days later.
    """
    folder = data_folder / upgrade_backup.FOLDER
    pending = upgrade_backup.read_pending(folder)
    if pending is None:
        return []
    upgrade_backup.clear_pending(folder)
    earlier = release_history.recognise(pending["formats"])
    lines = [
        f"Your data was migrated to Kindhours {VERSION}. It was backed up first:",
        f"  {pending['backup']}",
        *release_history.list_actions(earlier.name, before_migration=False),
        *_describe_restoring(data_folder, Path(pending["backup"]), earlier),
        "Check the result with `kindhours verify`. The backup is deleted after 30 days.",
    ]
    saved = folder / Path(pending["backup"]).with_suffix(".txt").name
    with suppress(OSError):  # a full disk must not hide the advice
        saved.write_bytes(os.fsencode("\n".join(lines) + "\n"))
        lines.append(f"This text is saved in {saved}")
    return [*lines, ""]


def describe_interruption(data_folder: Path) -> list[str]:
    """Return what to do after a start that ended during an upgrade, or nothing if there is none."""
    if upgrade_backup.read_pending(data_folder / upgrade_backup.FOLDER) is None:
        return []
    return [_UNFINISHED]


def describe_way_back(data_folder: Path) -> list[str]:
    """Return how to undo the pending upgrade, or nothing if there is none."""
    pending = upgrade_backup.read_pending(data_folder / upgrade_backup.FOLDER)
    if pending is None:
        return []
    earlier = release_history.recognise(pending["formats"])
    return _describe_restoring(data_folder, Path(pending["backup"]), earlier)


def _describe_restoring(data_folder: Path, backup: Path, earlier: EarlierRelease) -> list[str]:
    """Return the way back. It reuses the data folder, so that later starts need no new setting."""
    commands = _list_reinstalling_commands(earlier)
    if parse_series(earlier.name) >= _FIRST_WITH_READERS:  # first, as it needs this release
        keep_readers = [*_build_command(data_folder), "event-readers", "go-back", str(backup)]
        commands.insert(0, shlex.join(keep_readers))
    if earlier.name == "0.1":
        commands.append("# 0.1 cannot restore a backup: put back your own copy of the data folder")
    elif os.environ.get("MONGO_URI"):
        commands.append(f"# restore {backup} into empty databases: see docs/operate/backup.md")
    else:
        commands.append(_build_restoring_command(data_folder, backup, earlier))
    losses = "loses what is entered from now on"
    if parse_series(earlier.name) >= (0, 4):  # the restore of earlier releases does neither
        losses += ", revokes all API keys and pauses the webhooks"
    return [
        f"Going back to {_name(earlier)} {losses}. Stop Kindhours, then:",
        *(f"  {command}" for command in commands),
    ]


def _name(earlier: EarlierRelease) -> str:
    if earlier.is_exact:
        return f"Kindhours {earlier.name}"
    return f"a development version after Kindhours {earlier.name}"


def _is_checkout() -> bool:
    return (ROOT / "pyproject.toml").exists()


def _list_reinstalling_commands(earlier: EarlierRelease) -> list[str]:
    if not (ROOT / ".git").exists():
        return [f"# install {_name(earlier)} again, in the way in which you installed this release"]
    commit = release_history.find_commit(earlier.name) if earlier.is_exact else None
    # Unlike a checkout of the commit, this stays on the branch, so `git pull` can upgrade again.
    command = f"git reset --keep {commit or 'COMMIT'} && make setup"
    if commit:
        return [command]
    return ["# `git reflog` lists the COMMIT that you ran before `git pull`", command]


def _build_restoring_command(data_folder: Path, backup: Path, earlier: EarlierRelease) -> str:
    """Return one shell command that sets the migrated data aside and restores the backup."""
    set_aside = str(backup.with_suffix(".migrated"))
    has_readers = parse_series(earlier.name) >= _FIRST_WITH_READERS
    names = _SET_ASIDE if has_readers else (*_SET_ASIDE, "rabbitmq")
    migrated = [str(data_folder / name) for name in names if (data_folder / name).exists()]
    restore = [*_build_command(data_folder), "restore"]
    if parse_series(earlier.name) >= (0, 5):  # earlier releases lack the option
        restore.append("--live")
    steps = (["mkdir", set_aside], ["mv", *migrated, set_aside], [*restore, str(backup)])
    return " && ".join(shlex.join(step) for step in steps)


def _build_command(data_folder: Path) -> list[str]:
    program = "./kindhours" if _is_checkout() else "kindhours"
    if os.environ.get("KINDHOURS_DATA"):  # the command may be typed in a shell that lacks it
        return ["env", f"KINDHOURS_DATA={data_folder}", program]
    return [program]
