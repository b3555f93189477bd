"""Roster exports open in Excel, contain no formulas and mask phones like the page.

A county organiser exports unless ``by`` is given. Of the four volunteers, the first (王小芳)
attended for 61 minutes, the first two are in TEAM, and the fourth (``people[3]``) leads it.
"""

import csv
import io
from dataclasses import replace
from typing import Any
from urllib.parse import unquote

import pytest
from python_calamine import CalamineWorkbook

from services.activities import wsgi
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.rosters.people import TEAM, name_volunteers
from tests.integration.activities.samples import problem_type
from tests.integration.activities.scenario import ShiftScenario


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    scenario = ShiftScenario(service, people=4, title='=HYPERLINK("http://x")')
    name_volunteers(service)
    service.put_team(TEAM, name="巾帼志愿服务队", leader_ids=[scenario.people[3]])
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=61, seconds=59)
    scenario.check_out(scenario.people[0])
    return scenario


def export(scenario: ShiftScenario, form: str, by: Any = None, **headers: str) -> Any:
    path = f"/rosters/export?format={form}&activity_id={scenario.activity_id}"
    return scenario.service.request("GET", path, by=by or scenario.organiser_headers(), **headers)


def table(response: Any) -> list[list[str]]:
    assert response.status_code == 200, response.data
    return list(csv.reader(io.StringIO(response.data.decode("utf-8-sig"))))


def test_csv_has_a_bom_and_escapes_formulas(scenario: ShiftScenario) -> None:
    response = export(scenario, "csv")
    assert response.data.startswith(b"\xef\xbb\xbf")
    assert "花名册-20261123" in unquote(response.headers["Content-Disposition"])
    head, *lines = table(response)
    assert head[:4] == ["编号", "姓名", "电话", "服务队"]
    assert [line[1] for line in lines] == ["Anna Smith", "单于凤", "王芳", "王小芳"]
    assert lines[3] == [
        "KH0000", "王小芳", "13812340001", "巾帼志愿服务队", '\'=HYPERLINK("http://x")',
        "2026-11-23 10:00", "2026-11-23 12:00", "志愿者", "已录取", "2026-11-23 10:00",
        "2026-11-23 11:01", "61", "", "", "服务时长", "妇联c1",
    ]  # fmt: skip


def test_xlsx_has_english_headings_and_no_formulas(scenario: ShiftScenario) -> None:
    response = export(scenario, "xlsx", **{"Accept-Language": "en"})
    book = CalamineWorkbook.from_filelike(io.BytesIO(response.data))
    rows = book.get_sheet_by_name("Roster").to_python()
    assert rows[0][:3] == ["number", "name", "phone"]
    assert rows[4][:3] == ["KH0000", "王小芳", "13812340001"]
    assert rows[4][4] == '=HYPERLINK("http://x")'  # a text cell, not a formula
    assert rows[4][8] == "accepted"
    assert rows[4][11] == 61


def test_export_masks_phones_and_checks_access(scenario: ShiftScenario) -> None:
    path = f"/rosters/export?format=csv&team_id={TEAM}"
    scenario.advance(hours=12)  # a leader sees the members' shifts once they are over
    response = scenario.service.request("GET", path, by=scenario.people[3])
    assert [line[2] for line in table(response)[1:]] == ["138****0002", "138****0001"]
    assert export(scenario, "csv", by=scenario.people[1]).status_code == 403
    assert export(scenario, "pdf").status_code == 422


def test_roster_over_the_row_limit_is_refused(scenario: ShiftScenario) -> None:
    service = scenario.service
    few = replace(service.activity_settings, export_rows=3)
    service.client = wsgi.create(service.settings, clock=service.clock, own=few).test_client()
    response = export(scenario, "xlsx")
    assert (response.status_code, problem_type(response)) == (409, "roster-too-long")
