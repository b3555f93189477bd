"""After a worker is killed during an import, the next one finishes it without duplicates.

The ``volunteers`` fixture is a coordinator's import client. ``PEOPLE`` rows are written in batches
of ``STEP``. ``counts(job)`` is (state, accepted rows, duplicate rows, refused rows).
"""

import os
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

import pytest

from shared.spreadsheets import write_csv
from shared.storage.mongo import Busy
from tests.integration.imports.conftest import ImportClient
from tests.integration.imports.lists import HEADER, counts, person_row

pytestmark = pytest.mark.system

ROOT = Path(__file__).parents[3]
PEOPLE, STEP = 300, 100
# The worker's job in a process of its own; it pauses inside its second batch's transaction.
WORKER = """
import sys
from shared.imports import processing
from shared.settings import Settings
from shared.storage.mongo import connect
from services.volunteers.imports.import_export.operations.jobs import run_imports
from services.volunteers.context import Context
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store

own = VolunteerSettings("", {1: b"k" * 32}, {1: b"i" * 32})
given = Settings("volunteers", sys.argv[1], sys.argv[2], "", "", "")
store = Store(connect(given), own)
insert, processing.BATCH_SIZE = store.people.insert_many, 100


def halt(rows, session):
    insert(rows, session)
    if store.people.collection.count_documents({}):
        print("writing", flush=True)
        sys.stdin.read()


store.people.insert_many = halt
run_imports(context=Context.from_settings(given, store, own))
"""


def test_next_worker_finishes_a_killed_workers_import(
    volunteers: ImportClient, mongo_uri: str
) -> None:
    people = volunteers.store.people.collection
    rows = [person_row(index * 2, 手机号=f"137{index:08}") for index in range(PEOPLE)]
    job_id = volunteers.upload(write_csv(HEADER, rows)).get_json()["id"]
    command = [sys.executable, "-c", WORKER, mongo_uri, volunteers.store.database.name]
    worker = subprocess.Popen(
        command, cwd=ROOT, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
        env={**os.environ, "PYTHONPATH": str(ROOT)},
    )  # fmt: skip
    assert worker.stdout is not None
    assert worker.stdout.readline() == "writing\n"
    worker.kill()
    worker.communicate()
    assert people.count_documents({}) == STEP
    assert counts(volunteers.job(job_id)) == ("writing", PEOPLE, 0, 0)
    _work_until_done(volunteers, job_id)
    assert counts(volunteers.job(job_id)) == ("done", PEOPLE, 0, 0)
    assert people.count_documents({}) == PEOPLE
    numbers = people.distinct("number")
    assert len(numbers) == PEOPLE


def _work_until_done(client: ImportClient, job_id: str) -> None:
    """Retry while MongoDB holds the killed worker's transaction, for up to a minute."""
    end = time.monotonic() + 120
    while client.job(job_id)["state"] == "writing":
        assert time.monotonic() < end
        with suppress(Busy):
            client.work()
