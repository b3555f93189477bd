"""A small ``make demo`` across New Year reports exact hours and leaves nothing behind.

The demo simulates a season of activities on a temporary installation and writes a JSON report.
``exact`` means that the verifier found the hours ledger correct, ``findings`` lists what it found
wrong, and a journal is one ledger entry.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

import psutil

from deploy.local.service_environment import ROOT

VOLUNTEERS = 60


def test_a_small_season_adds_up_and_leaves_nothing_behind(tmp_path: Path) -> None:
    out = tmp_path / "demo.json"
    command = [sys.executable, "-m", "deploy.cli", "demo", "--volunteers", str(VOLUNTEERS)]
    room = tmp_path / "t"
    room.mkdir()
    done = subprocess.run(
        [*command, "--out", out, "--at=2026-12-30T23:50"],
        cwd=ROOT,
        env={**os.environ, "TMPDIR": str(room)},
        capture_output=True,
        text=True,
        timeout=280,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    report = json.loads(out.read_text())
    assert report["exact"] is True
    assert report["findings"] == []
    assert report["volunteers"] == VOLUNTEERS
    assert report["activities"] == 33  # the demo's fixed programme
    assert report["check_outs"] >= 100
    # Each check-out has its journal, and so have the forgotten ones the system closed.
    assert report["journals"] >= report["check_outs"]
    assert report["corrected"] >= 1
    assert report["voided"] >= 1
    assert report["reversed"] >= 1
    assert report["repeated"] >= 10
    assert {"withdrawn", "waitlisted", "declined", "cancelled", "no_show"} <= set(
        report["sign_ups"]
    )
    assert list(room.iterdir()) == []
    assert _running_in(room) == []


def _running_in(folder: Path) -> list[str]:
    lines = [
        " ".join(process.info["cmdline"] or []) for process in psutil.process_iter(["cmdline"])
    ]
    return [line for line in lines if str(folder) in line]
