"""Recognise the release that stored some data, and read what the changelog asks of an upgrade.

A release is named by its series, such as "0.6". The changelog's entry for it has this shape, with
its sections in any order:

    ## 0.6.0 (2027-01-02, 40979294)
    ### Upgrade actions
    - Before you upgrade, check the days off.
    - Name the successors on Today.
    - Import the broker's users again. <!-- only with: AMQP_URI -->

An action that says "before you" is due before the migration, and any other one after it.
"only with" names a setting that must be set, or ".env" for that file. "other deployments" is for
Compose, the separate systemd units and Kubernetes, whose upgrades print no actions.
"""

import os
import re
from collections.abc import Mapping
from typing import NamedTuple

from deploy.local.service_environment import ROOT

CHANGELOG = ROOT / "CHANGELOG.md"


class Formats(NamedTuple):
    """The format of each service's database. The first release stored no numbers."""

    volunteers: int = 1
    activities: int = 1
    hours: int = 1
    registers: int = 1
    notifications: int = 1


EARLIER_FORMATS = {
    "0.1": Formats(),
    "0.2": Formats(volunteers=1, activities=2, hours=1, registers=1, notifications=1),
    "0.3": Formats(volunteers=2, activities=4, hours=3, registers=2, notifications=1),
    "0.4": Formats(volunteers=7, activities=7, hours=5, registers=6, notifications=1),
    "0.5": Formats(volunteers=9, activities=10, hours=7, registers=9, notifications=1),
    "0.6": Formats(volunteers=13, activities=15, hours=11, registers=12, notifications=2),
    "0.7": Formats(volunteers=14, activities=15, hours=12, registers=13, notifications=2),
    "0.8": Formats(volunteers=14, activities=20, hours=12, registers=16, notifications=2),
    "0.9": Formats(volunteers=16, activities=27, hours=15, registers=26, notifications=3),
}

_ENTRY = re.compile(r"^## (?P<heading>\d+\.\d+.*)\n(?P<text>(?:(?!## ).*\n)*)", re.MULTILINE)
_COMMIT = re.compile(r"\b([0-9a-f]{7,40})\)")
_ACTIONS_SECTION = re.compile(r"^### Upgrade actions\n((?:(?!#).*\n)*)", re.MULTILINE)
_LIST_ITEM = re.compile(r"^- (.+(?:\n +.+)*)", re.MULTILINE)  # with its indented further lines
_CONDITION = re.compile(r"\s*<!-- only with: (.+?) -->")
_LINK = re.compile(r"\[([^\]]+)\]\(([^)]+)\)")


class EarlierRelease(NamedTuple):
    """The last release that the data has reached. A later commit stored it, unless ``is_exact``."""

    name: str
    is_exact: bool


def recognise(stored_formats: Mapping[str, int]) -> EarlierRelease:
    """Return the release that stored these formats, which are by database, as in a backup."""
    stored = Formats(*(stored_formats.get(f"kindhours_{name}", 1) for name in Formats._fields))
    reached = [
        name
        for name, released in EARLIER_FORMATS.items()
        if all(found >= needed for found, needed in zip(stored, released, strict=True))
    ]
    latest = reached[-1]
    return EarlierRelease(latest, is_exact=stored == EARLIER_FORMATS[latest])


def parse_series(version: str) -> tuple[int, int]:
    """Return the first two numbers of a version, by which releases are compared.

    >>> parse_series("0.10.2 (unreleased)")
    (0, 10)
    """
    major, minor, *_ = re.findall(r"\d+", version)
    return int(major), int(minor)


def find_commit(release: str) -> str | None:
    """Return the commit of the latest release in the series, such as that of 0.9.1 for "0.9"."""
    for entry in _read_entries():
        commit = _COMMIT.search(entry["heading"])
        if commit and parse_series(entry["heading"]) == parse_series(release):
            return commit[1]
    return None


def list_actions(
    since: str, *, before_migration: bool, settings: Mapping[str, str] = os.environ
) -> list[str]:
    """Return the lines that list the actions of each release after ``since``, the oldest first.

    Actions that do not apply to an installation with these ``settings`` are left out. A version in
    development, such as "0.10.0.dev0", comes before its release, whose actions are still due.
    """
    lines = []
    installed = parse_series(since)
    is_in_development = ".dev" in since
    moment = "before" if before_migration else "after"
    for entry in reversed(_read_entries()):
        major, minor = series = parse_series(entry["heading"])
        is_later = series > installed or (is_in_development and series == installed)
        due = [
            f"- {_CONDITION.sub('', action)}"
            for action in _parse_actions(entry["text"])
            if ("before you" in action.lower()) == before_migration
            and _is_applicable(action, settings)
        ]
        if due and is_later:
            lines += [f"Upgrade actions for {major}.{minor}, {moment} the migration:", *due]
    return lines


def _is_applicable(action: str, settings: Mapping[str, str]) -> bool:
    if not (condition := _CONDITION.search(action)):
        return True
    if condition[1] == ".env":
        return CHANGELOG.with_name(".env").exists()
    return bool(settings.get(condition[1]))  # no setting is named "other deployments"


def _read_entries() -> list[re.Match[str]]:
    return list(_ENTRY.finditer(CHANGELOG.read_text(encoding="utf-8") + "\n"))


def _parse_actions(entry: str) -> list[str]:
    """Return each action as one line, with its links as "text (path)"."""
    section = _ACTIONS_SECTION.search(entry)
    items = _LIST_ITEM.findall(section[1]) if section else []
    return [_LINK.sub(r"\1 (\2)", " ".join(item.split())) for item in items]
