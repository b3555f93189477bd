"""Import a list of volunteers as the town's coordinator."""

import io
from typing import Any

from services.volunteers.imports.import_export.operations.jobs import run_imports
from tests.integration.volunteers.conftest import VolunteersService


def run_import(service: VolunteersService, table: str) -> dict[str, Any]:
    form = {"organisation_id": service.organisation_id("东一镇")}
    form["file"] = io.BytesIO(table.encode()), "名单.csv"
    job = service.call("POST", "/imports/volunteers", "coordinator", data=form).json
    run_imports(context=service.context)
    return service.call("GET", f"/imports/volunteers/{job['id']}", "coordinator").json


def import_list(service: VolunteersService, table: str) -> int:
    job = run_import(service, table)
    assert (job["state"], job["refused"]) == ("done", 0), job
    return job["accepted"]
