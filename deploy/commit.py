"""Find the commit that this copy of Kindhours was made from.

A bundle, an installed release and an image carry it in the file ``COMMIT``. In a clone it is read
from git's own files, because the image's build has no git, and git refuses another user's clone.
The image's build runs this module before any package is installed.
"""

import re
from pathlib import Path

FILE = "COMMIT"
_HASH = re.compile(r"[0-9a-f]{8,64}")
_SHOWN_DIGITS = 8  # as in the changelog's headings


def read_commit(source: Path) -> str | None:
    """Return the first digits of the commit in the folder ``source``, or None if it is unknown."""
    found = _read(source / FILE) or _read_head(source / ".git")
    return found[:_SHOWN_DIGITS] if _HASH.fullmatch(found) else None


def _read_head(git_folder: Path) -> str:
    if git_folder.is_file():  # a worktree names its folder, which names the clone's
        git_folder = git_folder.parent / _read(git_folder).removeprefix("gitdir: ")
    head = _read(git_folder / "HEAD")
    if not head.startswith("ref: "):
        return head
    branch = head.removeprefix("ref: ")
    common = git_folder / _read(git_folder / "commondir")
    if commit := _read(common / branch):
        return commit
    for line in _read(common / "packed-refs").splitlines():
        commit, _, name = line.partition(" ")
        if name == branch:
            return commit
    return ""


def _read(file: Path) -> str:
    try:
        return file.read_text(encoding="utf-8").strip()
    except (OSError, ValueError):
        return ""


if __name__ == "__main__":
    print(read_commit(Path.cwd()) or "")
