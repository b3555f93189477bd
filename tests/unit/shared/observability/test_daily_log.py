"""Request log files: retention by age, compression and a full disk; the baseline's settings."""

import gzip
import shutil
from datetime import date, timedelta

import pytest
from structlog.testing import capture_logs

from deploy.admin.settings_check import find_problems
from deploy.health import request_logs
from shared.baseline import OFF
from shared.observability import daily_log
from shared.observability.daily_log import DailyLog

TODAY = date(2027, 3, 1)


def test_days_are_compressed_and_kept_by_age_on_a_trusted_clock(tmp_path):
    log = DailyLog(tmp_path, 366, lambda: TODAY)
    (tmp_path / "2020-01-01.notes").touch()
    for line in (b"first\n", b"late\n"):
        for age in (367, 366, 0):
            log.add(TODAY - timedelta(days=age), line)
        log.flush()
        DailyLog(tmp_path, 366, lambda: None).tidy()
        assert (tmp_path / "2026-02-27.jsonl").exists()
        log.tidy()
    names = sorted(file.name for file in tmp_path.glob("2*"))
    assert names == ["2020-01-01.notes", "2026-02-28.jsonl.gz", "2027-03-01.jsonl"]
    assert gzip.decompress((tmp_path / names[1]).read_bytes()) == b"first\nlate\n"


def test_a_full_disk_is_named_once_and_lines_wait_for_it(tmp_path, monkeypatch):
    monkeypatch.setattr(daily_log, "MAX_WAITING_LINES", 2)
    log, file = DailyLog(tmp_path, 366, lambda: TODAY), tmp_path / f"{TODAY}.jsonl"
    file.symlink_to("/dev/full")
    with capture_logs() as lines:
        for line in (b"1\n", b"2\n", b"3\n"):
            log.add(TODAY, line)
            log.flush()
        file.unlink()
        log.flush()
    fault, recovery = lines
    assert (fault["reason"], recovery["lost_lines"]) == ("No space left on device", 1)
    assert file.read_bytes() == b"1\n2\n"


def test_the_last_space_is_left_to_the_database_and_doctor_says_so(tmp_path, monkeypatch):
    monkeypatch.setenv("REQUEST_LOG_FOLDER", str(tmp_path))
    assert request_logs.examine(tmp_path) is None
    monkeypatch.setenv("SECURITY_BASELINE", "yes")
    assert request_logs.examine(tmp_path)[0] == "ok"
    usage = shutil.disk_usage(tmp_path)._replace(total=10**11, free=10**9)
    monkeypatch.setattr(shutil, "disk_usage", lambda _: usage)
    log = DailyLog(tmp_path, 366, lambda: TODAY)
    log.add(TODAY, b"1\n")
    log.flush()
    assert not list(tmp_path.glob("2*"))
    status, text = request_logs.examine(tmp_path)
    assert (status, "nearly full" in text.en) == ("failing", True)


@pytest.mark.parametrize(
    "setting",
    [
        *("SECURITY_BASELINE=maybe", "STAFF_IDLE_MINUTES=0", "STAFF_IDLE_MINUTES=30m"),
        *("LOG_RETENTION_DAYS=30", "ADMIN_NETWORKS=10.1.2.3/8", "ADMIN_NETWORKS=,"),
        "REQUEST_LOG_FOLDER=logs",
    ],
)
def test_a_bad_setting_is_named(setting):
    name, value = setting.split("=")
    [problem] = find_problems({"SECURITY_BASELINE": "yes", name: value})
    assert problem.startswith(name)


def test_a_limit_is_never_silently_ignored():
    assert find_problems(OFF) == []
    networks = {"ADMIN_NETWORKS": "10.1.2.0/24, 2001:db8::/32"}
    assert find_problems(networks) == ["ADMIN_NETWORKS: Needs SECURITY_BASELINE=yes"]
    assert find_problems({**networks, "SECURITY_BASELINE": "yes"}) == []
