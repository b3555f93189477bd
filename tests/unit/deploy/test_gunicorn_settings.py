"""A web process keeps its counters off the disk, where a lack of space would kill it."""

import os
import runpy
from pathlib import Path

from deploy.local.service_environment import ROOT


def test_the_counters_are_kept_in_memory(monkeypatch):
    monkeypatch.setenv("PROMETHEUS_MULTIPROC_DIR", "")  # so that the change is undone
    settings = runpy.run_path(str(ROOT / "deploy/gunicorn.conf.py"))
    with settings["_counters"]:
        assert Path(os.environ["PROMETHEUS_MULTIPROC_DIR"]).parent == Path("/dev/shm")  # noqa: S108
