"""A register takes its columns from a file, whose rows then need no second upload."""

from io import BytesIO

import pytest
from webtest import Upload

from services.registers.workspace.import_export.cases.jobs import run_imports
from shared.ids import new_id
from tests.integration.registers.custom_registers.conftest import problem
from tests.integration.registers.custom_registers.from_file_helpers import form_with
from tests.support.import_reviews import chips, press, question

LOANS = """2025年妇女小额贷款台账,,,,,
单位：元、人,,,,,
序号,所在村,借款人,身份证号,贷款金额,放款时间,备注
1,Hill,王秀英,330603197503120021,850000,3月5日,续贷
2,Lake,李桂兰,330603198004050042,1.5万,4.18,
合计,,,,865000,,
""".encode()


def upload(county, content=LOANS, by="County"):
    form = {"organisation_id": county.ids["County"], "file": (BytesIO(content), "a.csv")}
    headers = {"Authorization": f"Bearer {county.token(by)}"}
    client = county.app.test_client()
    return client.post("/api/v1/custom-registers/uploads", data=form, headers=headers)


def test_the_page_leads_from_a_file_to_the_review_of_its_rows(county):
    browser = county.browser("County", "zh")
    form = form_with(browser.get("/desk/registers/custom/new"), "file")
    form["file"] = Upload("a.csv", LOANS)
    page = form.submit().follow()
    assert "王秀英" in page.html.select_one("#preview").text
    assert "330603" not in page.text
    form = form_with(page, "title")
    form["columns.0.name"] = "姓名"
    form["columns.1.name"] = "本金"
    form["columns.1.unit"] = "万元"
    form["columns.3.is_hidden"] = True

    review = form.submit()
    run_imports(context=county.context)

    [register] = county.ok("County", "custom-registers")["items"]
    assert [column["name"] for column in register["columns"]] == ["姓名", "本金", "放款时间"]
    job_id = review.location.rpartition("/")[2]
    path = f"imports/custom-registers/{register['custom_register_id']}/{job_id}/review"
    rows = county.ok("County", path)["rows"]
    assert [row["text"]["zh"] for row in rows if row["result"] == "new"] == [
        "王秀英 · 85万元 · 2025-03-05 · Hill",
        "李桂兰 · 1.5万元 · 2025-04-18 · Lake",
    ]
    assert "已失效" in browser.get(page.request.url).text


def test_a_void_remark_is_asked_about_before_its_row_counts(county):
    table = "培训内容,经费（元）,备注\n家政,800,\n育婴,900,重复登记\n"
    page = review_new_register(county, table)
    assert question(page) == "育婴的备注是“重复登记”，是否导入？"
    assert "建议" not in page.html.select_one("#questions").text
    assert chips(press(page, "不导入", "#questions")) == ["新增 1", "不导入 1"]


def review_new_register(county, table):
    form = form_with(county.browser("County", "zh").get("/desk/registers/custom/new"), "file")
    form["file"] = Upload("培训台账.csv", table.encode())
    review = form_with(form.submit().follow(), "title").submit()
    run_imports(context=county.context)
    return review.follow()


@pytest.mark.parametrize("heading", ["走访情况", "成效"])
def test_a_row_that_was_called_off_is_asked_about_under_any_heading(county, heading):
    page = review_new_register(
        county, f"培训内容,经费（元）,{heading}\n家政,800,\n育婴,900,因雨取消\n"
    )
    assert question(page) == f"育婴的{heading}是“因雨取消”，是否导入？"


def test_ordinary_accounts_of_the_rows_and_the_registers_own_name_ask_nothing(county):
    rows = "".join(f"家政{n},800,讲了第{n}课,送米油{n}份\n" for n in range(12))
    page = review_new_register(
        county, f"脱贫户培训登记表\n培训内容,经费（元）,准备情况,走访情况\n{rows}"
    )
    assert (question(page), chips(page)[0]) == ("", "新增 12")


def test_a_file_serves_its_uploader_once_and_a_retry_adds_nothing(county):
    body = upload(county).json["definition"]
    elsewhere = body | {"organisation_id": county.ids["East"]}
    assert county.refusal("East", "custom-registers", elsewhere) == "register-file-gone"
    key = new_id()

    first = county.ok("County", "custom-registers", body, key=key)

    assert county.ok("County", "custom-registers", body, key=key) == first
    again = body | {"title": "另一本"}
    assert county.refusal("County", "custom-registers", again) == "register-file-gone"
    assert county.database.custom_registers.count_documents({}) == 1
    assert county.database.imports.distinct("_id", {"file": {"$ne": None}}) == [first["import_id"]]


def test_a_refused_or_expired_file_is_not_kept(county):
    assert problem(upload(county, b"")) == "not-a-table"
    assert upload(county, by="East").status_code == 403
    assert county.database.imports.count_documents({}) == 0
    body = upload(county).json["definition"]

    county.context.clock.advance(days=1)
    run_imports(context=county.context)

    assert county.refusal("County", "custom-registers", body) == "register-file-gone"
    assert county.database.imports.count_documents({"file": {"$ne": None}}) == 0
