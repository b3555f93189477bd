"""Import, export and archive a register's rows."""

import re
from decimal import Decimal

import pytest
from flask import g
from webtest import Upload

from services.registers.records.custom_registers.cases import import_writing, importing
from services.registers.workspace.annual_archives.api import list_papers
from services.registers.workspace.import_export.cases.jobs import run_imports
from shared.annual_archives.items import Scope
from tests.integration.registers.custom_registers.conftest import Workshops, problem
from tests.integration.registers.custom_registers.from_file_helpers import form_with
from tests.support.import_answers import agree_with
from tests.support.import_reviews import accept_proposals, words

UNTIDY = """共富工坊情况统计表,,,,,
序号,工坊名称,所在村,成立时间,产值（元）,类别
1,竹编坊,Hill,2019年,"35,000",手工
2,茶园,Lake,2026.3.8,1.2万元,种植(露天)
,,,,,
3,=豆腐坊,同上,/,,无
合计,,,,47000,
"""


def test_an_untidy_sheet_is_imported_once(workshops, county):
    job = workshops.import_table(UNTIDY)
    assert (job["state"], job["accepted"]) == ("done", 3), job
    assert workshops.figure("c3") == Decimal("4.7")
    assert (workshops.figure(office="Lake"), workshops.figure(half=1)) == (2, 2)
    assert workshops.names("word=无") == ["=豆腐坊"]
    assert workshops.import_table(UNTIDY)["repeated"] == 3
    county.merge("Hill", "River")
    assert workshops.import_table(UNTIDY.replace("Hill", "River"))["repeated"] == 3


@pytest.mark.parametrize("kind", ["xlsx", "csv"])
def test_an_export_fills_another_register_alike(county, kind):
    columns = ({"name": "档案", "kind": "volunteer"}, {"name": "结对", "kind": "organisation"})
    first, second = (Workshops(county, *columns, title=title) for title in ("甲台账", "乙台账"))
    first.add("=1+1", "County", c3="0.1234", c6=first.add_person("王芳"), c7=county.ids["Lake"])
    county.ok("County", f"{first.add(c2='2019-05', c5='007')}/end", {"day": "2026-01-05"})
    file = county.ok("County", f"{first.path}/export?format={kind}")
    assert first.import_table(file, f"a.{kind}")["repeated"] == 2
    second.import_table(file, f"a.{kind}")
    old, new = (county.ok("County", f"{row.path}/export?format=csv") for row in (first, second))
    without_ids = [re.sub(rb"R[0-9a-f]{24}", b"", export) for export in (old, new)]
    assert without_ids[0] == without_ids[1]
    assert b"'=1+1" in old


def test_another_unit_in_a_heading_is_a_question(county):
    register = Workshops(county, {"name": "面积", "kind": "number", "unit": "亩"})
    for heading in ("面积（英亩）", "面积（单位：株）", "面积（万元）"):
        assert problem(register.upload(f"名称,{heading}\n甲,2\n")) == "file-ambiguous"
    register.import_table("名称,面积（亩）,产值\n甲,2.5亩,3\n")
    assert (register.figure("c6"), register.figure("c3")) == (2.5, 3)


def test_a_row_after_a_gap_is_kept_though_no_column_is_required(workshops):
    workshops.change_column("c1", required=False)
    workshops.import_table("名称,镇（街道）\n甲,East\n,\n乙,West\n")
    assert workshops.names(by="West") == ["乙"]


@pytest.mark.parametrize(("cells", "figures"), [("4,,", (1, 4)), ("1,保留,2026-09-01", (0, 0))])
def test_a_known_name_with_other_values_can_update_its_row(workshops, county, cells, figures):
    row = workshops.add(office="County", c3=1, c5="保留")
    job = workshops.import_table(f"名称,产值,备注,退出日期\n竹编坊,{cells}\n", preview="true")
    path, choices = f"imports/{workshops.path}", job["questions"][0]["options"][0]["choices"]
    job = workshops.finish(
        county.call("County", f"{path}/{job['id']}/choices", {"choices": choices})
    )
    workshops.finish(county.call("County", f"{path}/{job['id']}/decision", {}))
    assert (workshops.figure(), workshops.figure("c3")) == figures
    assert workshops.values(row)["c5"] == "保留"


def test_a_preview_is_checked_again_after_the_definition_changes(workshops, county):
    upload = workshops.upload("名称,类别,地址\n甲,养殖,东街\n", preview="true")
    assert problem(workshops.change()) == "register-import-running"
    job = workshops.finish(upload)
    assert (job["refused"], job["ignored"]) == (1, ["地址"])
    workshops.change(
        columns=[workshops.columns["c4"] | {"choices": ["养殖", "无"]}, {"name": "地址"}]
    )
    decision = f"imports/{workshops.path}/{job['id']}/decision"
    assert county.refusal("County", decision, {}) == "columns-not-chosen"
    county.browser("County").get(f"{workshops.url}/import/{job['id']}")
    path = f"imports/{workshops.path}"
    run_imports(context=county.context)
    choices = agree_with(county.ok("County", f"{path}/{job['id']}")).to_json()
    job = workshops.finish(
        county.call("County", f"{path}/{job['id']}/choices", {"choices": choices})
    )
    decision = f"{path}/{job['id']}/decision"
    assert workshops.finish(county.call("County", decision, {}))["ignored"] == []
    assert workshops.names("word=东街") == ["甲"]


def test_a_file_beyond_the_limit_is_refused_whole(workshops, monkeypatch):
    monkeypatch.setattr(importing, "MAX_ROWS", 2)
    monkeypatch.setattr(import_writing, "MAX_ROWS", 2)
    job = workshops.import_table(UNTIDY)
    assert "up to 2 rows" in job["problems"][0]["en"]
    assert workshops.names() == []


def test_a_years_archive_holds_the_rows_that_count_in_it(workshops, county):
    workshops.add(c2="2025")
    workshops.add("茶园", c2="2026")
    with county.app.app_context():
        g.language_chosen = "zh"
        scope = Scope(county.ids["County"], 2025, county.identity("County"))
        [entry] = [row for row in list_papers(scope, county.context) if workshops.id in row.key]
        content = entry.load()
    assert [row[1] for row in content.sections[0].rows] == ["竹编坊"]
    assert "竹编坊" in content.attachments[0].read().decode()


def test_square_metres_are_read_in_any_spelling(county):
    register = Workshops(county, {"name": "面积", "kind": "number", "unit": "平方米"})
    register.import_table("名称,面积\n甲,120㎡\n乙,60平米\n丙,5m²\n")
    assert register.figure("c6") == 185


def test_a_rows_unknown_names_are_asked_together_and_may_stay_empty(county):
    columns = {"name": "结对方", "kind": "organisation"}, {"name": "带头人", "kind": "volunteer"}
    register = Workshops(county, *columns)
    job = register.import_table("名称,结对方,带头人\n甲,某公司,孙无名\n")
    assert [row["options"][-2]["en"] for row in job["questions"]] == ["Leave empty"] * 2


def test_a_village_fills_the_registers_own_column_and_need_not_be_an_organisation(county):
    register = Workshops(
        county, {"name": "所在村", "kind": "choice", "choices": ["Hill", "东丰村"]}
    )
    register.import_table("名称,村别\n甲,Hill\n乙,东丰\n")
    assert (register.figure(), register.figure(office="Hill")) == (2, 1)
    assert (register.names("word=Hill"), register.names("word=东丰村")) == (["甲"], ["乙"])


def test_unsure_columns_come_first_and_an_empty_one_is_named_and_leads_no_list(county):
    columns = [{"name": name} for name in ("机构", "当事人", "调解员")]
    columns.append({"name": "受理日期", "kind": "counting_date"})
    body = {"organisation_id": county.ids["County"], "title": "调解台账", "unit": "件"}
    body |= {"counting": "amount", "columns": columns}
    register_id = county.ok("County", "custom-registers", body)["custom_register_id"]
    url = f"/desk/registers/custom/{register_id}"
    browser = county.browser("County", "zh")
    form = form_with(browser.get(f"{url}/import"), "file")
    form["organisation_id"] = county.ids["County"]
    sheet = "受理时间,当事人,接待人\n2026-01-06,沈某,王秀英\n2026-01-08,姚某某,王秀英\n"
    form["file"] = Upload("a.csv", sheet.encode())
    page = form.submit().follow()
    ticks = [tick.has_attr("checked") for tick in page.html.select(".checklist input")]
    assert (ticks[0], ticks[-1]) == (False, True)
    page = accept_proposals(page)
    assert "机构、调解员。" in words(page.html.select_one("#empty-columns"))
    assert "正在导入" in page.forms["decide"].submit().follow().text
    run_imports(context=county.context)
    links = browser.get(url).html.select(".case-row th a")
    assert sorted(map(words, links)) == ["姚某某", "沈某"]
