"""The timed imports, and their undoing."""

import json
import time

from tests.benchmarks.office.village import Village

_PEOPLE, _ROWS_OF_HOURS, _CHANGED_PHONES = 50, 500, 20


def import_people(village: Village) -> None:
    coordinator = village.coordinator
    inputs = village.inputs
    size = _PEOPLE * village.scale
    workbook = inputs.write_people(inputs.invent_people(size))
    with village.meter.time("Import people", size):
        path = village.import_file("volunteers", workbook, size)
    with village.meter.time("Undo the import", size):
        coordinator.post(f"{path}/undo", reason="导错了名单")
        coordinator.wait_while(f"{path}/undo", "state", "checking", "undoing")

    workbook = inputs.write_people(inputs.invent_people(size))
    with village.meter.time("Import people, by page", size):
        page = coordinator.open("/office/people/import")
        typed = {"organisation_id": village.id}
        page = coordinator.submit(page, "form:has([type=file])", typed, workbook)
        while 'http-equiv="refresh"' in page.text:
            time.sleep(1)
            page = coordinator.open(page.url)
        page = coordinator.submit(page, "form#decide")
        village.wait_for_import(f"imports/volunteers/{page.url.rpartition('/')[2]}", size)


def import_hours(village: Village) -> None:
    size = _ROWS_OF_HOURS * village.scale
    new_year = village.now.date().replace(month=1, day=1)
    workbook = village.inputs.write_hours(list(village.members.values()), size, new_year)
    with village.meter.time("Import hours and approve", size):
        path = village.import_file("hours", workbook, size, source="志愿汇")
        village.administrator.post(f"{path}/approve")
        village.coordinator.wait_while(f"{path}/approval", "status", "approving")
    with village.meter.time("Reverse the import", size):
        village.administrator.post(f"{path}/reverse", reason="导错了年份")
        village.coordinator.wait_while(f"{path}/approval", "status", "reversing")


def update_people(village: Village) -> None:
    inputs = village.inputs
    size = _CHANGED_PHONES * village.scale
    people = village.add_people(size).values()
    changed = [person._replace(phone=inputs.invent_phone()) for person in people]
    workbook = inputs.write_people(changed)
    mapping = json.dumps({"answers": {"changed details": "update"}})
    with village.meter.time("Import changed phones", size):
        village.import_file("volunteers", workbook, size, mapping)
