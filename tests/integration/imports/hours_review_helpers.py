"""Helpers that test_hours_review.py shares with other test files."""

from webtest import Upload

from tests.integration.imports.lists import TOWN
from tests.integration.volunteers.browsing import form_with


def upload(browser, data):
    form = form_with(browser.get("/office/people/import-hours"), "file")
    form["organisation_id"], form["source"] = TOWN, "台账"
    form["file"] = Upload("时长.xlsx", data.encode() if isinstance(data, str) else data)
    return form.submit().follow()
