"""Back up during check-outs, lose the machine, and restore exactly on another one.

``live_system`` is the running installation. A ``Walkthrough`` makes the API calls of one new
volunteer and the organiser; its ``volunteer`` and ``organiser`` are their access tokens, and its
shift lasts ``MINUTES``.

A rehearsal restores into a scratch folder and must send no message. ``wecom`` is a fake group chat
server, and ``wecom.asked`` counts its requests. ``restore`` prints ✓ for each of its 8 checks;
here it must also find every check-out acknowledged before the backup (``answered``).
"""

import os
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import timedelta
from functools import partial
from pathlib import Path

import pytest

from deploy.admin.own_office import is_own_office
from deploy.backup.schedule import Schedule
from deploy.backup.sealing import seal
from deploy.commands import restore
from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import DemoStack
from deploy.keys import secret_store
from deploy.keys.secrets_file import parse_secrets
from deploy.local.keys import load_or_generate
from deploy.local.processes import Process
from deploy.verify.verifier import Evidence
from services.notifications.channels.domain.channels import GROUP
from services.notifications.channels.store.configuration import ChangeStamp, ChannelSettings
from services.notifications.settings import NotificationSettings
from shared.time.clock import system_clock
from tests.integration.notifications.vendors import ROBOT_KEY, vendors
from tests.journeys.api_walkthrough import MINUTES, Walkthrough
from tests.journeys.backup_helpers import run_command, use_data_folder

PEOPLE = 20
FIRST = 9_000
"""Numbers that no other test gives its people."""


def check_in_crowd(live_system: DemoStack) -> tuple[list[Walkthrough], str]:
    """Return people who checked in to a shift that has now ended, and the shift's id."""
    crowd = [Walkthrough(live_system, FIRST + number) for number in range(PEOPLE)]
    shift_id = crowd[0].publish()["shifts"][0]["shift_id"]
    for person in crowd:
        person.register()
        person.sign_up(shift_id)
    live_system.county.clock.move_to(live_system.county.clock.now() + timedelta(hours=1))
    for person in crowd:
        person.check_in(shift_id)
    live_system.county.clock.move_to(live_system.county.clock.now() + timedelta(minutes=MINUTES))
    return crowd, shift_id


@contextmanager
def paused(process: Process) -> Iterator[None]:
    """Pause a process, so that its events wait in the queues."""
    os.kill(process.pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(process.pid, signal.SIGCONT)


@contextmanager
def group_bot_configured(live_system: DemoStack) -> Iterator[None]:
    """Store a WeCom bot as the settings page does. The notifications worker must be paused."""
    database = live_system.county.databases.notifications
    keys = secret_store.get_keys("SENDING_KEYS", secret_store.load_secrets())
    channels = ChannelSettings(database, NotificationSettings(keys=keys))
    before, stamp = (
        channels.get_record(GROUP),
        ChangeStamp("a" * 24, live_system.county.clock.now()),
    )
    channels.save(before, {"language": "zh"}, {"key": ROBOT_KEY}, stamp)
    try:
        yield
    finally:
        database["sending"].delete_one({"_id": GROUP.name})
        if before["revision"]:
            database["sending"].insert_one(before)


def back_up_as_watch_does(live_system: DemoStack, monkeypatch: pytest.MonkeyPatch) -> None:
    """Run one nightly backup through the scheduler of `kindhours watch`, and wait for it."""
    database, schedule = live_system.county.databases.hours, Schedule()
    with monkeypatch.context() as patch:
        patch.setenv("KINDHOURS_DATA", str(live_system.stack.folder))
        schedule.advance(database, system_clock())
    assert schedule.child
    assert schedule.child.wait() == 0
    assert database["bus_seen"].delete_one({"_id": "nightly_backup"}).deleted_count


@pytest.mark.timeout(900)  # starts three whole systems
def test_a_nightly_backup_is_rehearsed_silently_and_restored_on_a_new_machine(
    live_system: DemoStack, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    backups, secrets, new = tmp_path / "backups", tmp_path / "secrets.env", tmp_path / "new"
    backups.mkdir()
    monkeypatch.setenv("BACKUP_FOLDER", str(backups))
    crowd, shift_id = check_in_crowd(live_system)
    use_data_folder(live_system.stack.folder, monkeypatch)
    run_command("secrets", "export", str(secrets))
    with (
        paused(live_system.stack.process("hours.worker")),
        paused(live_system.stack.process("notifications.worker")),
        group_bot_configured(live_system),
        ThreadPoolExecutor(2) as pool,
    ):
        crowd[0].publish()  # the group has yet to be notified
        leaving = [pool.submit(person.check_out, shift_id) for person in crowd]
        # Start the backup when some check-outs are done and the rest are still to come.
        leaving[PEOPLE // 4].result()
        answered = {future.result()["attendance_id"] for future in leaving if future.done()}
        back_up_as_watch_does(live_system, monkeypatch)
    monkeypatch.setattr(restore, "Evidence", partial(Evidence, answered))
    monkeypatch.setenv("KINDHOURS_CLOCK_FILE", str(live_system.county.clock.path))

    report_hold = restore._report_hold

    def confirm_and_wait(*arguments, **options):
        """Confirm the copy, and keep it running until the group's periodic job has had its turn."""
        assert wecom.asked == 0, "nothing is sent before the confirmation"
        report_hold(*arguments, **options)
        wait_for(lambda: wecom.asked > 0, "the group message", seconds=120)

    with vendors() as wecom:
        monkeypatch.setenv("GROUP_ADDRESS", f"{wecom.address}/cgi-bin/webhook/send")
        output = run_command("restore", "--rehearse", GROUP_KEY=ROBOT_KEY)
        assert output.count("✓") == 8, output
        assert not (live_system.stack.folder / "rehearsal").exists()
        assert wecom.asked == 0

        secrets.write_text(seal(parse_secrets(secrets.read_bytes())))  # as she downloads it
        passwords = load_or_generate(new)  # as a new installation does
        use_data_folder(new, monkeypatch)
        monkeypatch.setattr(restore, "_report_hold", confirm_and_wait)
        output = run_command(
            "restore", "--live", "--secrets", str(secrets), str(*backups.glob("*.kindhours"))
        )
        assert output.count("✓") == 8, output
        assert "Channels set up at the time of the backup:" in output
        assert wecom.asked > 0, "the real restore decrypts the bot's key and sends"
    assert load_or_generate(new)["MONGO_ROOT"] == passwords["MONGO_ROOT"]
    assert is_own_office(new)
