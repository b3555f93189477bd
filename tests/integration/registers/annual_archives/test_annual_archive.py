"""The annual archive: a ZIP of an office's plans, reports, registers, projects and awards.

``office`` is the API client of awards/test_awards.py, and calls as a county coordinator. ``desk``
is that of rights_desk/office.py, whose ``head`` handles the county's confidential help requests.
``build`` runs the job that writes requested archives. A fonds is the number under which an
organisation's records are archived. The activities service's tests cover the shared ZIP writer.
"""

from base64 import b64encode
from datetime import timedelta

import pytest

from services.registers.archiver import build
from services.registers.casework.rights_desk.cases.help_requests.requests import HELP_REQUESTS
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from services.registers.workspace.annual_archives.cases import list_cases
from shared.annual_archives.items import Scope
from shared.cases import SYSTEM, CaseRepository
from shared.cases.retention import LOCK_PERIOD
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from tests.integration.registers.awards import awards_helpers
from tests.integration.registers.desks import COUNTY, KEYS, TOWN, add_person
from tests.integration.registers.rights_desk import office as desk_office
from tests.integration.registers.rights_desk.office import ANSWER, CONTACT, STORY
from tests.support.archives import catalogue, check_access_and_retries, item_text, pdf_text, unpack
from tests.support.contexts import make_context

office, desk = awards_helpers.office, desk_office.office
REQUEST = {"organisation_id": COUNTY, "year": 2026, "fonds": "J001"}


@pytest.fixture
def context(store, clock):
    settings = RegistersSettings(case_keys=KEYS)
    return make_context(store=Store(store.database, KEYS), clock=clock, settings=settings)


@pytest.mark.slow
def test_archive_holds_plans_reports_registers_projects_and_awards(
    office, context, clock, tmp_path
):
    def export():
        path = f"archives/{office.post('archives', REQUEST)['archive_id']}"
        build(context)
        assert office.get(path)["notices"] == []
        return office.send("GET", f"{path}/package.zip").data

    home = {"organisation_id": COUNTY}
    office.post(
        "tasks",
        home
        | {"title": "家教巡讲", "year": 2026, "first_month": 1, "last_month": 12, "sessions": 40},
    )
    project = {"title": "春蕾课堂", "starts": "2026-01-01", "ends": "2026-09-01", "yuan": 5000}
    project_id = office.post("projects", home | project)["project_id"]
    expense = {"reason": "场地布置", "yuan": 300, "day": "2026-03-05", "project_id": project_id}
    office.post("expenses", expense)
    office.post(f"projects/{project_id}/close")
    award, scan = office.open_round(), {"name": "事迹.txt", "content": b64encode(b"scan").decode()}
    office.post(f"{office.winner()}/attach", {"file": scan})
    office.post(f"{award}/close")
    office.post("reports/2026/send?half=1")
    first = export()
    clock.advance(days=1)
    assert export() == first

    root = unpack(first, tmp_path)
    texts = {item["title"]: item_text(root, item) for item in catalogue(root)}
    for title, expected in (
        ("工作计划", "计划40场，完成0场"),
        ("上半年工作总结", "2026-10-13"),
        ("未报送稿", "“三八红旗手”1人"),
        ("项目台账", "春蕾课堂"),
        ("项目：春蕾课堂", "场地布置300"),
        ("评选项目：三八红旗手", "周秀英"),
        ("周秀英", "同意推荐"),
    ):
        [text] = [text for name, text in texts.items() if title in name]
        assert expected in text
    assert [file.read_bytes() for file in root.rglob("*附件1.txt")] == [b"scan"]


def test_confidential_entries_show_only_kind_and_number(desk, context, clock, tmp_path):
    def export(user):
        path = f"archives/{desk.ok(user, 'archives', REQUEST)['archive_id']}"
        build(context)
        return path, unpack(desk.call(user, f"{path}/package.zip").data, tmp_path)

    case = desk.record(desk.head, **CONTACT)
    number = desk.ok(desk.head, f"{case}/answer_now", ANSWER)["number"]
    desk.record(desk.head)  # still open
    browser = desk.browser(desk.head)
    assert browser.get("/desk/archives").html.select("#new-archive"), "the first step"
    path, root = export(desk.head)
    page = browser.get("/desk/archives").html
    assert not page.select("#new-archive")
    assert browser.get(page.select_one(".page-actions a")["href"]).html.select("#new-archive")
    [row] = browser.get("/registers/parts/archives?lang=en").html.select(".item")
    assert "1 item" in row.select_one(".item-title").text
    assert [button.text.strip() for button in row.select("a.btn")] == ["Download package"]
    [item] = catalogue(root)
    assert {key: value for key, value in item.items() if value and key != "remark"} == {
        "number": "J001-WS·2026-D30-QYB-0001",
        "retention": "D30",
        "title": "求助",
        "reference": number,
    }
    for file in root.rglob("*.*"):
        text = pdf_text(file.read_bytes()) if file.suffix == ".pdf" else file.read_text()
        for secret in (STORY, ANSWER["text"], *CONTACT.values()):
            assert secret.replace(" ", "") not in text.replace(" ", "")

    for outsider in (add_person(desk.database, "Feng", COUNTY, "coordinator"), desk.administrator):
        assert desk.refusal(outsider, f"{path}/package.zip") == "no-such-archive"
        assert desk.ok(outsider, "archives") == {"items": [], "next_cursor": None}
        assert catalogue(export(outsider)[1]) == []
    assert desk.refusal(desk.town, "archives", REQUEST | {"organisation_id": TOWN}) == "fonds-taken"

    CaseRepository(HELP_REQUESTS, context).lock(case.partition("/")[2], by=SYSTEM)
    clock.now += LOCK_PERIOD - timedelta(days=1)
    build(context)
    assert desk.database["archive_files.chunks"].count_documents({}) == 0
    assert catalogue(export(desk.head)[1]) == []


def test_archive_api_checks_access_and_is_idempotent(office, store):
    callers = (
        office.bearer(id_from(name), awards_helpers.GRANTS[name])
        for name in ("chair", "organiser", "town")
    )
    client = office.app.test_client()
    check_access_and_retries(client, "/api/v1/archives", REQUEST, store.database, *callers)


def test_a_project_that_is_closed_in_january_belongs_to_the_year_of_its_end(office, context):
    project = {"title": "春蕾课堂", "starts": "2025-03-01", "ends": "2025-12-31"}
    key = office.post("projects", {"organisation_id": COUNTY, **project})["project_id"]
    by = Identity(id_from("archivist"), "V1", (Grant(*awards_helpers.GRANTS["chair"][0]),))
    [notice] = list_cases(Scope(COUNTY, 2025, by), context)
    assert "春蕾课堂" in notice["en"]
    office.post(f"projects/{key}/close")
    [entry] = list_cases(Scope(COUNTY, 2025, by), context)
    assert entry.day == "20251231"
