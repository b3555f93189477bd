"""A long list of volunteers does not leave the worker's heap enlarged."""

import gc
import sys

from shared.imports import processing
from tests.benchmarks.volunteers import person
from tests.integration.volunteers.browsing import browser_as
from tests.integration.volunteers.import_export.import_pages_helpers import row, run_worker, upload

ROWS = 100


def test_a_checked_volunteer_is_held_in_few_objects(service, monkeypatch):
    check_file, objects_per_row = processing.check_file, []

    def measure(*arguments):
        entries, outcome = check_file(*arguments)
        assert len(entries) == ROWS
        gc.collect()
        held = sys.getallocatedblocks()
        entries.clear()  # a preview stores none
        gc.collect()
        objects_per_row.append((held - sys.getallocatedblocks()) / ROWS)
        return entries, outcome

    monkeypatch.setattr(processing, "check_file", measure)
    people = map(person, range(ROWS))
    rows = (row(name, phone, 证件号码=card, 出生日期="") for name, card, phone in people)
    upload(service, browser_as(service, "coordinator"), *rows)
    run_worker(service)
    assert max(objects_per_row) < 12
