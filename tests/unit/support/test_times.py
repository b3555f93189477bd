"""``--times`` ends a run with the time of each test folder."""

import os
import re
import subprocess
import sys

from deploy.local.service_environment import ROOT

WAITING_FIXTURE = """
import time
import pytest

@pytest.fixture
def server():
    time.sleep(0.6)

def test_with_a_fixture(server): ...
"""
FILES = {
    "tests/integration/hours/ledger/test_waiting.py": WAITING_FIXTURE,
    "tests/integration/hours/test_plain.py": "def test_plain(): ...",
    "tests/unit/hours/test_rule.py": "def test_rule(): ...",
}


def test_a_folders_time_includes_its_features_and_their_fixtures(tmp_path):
    for name, text in (FILES | {"pytest.ini": ""}).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    options = ["--disable-plugin-autoload", "-p", "tests.support.times", "--times"]
    printed = subprocess.check_output(
        [sys.executable, "-m", "pytest", *options],
        cwd=tmp_path,
        env={"PATH": os.environ["PATH"], "PYTHONPATH": str(ROOT)},
        text=True,
    )
    rows = re.findall(r"(\d+) s +(\d+) tests  (\S+)", printed)
    folders = {folder: (int(seconds), int(tests)) for seconds, tests, folder in rows}
    assert {folder: tests for folder, (_, tests) in folders.items()} == {
        "integration/hours": 2,
        "unit": 1,
    }
    assert folders["integration/hours"][0] >= 1
    assert "withheld by the host" in printed
