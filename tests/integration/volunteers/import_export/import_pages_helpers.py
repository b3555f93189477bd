"""Helpers that test_import_pages.py shares with other test files."""

import csv
import io
from typing import Any

from webtest import Upload

from services.volunteers.imports.import_export.operations.jobs import run_imports
from tests.integration.volunteers.browsing import form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import card

IMPORT_PAGE = "/office/people/import"


def table(*rows: dict[str, str]) -> bytes:
    """Build a CSV file with the template's headings."""
    out = io.StringIO()
    writer = csv.DictWriter(out, list(row("", "")))
    writer.writeheader()
    writer.writerows(rows)
    return out.getvalue().encode()


def row(name: str, phone: str, **overrides: str) -> dict[str, str]:
    return {
        "姓名": name,
        "性别": "女",
        "出生日期": "1980-02-01",
        "证件号码": card(),
        "手机号": phone,
        "居住区域代码": "330106",
        "本人同意": "是",
        **overrides,
    }


def upload(service: VolunteersService, browser: Any, *rows: dict[str, str]) -> Any:
    """Upload the rows for the county and return the response."""
    form = form_with(browser.get(IMPORT_PAGE), "file")
    form["organisation_id"] = service.organisation_id("东区")
    form["file"] = Upload("名单.csv", table(*rows))
    return form.submit(expect_errors=True)


def run_worker(service: VolunteersService) -> None:
    run_imports(context=service.context)
