"""Import a list of volunteers as the town's coordinator."""

import io

from services.volunteers.imports.import_export.operations.jobs import run_imports
from tests.integration.volunteers.conftest import VolunteersService


def import_list(service: VolunteersService, table: str) -> int:
    form = {"organisation_id": service.organisation_id("东一镇")}
    form["file"] = io.BytesIO(table.encode()), "名单.csv"
    job = service.call("POST", "/imports/volunteers", "coordinator", data=form).json
    run_imports(context=service.context)
    job = service.call("GET", f"/imports/volunteers/{job['id']}", "coordinator").json
    assert (job["state"], job["refused"]) == ("done", 0), job
    return job["accepted"]
