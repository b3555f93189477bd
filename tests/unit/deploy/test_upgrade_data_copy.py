"""An upgrade's copy of the data folder survives a power cut at any step.

An upgrade saves a copy of the data folder (``upgrade-*``) before it migrates. It then restores the
copy, keeping the new logs, or discards it. ``BEFORE`` has the files before the migration and
``MIGRATED`` those it writes. The last test covers which server versions an upgrade installs.
"""

import itertools
import os

import pytest

from deploy.install import data_copy, new_release

BEFORE = {"mongo/data/a.wt": "old", "mongo/version": "8.0", "secrets.json": "keys"}
MIGRATED = {"mongo/data/a.wt": "new", "mongo/data/b.wt": "new", "added": "new", "logs/log": "why"}


class PowerCut(BaseException):
    pass


@pytest.fixture(autouse=True)
def _without_flushing(monkeypatch):
    monkeypatch.setattr(os, "sync", lambda: None)  # it would flush the whole machine


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)


def read(folder):
    files = (path for path in folder.rglob("*") if path.is_file())
    return {str(file.relative_to(folder)): file.read_text() for file in files}


def is_interrupted(action, folder, after):
    """Run ``action``, cutting the power after that many renames and deletions."""
    changes = itertools.count()

    def with_power_cut(change):
        def run(*arguments, **options):
            if next(changes) >= after:
                raise PowerCut
            return change(*arguments, **options)

        return run

    with pytest.MonkeyPatch.context() as patch:
        for name in ("rename", "unlink", "rmdir"):
            patch.setattr(os, name, with_power_cut(getattr(os, name)))
        try:
            action(folder)
        except PowerCut:
            return True
    return False


@pytest.mark.parametrize(
    ("action", "expected"),
    [(data_copy.restore, BEFORE | {"logs/log": "why"}), (data_copy.discard, BEFORE | MIGRATED)],
)
def test_an_interrupted_step_is_completed_by_repeating_it(tmp_path, action, expected):
    for after in itertools.count():
        folder = tmp_path / str(after)
        write(folder, BEFORE)
        data_copy.save(folder)
        write(folder, MIGRATED)
        was_interrupted = is_interrupted(action, folder, after)
        action(folder)
        assert read(folder) == expected
        assert not list(folder.glob("upgrade-*"))
        if not was_interrupted:
            break
    assert after > 5


def test_an_unfinished_copy_is_never_restored(tmp_path):
    write(tmp_path, BEFORE)
    assert is_interrupted(data_copy.save, tmp_path, after=1)
    next(tmp_path.glob("upgrade-*/secrets.json")).write_text("half")
    data_copy.restore(tmp_path)
    assert read(tmp_path) == BEFORE


def test_only_later_patch_versions_are_updates():
    installed = {"nginx": "1.31.9", "caddy": "2.11.4", "mongodb": "8.0.17"}
    offered = {"nginx": "1.31.10", "caddy": "2.11.4", "mongodb": "8.0.4"}
    assert new_release.updates(offered, installed) == ["nginx 1.31.9 → 1.31.10"]
