"""Helpers that test_import.py shares with other test files."""

import io

from services.registers.workspace.import_export.cases.jobs import run_imports
from tests.integration.registers.desks import COUNTY
from tests.support.import_answers import import_agreeing


def import_table(village, table):
    file = (table.encode(), "a.csv") if isinstance(table, str) else (table, "a.xlsx")

    def send(mapping):
        form = {"organisation_id": COUNTY, "file": (io.BytesIO(file[0]), file[1])}
        form |= {"mapping": (io.BytesIO(mapping), "a.json")} if mapping else {}
        job_id = village.call("POST", "imports/places", village.county, data=form).json["id"]
        run_imports(context=village.context)
        return village.get(f"imports/places/{job_id}", village.county)

    return import_agreeing(send)
