"""Helpers that test_example.py shares with other test files."""

import os
import subprocess
import sys
from pathlib import Path

from deploy.local.service_environment import ROOT


def run_command(folder: Path, *words: str, **settings: str) -> subprocess.Popen[str]:
    """Run `kindhours` with its data in ``folder``."""
    return subprocess.Popen(
        [sys.executable, "-m", "deploy.cli", *words],
        cwd=ROOT,
        env={"PATH": os.environ["PATH"], "KINDHOURS_DATA": str(folder), **settings},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    )


def read_until(run: subprocess.Popen[str], words: str) -> None:
    """Read the process's output up to the line that contains ``words``."""
    assert run.stdout
    lines = []
    while not (lines and words in lines[-1]):
        lines.append(run.stdout.readline())
        assert lines[-1], lines
