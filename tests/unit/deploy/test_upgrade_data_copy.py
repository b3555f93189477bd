"""An upgrade's copy of the data folder survives a power cut at any step.

An upgrade saves a copy of the data folder (``upgrade-*``) before it migrates. It then restores the
copy, keeping the new logs, or discards it. ``BEFORE`` has the files before the migration and
``MIGRATED`` those it writes. The last test covers which server versions an upgrade installs.
"""

import itertools
import os
import shutil

import pytest

from deploy.folder_preparation import prepare_for_start
from deploy.install import data_copy, new_release

BEFORE = {"mongo/data/a.wt": "old", "mongo/version": "8.0", "secrets.json": "keys"}
MIGRATED = {"mongo/data/a.wt": "new", "mongo/data/b.wt": "new", "added": "new", "logs/log": "why"}
NOT_DATA = ("logs/", "set-aside/")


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


def upgrade_and_fail(folder):
    data_copy.save(folder)
    write(folder, MIGRATED)
    data_copy.restore(folder)


def upgrade_and_succeed(folder):
    data_copy.save(folder)
    write(folder, MIGRATED)
    data_copy.discard(folder)


def interrupted_folders(root, upgrade):
    """Yield a data folder for each step at which the upgrade can be cut off."""
    for after in itertools.count():
        folder = root / str(after)
        write(folder, BEFORE)
        if not is_interrupted(upgrade, folder, after):
            assert after > 5
            return
        yield folder


def read_data(folder):
    return {name: text for name, text in read(folder).items() if not name.startswith(NOT_DATA)}


@pytest.mark.parametrize("upgrade", [upgrade_and_fail, upgrade_and_succeed])
def test_a_start_after_an_interrupted_upgrade_finds_whole_data(tmp_path, upgrade):
    migrated = {name: text for name, text in (BEFORE | MIGRATED).items() if name != "logs/log"}
    for folder in interrupted_folders(tmp_path, upgrade):
        prepare_for_start(folder)
        assert read_data(folder) in (BEFORE, migrated)


@pytest.mark.parametrize("upgrade", [upgrade_and_fail, upgrade_and_succeed])
@pytest.mark.parametrize("command", [prepare_for_start, data_copy.restore, upgrade_and_fail])
def test_what_was_entered_after_an_interrupted_upgrade_stays(tmp_path, upgrade, command):
    for folder in interrupted_folders(tmp_path, upgrade):
        prepare_for_start(folder)
        write(folder, {"mongo/data/a.wt": "entered later"})
        command(folder)
        assert read(folder)["mongo/data/a.wt"] == "entered later"


def test_the_copy_never_replaces_databases_that_were_put_there_later(tmp_path):
    write(tmp_path, BEFORE)
    data_copy.save(tmp_path)
    shutil.rmtree(tmp_path / "mongo")
    write(tmp_path, {"mongo/data/a.wt": "restored"})
    data_copy.restore(tmp_path)
    assert read(tmp_path)["mongo/data/a.wt"] == "restored"
    [kept] = tmp_path.glob("set-aside/*/upgrade-saved")
    assert read(kept) == BEFORE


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
