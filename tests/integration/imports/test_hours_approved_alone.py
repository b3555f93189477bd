"""The only coordinator approves the earlier hours that she imported, her own included.

The table gives Shen 7,950 minutes and Li 180; ``services.balances()`` lists them in that order.
``services.faults()`` is what ``kindhours verify`` finds.
"""

import re
from dataclasses import replace
from functools import partial

from services.volunteers.imports.import_export.operations.jobs import run_imports
from tests.integration.imports import import_hours_helpers as hours
from tests.integration.imports.lists import TOWN
from tests.integration.volunteers.browsing import form_with

hours_database, service, services = hours.hours_database, hours.service, hours.services
shared_app, app = hours.shared_app, hours.app


def make_shen_the_coordinator(services):
    imports, shen = services.imports, services.people[0]["_id"]
    grant = {"role": "coordinator", "organisation_id": TOWN, "organisation_path": f"/{TOWN}/"}
    imports.store.database["people"].update_one({"_id": shen}, {"$set": {"grants": [grant]}})
    imports.headers = services.coordinator(shen)
    return imports, shen


def test_her_own_qualification_is_imported_once_she_gives_a_reason(services):
    imports, shen = make_shen_the_coordinator(services)
    work = partial(run_imports, context=services.imports.work.keywords["context"])
    imports, table = (
        replace(imports, name="qualifications", work=work),
        f"姓名,手机号,资格,有效期至\n{hours.SHEN},急救员,2030-01-01",
    )
    assert imports.run_import(table)["accepted"] == 0
    assert imports.run_import(table, 'answers = { alone_reason = "只有我一人" }')["accepted"] == 1
    [entry] = imports.store.database["sole_decisions"].find()
    assert (entry["record_id"], entry["reason"]) == (shen, "只有我一人")


def test_sole_coordinator_approves_from_the_result_page(services):
    imports, shen = make_shen_the_coordinator(services)
    job = services.upload()
    assert services.decide(job, by=shen).json["type"] == "/problems/own-import"
    browser = hours.browse(imports.client.application, imports.headers)
    page = browser.get(f"/office/people/import-hours/{job['id']}")
    fragment = browser.get(re.search(r'"(/volunteers/parts/earlier-hours/\w+)', page.text)[1])
    form = form_with(fragment, "alone_reason")
    form["alone_reason"] = "本单位只有我一人"
    assert "本单位只有我一人" in form.submit(status=303).follow().text
    imports.work()
    services.deliver()
    assert (services.balances(), services.faults()) == ([7_950, 180], set())
    assert imports.get(f"{job['id']}/approval").json["decisions"][0]["decided_alone"] is True
