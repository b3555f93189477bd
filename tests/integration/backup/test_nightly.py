"""The nightly backup: when it runs, what it keeps, and what its health check says.

``nights`` runs real backups on a fake clock that starts at noon on 2031-03-01 in Shanghai; a backup
is due each night at 02:00. ``nights.run(after=...)`` lets that time pass, runs the job and returns
the backup's path. Changing ``nights.now`` directly imitates a wrongly set clock.
``nights.expect(status, text)`` asserts the health check's result. The copy folder stands for a
second disk.
"""

import errno
import fcntl
import os
import shutil
import sys
from datetime import timedelta
from pathlib import Path
from typing import BinaryIO

import pytest

from deploy.backup import folders, nightly, status
from deploy.backup.failures import BackupFailed
from deploy.backup.schedule import Schedule
from deploy.health import watcher
from deploy.health.probes import Installation
from deploy.local import upgrade_backup
from shared.storage import restore_hold
from tests.integration.backup.conftest import Nights, names_in

DAY, HOUR, MINUTE = timedelta(days=1), timedelta(hours=1), timedelta(minutes=1)


def test_a_backup_is_due_at_once_and_then_each_night_in_the_office_time_zone(
    nights: Nights,
) -> None:
    assert nights.check() is None
    nights.run()
    nights.run(after=13 * HOUR + 59 * MINUTE)
    assert names_in(nights.folder) == ["2031-03-01-1200.kindhours"]
    nights.run(after=MINUTE)
    nights.run(after=3 * DAY + 7 * HOUR)  # the machine was off
    assert names_in(nights.folder)[1:] == ["2031-03-02-0200.kindhours", "2031-03-05-0900.kindhours"]
    nights.expect("warning", "Written and checked at 2031-03-05 09:00")


def test_no_backup_counts_before_the_set_up(
    nights: Nights, monkeypatch: pytest.MonkeyPatch
) -> None:
    schedule = Schedule([sys.executable, "-S", "-c", ""])
    monkeypatch.setattr(watcher, "_BACKUPS", schedule)
    site = Installation(lambda service: nights.client[f"kindhours_{service}"], nights.now)
    people = nights.client["kindhours_volunteers"]["people"]
    people.delete_many({})
    nights.run()  # by hand, or by an earlier release
    watcher.back_up(site)
    assert (schedule.child, nights.check()) == (None, None)
    people.insert_one({"_id": "the first administrator"})
    watcher.back_up(site)
    assert schedule.child
    assert schedule.child.wait() == 0


def test_a_deleted_backup_or_a_changed_key_makes_another_due(nights: Nights) -> None:
    nights.run().unlink()
    assert nights.run(after=MINUTE).exists()
    nights.secrets["CASE_KEYS"] = nights.secrets["BACKUP_KEYS"]
    nights.run(after=MINUTE)
    assert len(names_in(nights.folder)) == 2


def test_the_check_fails_after_36_hours_without_a_run(nights: Nights) -> None:
    nights.run()
    nights.wait(36 * HOUR)
    nights.expect("warning", "36 h ago")
    nights.wait(MINUTE)
    nights.expect("failing", "No backup has succeeded for over 36 hours")


def test_pruning_removes_only_its_own_files_after_30_days(nights: Nights) -> None:
    copies = nights.add_copy_folder()
    first, second = nights.run(), nights.run(after=DAY)
    by_hand = shutil.copy(first, nights.folder / "2020-01-01-0200.kindhours")
    for _ in range(3):
        nights.run(after=DAY)
    nights.run(after=26 * DAY)
    assert (first.exists(), second.exists(), by_hand.exists()) == (False, True, True)
    assert names_in(copies) == names_in(nights.folder)[1:]


def test_the_three_newest_good_backups_are_kept_at_any_age(nights: Nights) -> None:
    files = [nights.run(after=DAY) for _ in range(4)]
    files[3].write_bytes(b"truncated")
    latest = nights.run(after=100 * DAY)
    assert names_in(nights.folder) == [file.name for file in (*files[1:], latest)]


def test_a_fast_clock_deletes_nothing_and_suppresses_no_later_backup(nights: Nights) -> None:
    copies = nights.add_copy_folder()
    for _ in range(5):
        nights.run(after=DAY)
    nights.now += 400 * DAY
    future = nights.run()
    assert len(names_in(nights.folder)) == len(names_in(copies)) == 6
    nights.now -= 400 * DAY
    nights.expect("failing", "in the future")
    for _ in range(3):
        nights.run(after=DAY)
    assert len(names_in(nights.folder)) == len(names_in(copies)) == 9
    nights.run(after=28 * DAY)
    assert future.name not in names_in(nights.folder) + names_in(copies)


def test_a_file_that_reads_back_damaged_is_not_kept(
    nights: Nights, monkeypatch: pytest.MonkeyPatch
) -> None:
    def damage(file: BinaryIO) -> None:
        file.seek(200)
        file.write(bytes(16))
        folders.rewind_to_disk(file)

    monkeypatch.setattr(nightly, "rewind_to_disk", damage)
    with pytest.raises(BackupFailed):
        nights.run()
    assert [path.name for path in nights.folder.iterdir() if path.stat().st_size > 100] == []
    nights.expect("failing", "differed when it was read back")


def test_a_full_disk_leaves_no_file_and_the_next_run_recovers(
    nights: Nights, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_: BinaryIO) -> None:
        raise OSError(errno.ENOSPC, "full")

    nearly_full = shutil.disk_usage("/")._replace(total=10**11, free=10**9)
    for target, name, fault in (
        (nightly, "rewind_to_disk", fail),
        (shutil, "disk_usage", lambda _: nearly_full),
    ):
        with monkeypatch.context() as patch, pytest.raises(BackupFailed):  # noqa: PT012
            patch.setattr(target, name, fault)
            nights.run()
        assert not [*names_in(nights.folder), *nights.folder.glob("*.part")]
        nights.expect("failing", "is too full")
    (nights.folder / folders.PARTIAL).write_bytes(b"left by a killed run")
    nights.run()
    assert not list(nights.folder.glob("*.part"))
    nights.expect("warning", "Written and checked")


def test_two_runs_never_overlap(nights: Nights) -> None:
    with (nights.folder / ".nightly.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with pytest.raises(nightly.AlreadyRunning):
            nights.run()
    assert names_in(nights.folder) == []


def test_an_unmounted_copy_folder_is_reported_and_caught_up_later(nights: Nights) -> None:
    copies = nights.add_copy_folder()
    nights.run()
    disk = copies.rename(copies.with_name("disk"))
    for is_mount_point_left in (False, True):
        if is_mount_point_left:
            copies.mkdir()
        with pytest.raises(BackupFailed):
            nights.run(after=DAY)
        assert not copies.exists() or not list(copies.iterdir())
        nights.expect("failing", "is missing or its disk is not mounted")
    disk.replace(copies)
    latest = nights.run(after=HOUR)
    assert len(names_in(nights.folder)) == 3
    assert (copies / latest.name).read_bytes() == latest.read_bytes()
    nights.expect("warning", "on the server's own disk")


def test_a_copy_never_replaces_another_installations_file(nights: Nights) -> None:
    other = nights.add_copy_folder() / "2031-03-01-1200.kindhours"
    other.write_bytes(b"theirs")
    with pytest.raises(BackupFailed, match="its own folder"):
        nights.run()
    assert other.read_bytes() == b"theirs"


def test_the_schedule_retries_a_killed_run_after_growing_pauses(
    nights: Nights, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setenv("BACKUP_FOLDER", str(tmp_path))
    schedule, started = Schedule([sys.executable, "-c", "import time; time.sleep(600)"]), []
    for minute in range(20):
        schedule.advance(nights.database, nights.now + minute * MINUTE)
        if child := schedule.child:
            started.append(minute)
            schedule.advance(nights.database, nights.now + DAY)
            assert schedule.child is child
            child.kill()
            child.wait()
    assert started == [0, 2, 6, 14]
    nights.expect("failing", "stopped before it finished")


@pytest.mark.parametrize(
    ("value", "result", "text"),
    [("no", "warning", "switched off"), ("maybe", "failing", "BACKUP_NIGHTLY: Must be yes or no")],
)
def test_the_schedule_starts_nothing_when_switched_off_or_misconfigured(
    nights: Nights, monkeypatch: pytest.MonkeyPatch, value: str, result: str, text: str
) -> None:
    monkeypatch.setenv("BACKUP_NIGHTLY", value)
    schedule = Schedule([sys.executable, "-c", ""])
    schedule.advance(nights.database, nights.now)
    assert schedule.child is None
    nights.expect(result, text)


def test_a_restored_copy_neither_copies_nor_prunes_until_it_is_live(nights: Nights) -> None:
    copies, database = nights.add_copy_folder(), nights.client["kindhours_notifications"]
    earlier = [nights.run(DAY).name for _ in range(3)]
    restore_hold.start(database, "r1", nights.now)
    latest = nights.run(40 * DAY).name
    assert (names_in(copies), names_in(nights.folder)) == (earlier, [*earlier, latest])
    restore_hold.release(database, "r1", "operator", nights.now)
    nights.run()
    assert names_in(copies) == names_in(nights.folder) == [*earlier[1:], latest]


def test_a_backup_without_a_copy_is_a_warning(nights: Nights) -> None:
    nights.run()
    nights.expect("warning", "only on this server")
    status.record_attempt(nights.database, nights.now)
    nights.wait(2 * HOUR)  # a run that hangs does not hide it
    nights.expect("warning", "only on this server")


def test_backups_of_upgrades_go_after_thirty_days_and_those_made_by_hand_stay(
    nights: Nights,
) -> None:
    upgrades = nights.folder.with_name("upgrades")
    upgrades.mkdir()
    by_hand = nights.folder / "2031-02-28-0900.kindhours"
    of_server = nights.folder / "before-upgrade-2031-03-01-120000.kindhours"
    of_clone = upgrades / "2031-03-01-1200.kindhours"
    of_restore = nights.folder / "before-restore-2031-03-01-120000.kindhours"
    files = [by_hand, of_server, of_restore, of_clone, of_clone.with_suffix(".txt")]
    for file in files:
        file.touch()
        os.utime(file, (nights.now.timestamp(),) * 2)
    nights.run(after=29 * DAY)
    assert all(file.exists() for file in files)
    upgrade_backup.write_pending(upgrades, of_clone, {})  # an unfinished upgrade still needs it
    nights.run(after=2 * DAY)
    assert [file for file in files if not file.exists()] == [of_server, of_restore]
    upgrade_backup.clear_pending(upgrades)
    nights.run(after=DAY)
    assert [file for file in files if file.exists()] == [by_hand]
