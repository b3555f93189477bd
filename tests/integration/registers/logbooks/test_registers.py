"""Registers are generated from the records, and exported with an office's own columns.

A register is a year's table of activities, courses, teams, venues ("places"), projects or honours.
A layout is an office's saved choice of its columns. "Released" headings and cells are the wording
of earlier releases, which exports keep although the pages have changed.

``api(method, path, body, grants)`` calls as USER_ID, by default an organiser of the village (see
office_records.py). Grants are (role, organisation path) pairs: [] is a plain volunteer, None is
signed out. ``visitor`` opens a browser with such grants.
"""

import io
from datetime import UTC, datetime
from typing import Any

import pytest
from docx import Document
from flask import Flask
from webtest import Upload

from services.registers.reporting.logbooks.cases import definition, service
from services.registers.reporting.logbooks.cases.catalogue import REGISTERS
from shared.contracts import volunteers
from shared.ids import id_from
from shared.spreadsheets import fill_sheet, read_sheets, workbook, write_xlsx
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import (
    PLACE,
    PROJECT,
    USER_ID,
    Api,
    api,
    organisation_tree,
)
from tests.integration.registers.plans.plans_helpers import MARCH
from tests.support.settable_clock import SettableClock
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import HOUR, VILLAGE, VILLAGE_PATH, event

__all__ = ["api", "organisation_tree"]
ORGANISER = [("organiser", VILLAGE_PATH)]
RESULTS = {"guests": 120, "goods": {"宣传册": 800}, "fen": 50_000}


@pytest.fixture(autouse=True)
def year(deliver: Deliver, api: Api, clock: SettableClock, organisation_tree: None) -> None:
    """Create one record for each register."""
    clock.now = datetime(2026, 6, 1, tzinfo=UTC)
    course = {"qualification": None, "share": 80, "months": None}
    team = {"team_id": id_from("team"), "name": "青禾服务队", "leader_ids": [USER_ID]}
    honour = {"honour_id": id_from("honour"), "volunteer_id": USER_ID, "title": "巾帼标兵"}
    deliver(
        [
            sample_events.activity(
                "talk", MARCH, MARCH + 5 * HOUR, title="普法讲座", results=RESULTS
            ),
            sample_events.attendance("talk", MARCH, USER_ID),
            sample_events.activity("course", MARCH, course=course, title="剪纸培训"),
            sample_events.attendance("course", MARCH, USER_ID, gives="training"),
            event(volunteers.TeamChanged, organisation_id=VILLAGE, status="active", **team),
            event(sample_events.hours_rewards.HonourAwarded, date="2026-03-08", **honour),
        ]
    )
    api("POST", "places", PLACE)
    api("POST", "projects", PROJECT)


@pytest.mark.parametrize(
    ("name", "count", "expected"),
    [
        (
            "activities",
            "2场",
            ["2026-03-05", "普法讲座", "青禾村", "2", "1", "120", "宣传册800", "500"],
        ),
        ("courses", "1期", ["2026-03-05", "剪纸培训", "青禾村", "1"]),
        ("teams", "1支", ["青禾服务队", "青禾村"]),
        ("places", "1个", ["青禾村妇女之家", "青禾村", "妇女之家", "青禾村8号", "1/7", "使用中"]),
        ("projects", "1个", ["暖心行动", "青禾村", "50000", "进行中"]),
        ("honours", "1项", ["2026-03-08", "巾帼标兵", "县级"]),
    ],
)
def test_register_shows_its_records_on_the_page_in_word_and_in_excel(
    app: Flask, visitor: Any, name: str, count: str, expected: list[str]
) -> None:
    browser = visitor(app, USER_ID, ORGANISER)
    listed = browser.get("/desk/registers")
    entry = listed.html.find("a", string=REGISTERS[name].title[0]).find_parent("li")
    assert entry.strong.text == count
    page = listed.click(REGISTERS[name].title[0])
    [row] = page.html.select("tbody tr")
    cells = [cell.text for cell in row.select("th, td")]
    on_page = {"宣传册800": "宣传册 800", "50000": "50,000"}  # formatted on the page only
    assert [text for text in expected if on_page.get(text, text) not in cells] == []
    document = Document(io.BytesIO(page.click("Word").body))
    assert document.tables[0].rows[1].cells[1].text == cells[1]
    for file in (page.click("Excel"), browser.get(entry.select_one(".btn")["href"])):
        [sheet] = read_sheets("x.xlsx", file.body)
        assert sheet.lines[1].cells[1] == cells[1]


def test_the_list_opens_on_the_ended_year_in_january(app, visitor, clock):
    clock.now = datetime(2027, 1, 5, tzinfo=UTC)
    page = visitor(app, USER_ID, ORGANISER).get("/desk/registers")
    assert "普法讲座" in page.click("活动台账").text
    assert page.click("2027年").html.select_one(".item strong").text == "0场"


def test_organiser_uploads_a_sheet_of_custom_headings(app: Flask, visitor: Any) -> None:
    """A column that matches no data stays empty, and the page names it."""
    browser = visitor(app, USER_ID, ORGANISER)
    headings = ["序号", "活动时间", "活动主题", "主持人", "参加人数"]
    form = browser.get("/desk/registers/activities").click("自定义表头").forms[0]
    form["name"] = "县里的表"
    form["file"] = Upload("表.xlsx", write_xlsx(headings, [["1", "", "", "", ""]], "表"))
    page = form.submit().follow()
    assert [cell.text for cell in page.html.select("thead th")] == headings
    cells = [cell.text for cell in page.html.select("tbody tr > *")]
    assert cells == ["1", "2026-03-05", "普法讲座", "", "120"]
    assert "已留空：主持人。" in page.text
    assert "参加人数按清点统计" in page.text
    listed = browser.get("/desk/registers")
    assert "县里的表" in listed.text
    assert "县里的表" not in listed.forms[0].submit().follow().text


def test_register_notes_which_columns_come_from_check_ins_or_head_counts(
    app: Flask, visitor: Any
) -> None:
    page = visitor(app, USER_ID, ORGANISER).get("/desk/registers/activities")
    note = "注：志愿者人次按签到统计；受益人次、发放物资、发放金额（元）按清点统计。"
    assert note in page.text
    document = Document(io.BytesIO(page.click("Word").body))
    assert document.tables[0].rows[-1].cells[0].paragraphs[0].text == note
    assert "参训人次按签到或补录人数统计" in page.goto("/desk/registers/courses").text


def test_imported_activities_fill_an_offices_columns_with_only_what_is_known(
    app: Flask, visitor: Any, deliver: Deliver, api: Api
) -> None:
    held_at = "2026-04-02T00:00:00Z"
    imported = {"held_at": held_at, "status": "closed", "address": "村口", "results": RESULTS}
    counts = [{"start": held_at, "count": 12}]
    deliver(
        [
            sample_events.activity("unknown", title="祭扫宣传", **imported),
            sample_events.activity("counted", title="运动会", head_counts=counts, **imported),
        ]
    )
    headings = ["活动主题", "开展地点", "参与志愿者（人）", "受益群众（人次）"]
    form = visitor(app, USER_ID, ORGANISER).get("/desk/registers/activities/columns").forms[0]
    form["name"] = "县里的表"
    form["file"] = Upload("表.xlsx", write_xlsx(headings, [], "表"))
    page = form.submit().follow()
    shown = [[cell.text for cell in row.select("th, td")] for row in page.html.select("tbody tr")]
    [table] = Document(io.BytesIO(page.click("Word").body)).tables
    for rows in (shown, [[cell.text for cell in row.cells] for row in table.rows]):
        assert ["祭扫宣传", "村口", "", "120"] in rows
        assert ["运动会", "村口", "12", "120"] in rows
    assert "参与志愿者（人）按签到或导入人数统计" in page.text
    [sheet] = read_sheets("x.xlsx", page.click("Excel").body)
    assert ["祭扫宣传", "村口", "", "120"] in [[*line.cells] for line in sheet.lines]
    items = api("GET", "registers/activities").json["items"]
    volunteers_by_title = {item["title"]: item["volunteers"] for item in items}
    assert (volunteers_by_title["祭扫宣传"], volunteers_by_title["运动会"]) == (None, 12)


def test_imported_activity_with_times_and_no_head_count_prints_no_number(
    app: Flask, visitor: Any, deliver: Deliver, api: Api
) -> None:
    start = datetime(2026, 4, 2, 1, tzinfo=UTC)
    deliver([sample_events.activity("timed", start, title="祭扫宣传", status="closed")])
    deliver([sample_events.credit("talk", MARCH, "li", 120)])
    browser = visitor(app, USER_ID, ORGANISER)
    form = browser.get("/desk/registers/activities/columns").forms[0]
    form["name"], form["columns"] = "短表", ["title", "volunteers", "people"]
    page = form.submit().follow()
    shown = [[cell.text for cell in row.select("th, td")] for row in page.html.select("tbody tr")]
    assert ["祭扫宣传", "", ""] in shown
    assert [all(row) for row in shown if row[0] == "普法讲座"] == [True]
    for row in page.html.select("thead tr, tbody tr"):
        assert ["number" in cell.get("class", ()) for cell in row.select("th, td")[1:]] == [
            True
        ] * 2
    [sheet] = read_sheets("x.xlsx", browser.get("/desk/registers/activities").click("Excel").body)
    assert [line.cells[6] for line in sheet.lines if "祭扫宣传" in line.cells] == [""]
    items = api("GET", "registers/activities").json["items"]
    [unknown] = [item for item in items if item["title"] == "祭扫宣传"]
    assert [unknown[name] for name in ("volunteers", "people", "yuan")] == [None] * 3


def test_organiser_selects_the_columns_of_a_layout(app: Flask, visitor: Any) -> None:
    form = visitor(app, USER_ID, ORGANISER).get("/desk/registers/courses/columns").forms[0]
    form["name"], form["columns"] = "短表", ["title", "learners"]
    page = form.submit().follow()
    assert [cell.text for cell in page.html.select("thead th")] == ["培训名称", "参训人次"]


RELEASED_HEADINGS = {
    "activities": "Day|Activity|Kind|Organisation|Sessions|Volunteers|People reached|Handed out|"
    "Given (yuan)",
    "courses": "Day|Course|Organisation|Learners",
    "teams": "Team|Organisation|Leaders|Since",
    "places": "Name|Organisation|Type|Address|Rooms|Opening hours|Keeper|Model place of|"
    "Model place until|Points of the standard|Sessions held|People reached|State",
    "projects": "Name|Organisation|First day|Day of the midway check|Day of closing|Budget (yuan)|"
    "Own funds in it (yuan)|Where the money comes from|Partner|Purpose|State|"
    "Spent in period (yuan)",
    "honours": "Day|Name|Honour|Level|Given by|Organisation",
}


@pytest.mark.parametrize("name", RELEASED_HEADINGS)
def test_exports_keep_their_released_headings(app, visitor, api, name):
    headings = RELEASED_HEADINGS[name].split("|")
    columns = api("GET", f"registers/{name}").json["columns"]
    assert [column["title"] for column in columns] == headings
    page = visitor(app, USER_ID, ORGANISER, language="en").get(f"/desk/registers/{name}")
    [sheet] = read_sheets("x.xlsx", page.click("Excel").body)
    assert [*sheet.lines[0].cells] == ["No.", *headings]


def test_exports_and_api_keep_the_released_wording_while_pages_use_the_new(app, visitor, api):
    api("POST", "places", {**PLACE, "title": "County", "level": "county"})
    register = api("GET", "registers/places").json
    assert register["title"] == "Places"
    assert ("County", "the county") in [(row["title"], row["level"]) for row in register["items"]]
    page = visitor(app, USER_ID, ORGANISER, language="en").get("/desk/registers/projects")
    assert page.html.select_one("td[data-label=Status]").text == "In progress"
    [sheet] = read_sheets("x.xlsx", page.click("Excel").body)
    assert sheet.lines[1].cells[-2] == "Under way"


@pytest.mark.parametrize("heading", ["Where the money comes from", "Funding source"])
def test_layouts_match_export_headings_and_page_labels(app, visitor, heading):
    browser = visitor(app, USER_ID, ORGANISER, language="en")
    form = browser.get("/desk/registers/projects/columns").forms[0]
    form["name"], form["file"] = "Short", Upload("x.xlsx", write_xlsx(["Name", heading], [], "x"))
    page = form.submit().follow()
    assert "no matching data" not in page.text
    assert [head.text for head in page.html.select("thead th")] == ["Name", "Funding source"]
    [sheet] = read_sheets("x.xlsx", page.click("Excel").body)
    assert [*sheet.lines[0].cells] == ["Name", heading]


def with_an_empty_sheet() -> bytes:
    out = io.BytesIO()
    with workbook(out) as book:
        fill_sheet(book, "表", ["甲", "乙"], [["1", "2"]])
        book.add_worksheet("Sheet2")
    return out.getvalue()


@pytest.mark.parametrize("content", [b"%PDF-1.7", b"", with_an_empty_sheet()])
def test_a_file_without_headings_is_refused(app: Flask, visitor: Any, content: bytes) -> None:
    form = visitor(app, USER_ID, ORGANISER).get("/desk/registers/courses/columns").forms[0]
    form["name"], form["file"] = "不行", Upload("表.xlsx", content)
    assert form.submit(status=422).html.select_one("#e-file")


def test_register_pages_need_an_organiser_and_a_known_register(app: Flask, visitor: Any) -> None:
    def status_of(grants: Any, url: str) -> int:
        return int(visitor(app, USER_ID, grants).get(url, expect_errors=True).status_code)

    assert status_of([("organiser", f"/{'e' * 24}/")], "/desk/registers") == 404
    assert status_of([], "/desk/registers") == 403
    assert status_of(ORGANISER, "/desk/registers") == 200
    assert status_of(ORGANISER, "/desk/registers/people") == 404


@pytest.mark.parametrize("name", RELEASED_HEADINGS)
def test_api_returns_the_registers_columns_and_rows(api: Api, name: str) -> None:
    register = api("GET", f"registers/{name}?year=2026").json
    assert {*register["items"][0]} == {column["name"] for column in register["columns"]}
    assert register["items"][0]["organisation"] == "青禾村"
    assert not api("GET", f"registers/{name}?year=2020").json["items"] or name == "places"


def test_api_refuses_unknown_registers_bad_queries_and_volunteers(api: Api) -> None:
    assert api("GET", "registers/nothing").status_code == 404
    assert api("GET", "registers/teams?year=26").status_code == 422
    assert api("GET", f"registers/teams?organisation_id={id_from('x')}").status_code == 404
    assert api("GET", "registers/teams", grants=()).status_code == 403


def test_team_page_shows_the_years_figures_to_coordinators(
    app: Flask, visitor: Any, deliver: Deliver
) -> None:
    """A back-entry is a credit without an attendance event. Only coordinators see the figures."""
    member = {"volunteer_id": id_from("li"), "team_ids": [id_from("team")]}
    deliver([sample_events.event(sample_events.volunteers.VolunteerChanged, **member)])
    deliver([sample_events.credit("talk", MARCH, "li", 120)])
    fragment_url = f"/registers/parts/teams/{id_from('team')}"
    page = visitor(app, USER_ID, [("coordinator", VILLAGE_PATH)]).get(fragment_url)
    assert "队员服务时长2小时参加过服务的队员1" in "".join(page.html.text.split())
    assert visitor(app, USER_ID, ORGANISER).get(fragment_url, status="*").body == b""


def test_a_register_is_in_date_order_with_totals_and_signature_lines(app, visitor, deliver):
    deliver([sample_events.activity("early", MARCH.replace(month=1), results=RESULTS)])
    page = visitor(app, USER_ID, ORGANISER).get("/desk/registers/activities")
    [sheet] = read_sheets("x.xlsx", page.click("Excel").body)
    _, first, second, total, signatures = (line.cells for line in sheet.lines)
    assert (first[1], second[1]) == ("2026-01-05", "2026-03-05")
    assert (total[0], total[5], total[7], total[9]) == ("合计", "3", "240", "1000")
    assert signatures[0].split()[:3] == [
        "填报单位（盖章）：青禾村",
        "填表人：",
        "审核人：",
    ]


@pytest.mark.parametrize("name", ["places", "projects"])
def test_an_earlier_year_lists_a_village_that_has_moved_away(api, deliver, clock, name):
    clock.now, other = datetime(2027, 6, 1, tzinfo=UTC), id_from("other town")
    moved = {
        "path": f"/{other}/{VILLAGE}/",
        "former_parents": [{"last_year": 2026, "parent_id": sample_events.TOWN}],
    }
    deliver(
        [
            event(volunteers.OrganisationChanged, organisation_id=other, path=f"/{other}/"),
            event(volunteers.OrganisationChanged, organisation_id=VILLAGE, revision=99, **moved),
        ]
    )
    for path, year, rows in (
        (sample_events.TOWN_PATH, 2026, 1),
        (sample_events.TOWN_PATH, 2027, 0),
        (f"/{other}/", 2026, 0),
    ):
        register = api("GET", f"registers/{name}?year={year}", None, [("coordinator", path)])
        assert len(register.json["items"]) == rows


def test_an_earlier_year_omits_venues_opened_since(api):
    assert api("GET", "registers/places?year=2025").json["items"] == []


def test_an_honour_given_in_january_is_in_the_register_of_the_year_that_it_is_for(
    app: Flask, visitor: Any, deliver: Deliver
) -> None:
    honour = {"honour_id": id_from("late"), "volunteer_id": USER_ID, "title": "助老之星"}
    awarded = sample_events.hours_rewards.HonourAwarded
    deliver([event(awarded, date="2026-01-09", for_year=2025, **honour)])
    browser = visitor(app, USER_ID, ORGANISER)
    [row] = browser.get("/desk/registers/honours?year=2025").html.select("tbody tr")
    assert "2026-01-09" in row.text
    assert "助老之星" not in browser.get("/desk/registers/honours?year=2026").text


def test_the_api_says_when_it_has_cut_a_register(api: Api, monkeypatch) -> None:
    assert api("GET", "registers/activities").json["is_truncated"] is False
    for module in (definition, service):
        monkeypatch.setattr(module, "MAX_ROWS", 1)
    assert api("GET", "registers/activities").json["is_truncated"] is True


@pytest.mark.parametrize("is_member_first", [False, True])
def test_an_undated_team_is_listed_from_its_first_members_year(api, deliver, is_member_first):
    team_id = id_from("undated")
    team = {"team_id": team_id, "organisation_id": VILLAGE, "status": "active", "founded_on": ""}

    def joined(since, revision):
        member = {"volunteer_id": id_from("li"), "team_ids": [team_id], "revision": revision}
        periods = [{"team_id": team_id, "since": since, "until": ""}]
        return event(volunteers.VolunteerChanged, team_periods=periods, **member)

    def count_by_year():
        paths = (f"registers/teams?year={year}" for year in (2024, 2025))
        return [len(api("GET", path).json["items"]) for path in paths]

    events = [event(volunteers.TeamChanged, revision=1, **team), joined("2025-03-01", 1)]
    if is_member_first:
        events.reverse()
    for each in events:
        deliver([each])
    assert count_by_year() == [0, 1]
    deliver([event(volunteers.TeamChanged, revision=2, name="新队名", **team)])
    assert count_by_year() == [0, 1]
    deliver([joined("2026-01-01", 2)])
    assert count_by_year() == [0, 0]


def test_a_downloaded_register_says_when_it_is_cut(app: Flask, visitor: Any, monkeypatch) -> None:
    for module in (definition, service):
        monkeypatch.setattr(module, "MAX_ROWS", 1)
    browser = visitor(app, USER_ID, ORGANISER)
    [sheet] = read_sheets("a.xlsx", browser.get("/desk/registers/activities?format=xlsx").body)
    assert "不作合计" in str(sheet.lines)
