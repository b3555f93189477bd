"""The backup that ``kindhours run`` writes before it migrates, and what it says afterwards.

``upgrades/pending.json`` names the backup until a start has succeeded. A start that resumes an
interrupted migration therefore keeps the first backup, which is the only one that leads back.
"""

import json
import re
import shlex
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TypedDict

from deploy.local.service_environment import ROOT
from shared.version import VERSION

FOLDER = "upgrades"
_PENDING = "pending.json"
_ACTIVITIES = "kindhours_activities"
ACTIVITIES_FORMATS = {"0.1": 1, "0.2": 2, "0.3": 4, "0.4": 7, "0.5": 10, "0.6": 15}
"""The format in which each release stored activities, which tells the releases apart."""
# Matches "## 0.5.0 (2026-12-30, 3dae2b96)" and "## 0.3 (…)", with the list that opens the entry.
_UPGRADE_ACTIONS = re.compile(r"^## (\d+\.\d+)[^\n]*\n\s*### Upgrade actions\n(.*?)^#", re.M | re.S)
_LINK = re.compile(r"\[([^\]]+)\]\(([^)]+)\)")


class PendingUpgrade(TypedDict):
    backup: str
    formats: dict[str, int]  # by database, as in the backup


def read_pending(folder: Path) -> PendingUpgrade | None:
    """Return the upgrade that is under way in this folder of backups, if any."""
    try:
        pending: PendingUpgrade = json.loads((folder / _PENDING).read_text())
    except OSError:
        return None
    return pending


def write_pending(folder: Path, backup: Path, formats: Mapping[str, int]) -> None:
    pending = PendingUpgrade(backup=str(backup), formats=dict(formats))
    partial = folder / f"{_PENDING}.part"
    partial.write_text(json.dumps(pending))
    partial.replace(folder / _PENDING)


def take_notice(data_folder: Path) -> list[str]:
    """Return the lines to print after a start that migrated the data. Only the first call does."""
    folder = data_folder / FOLDER
    pending = read_pending(folder)
    if pending is None:
        return []
    lines = [
        f"Your data was migrated to Kindhours {VERSION}. It was backed up first:",
        f"  {pending['backup']}",
        *_list_actions(pending["formats"].get(_ACTIVITIES, 0)),
        *describe_way_back(data_folder, pending),
        "Check the result with `kindhours verify`. Delete the backup once you no longer need it.",
        "",
    ]
    (folder / _PENDING).unlink()
    return lines


def describe_way_back(data_folder: Path, pending: PendingUpgrade) -> list[str]:
    new_folder = shlex.quote(f"{data_folder}-restored")
    secrets = shlex.quote(str(data_folder / "secrets.json"))
    backup = shlex.quote(pending["backup"])
    lines = [
        (
            "To go back, which loses what is entered from now on, stop Kindhours, check out or "
            "install the earlier release, and restore the backup into a new folder:"
        ),
        f"  export KINDHOURS_DATA={new_folder}",
        f"  ./kindhours restore --live --secrets {secrets} {backup} && ./kindhours run",
    ]
    if pending["formats"].get(_ACTIVITIES, 0) < ACTIVITIES_FORMATS["0.5"]:
        lines.append(
            "Releases before 0.5 need other options: "
            "see docs/operate/upgrade.md#go-back-in-a-clone."
        )
    return lines


def _list_actions(stored_format: int) -> Iterator[str]:
    """Yield the changelog's upgrade actions of the releases after the data's, the oldest first."""
    changelog = ROOT / "CHANGELOG.md"
    if not changelog.exists():  # a package has none
        yield "Now follow the upgrade actions in the changelog of this release."
        return
    entries = _UPGRADE_ACTIONS.findall(changelog.read_text(encoding="utf-8"))
    for release, actions in reversed(entries):
        is_known = release in ACTIVITIES_FORMATS
        if not is_known or ACTIVITIES_FORMATS[release] > stored_format:
            yield f"Upgrade actions for {release}:"
            yield from _LINK.sub(r"\1 (\2)", actions).strip().splitlines()
