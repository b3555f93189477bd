"""Take and compare snapshots of the working tree, including untracked files, as git trees.

New git objects go to var/test-record, so the repository and its index stay untouched.
"""

import os
import shutil
import subprocess
import tempfile
from functools import cache
from pathlib import Path
from typing import NamedTuple

from tests.selection.record import FOLDER
from tests.selection.uses import ROOT


class GitFailed(RuntimeError):
    """Git is missing, or this is no clone, or a commit is unknown."""


class Change(NamedTuple):
    """A changed file. A new one has no ``before``, and a deleted one no ``after``."""

    path: str
    before: bytes | None
    after: bytes | None


def take() -> str:
    """Return the ID of a tree that holds the present content of all files not ignored by git."""
    with tempfile.TemporaryDirectory() as folder:
        index = Path(folder) / "index"
        if (own_index := _git_path("index")).exists():
            shutil.copy2(own_index, index)  # spares hashing the unchanged files
        _run_on_snapshots("add", "--all", GIT_INDEX_FILE=str(index))
        return _run_on_snapshots("write-tree", GIT_INDEX_FILE=str(index)).decode().strip()


def exists(tree: str) -> bool:
    """Return whether a snapshot is still whole: git prunes the objects of rebased commits."""
    try:
        _run_on_snapshots("rev-list", "--objects", "--quiet", tree)
    except GitFailed:
        return False
    return True


def changes_since(tree: str) -> list[Change]:
    """Compare the working tree with a snapshot or commit. A renamed file is deleted and new."""
    listed = _run_on_snapshots("diff-tree", "-r", "-z", "--end-of-options", tree, take())
    fields = os.fsdecode(listed).split("\0")[:-1]
    return [
        Change(path, *map(_read_blob, entry.split()[2:4]))
        for entry, path in zip(fields[::2], fields[1::2], strict=True)
    ]


def list_python_files() -> list[str]:
    listed = _run("ls-files", "-z", "--cached", "--others", "--exclude-standard", "*.py")
    return [path for path in os.fsdecode(listed).split("\0") if (ROOT / path).is_file()]


def _read_blob(blob: str) -> bytes | None:
    return _run_on_snapshots("cat-file", "blob", blob) if blob.strip("0") else None


@cache
def _git_path(name: str) -> Path:
    return ROOT / os.fsdecode(_run("rev-parse", "--git-path", name)).strip()


def _run_on_snapshots(*arguments: str, **variables: str) -> bytes:
    objects = FOLDER / "objects"
    (objects / "info").mkdir(parents=True, exist_ok=True)
    (objects / "info" / "alternates").write_bytes(os.fsencode(_git_path("objects")))
    return _run(*arguments, GIT_OBJECT_DIRECTORY=str(objects), **variables)


def _run(*arguments: str, **variables: str) -> bytes:
    try:
        result = subprocess.run(
            ["git", *arguments],
            cwd=ROOT,
            env={**os.environ, **variables},
            capture_output=True,
            check=False,
        )
    except OSError as error:
        raise GitFailed(str(error)) from None
    if result.returncode:
        raise GitFailed(result.stderr.decode(errors="replace").strip().partition("\n")[0])
    return result.stdout
