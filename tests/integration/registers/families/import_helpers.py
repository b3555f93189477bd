"""Helpers that test_import.py shares with other test files."""

import io

from services.registers.workspace.import_export.cases.jobs import run_imports
from tests.integration.registers.desks import VILLAGE


def upload(village, table, **options):
    """Upload the CSV text as the director, and return the import job's id."""
    form = {"organisation_id": VILLAGE, "file": (io.BytesIO(table.encode()), "a.csv"), **options}
    return village.call("POST", "imports/families", data=form).json["id"]


def finish(village, job_id):
    """Run the pending imports, and return the job."""
    run_imports(context=village.context)
    return village.get(f"imports/families/{job_id}")
