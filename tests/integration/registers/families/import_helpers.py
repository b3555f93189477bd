"""Helpers that test_import.py shares with other test files."""

import io
import json

from services.registers.workspace.import_export.cases.jobs import run_imports
from tests.integration.registers.desks import VILLAGE
from tests.support.import_answers import import_agreeing


def upload(village, table, **options):
    """Upload the CSV text as the director, and return the import job's id."""
    form = {"organisation_id": VILLAGE, "file": (io.BytesIO(table.encode()), "a.csv"), **options}
    return village.call("POST", "imports/families", data=form).json["id"]


def finish(village, job_id):
    """Run the pending imports, and return the job."""
    run_imports(context=village.context)
    return village.get(f"imports/families/{job_id}")


def import_families(village, table, choices=None, *, by=None, **options):
    """Import the CSV text, agreeing with whatever is proposed, and return the last job."""

    def send(mapping):
        form = {"organisation_id": VILLAGE, "file": (io.BytesIO(table.encode()), "a.csv")}
        form |= options | ({"mapping": (io.BytesIO(mapping), "a.json")} if mapping else {})
        caller = by or village.director
        job_id = village.call("POST", "imports/families", caller, data=form).json["id"]
        run_imports(context=village.context)
        return village.get(f"imports/families/{job_id}", caller)

    return import_agreeing(send, choices and json.dumps(choices).encode())
