"""A coordinator reviews a list of people in her own table. The town has the village 和平村."""

import pytest
from webtest import Upload

from shared.imports.review import model, repairs
from shared.privacy.erasure import ServiceData, erase
from shared.privacy.redaction import Redactor
from shared.storage.inventory import Inventory
from tests.integration.imports.lists import TOWN, VILLAGE
from tests.integration.volunteers.browsing import form_with
from tests.support.import_reviews import (
    chips,
    press,
    question,
    row_numbers,
    save,
    send,
    words,
)
from tests.support.pages import open_browser

HREF = "/office/people/import"
UNTIDY = """幸福镇巾帼志愿者花名册
序号,姓名,联系电话,所在村,备注
1,周阿妹,139 0000 1201,和平村,
2,赵小红,13900001203,和屏村,
3,吴杏珍,1390000120,和平村,
4,徐美华,13900001207,和屏村,
5,杨丽,13900001208,和平村,已退出
6,沈菊英,13900001202,和平,周末有空
7,马 兰,,和平村,无手机
8,孙晓霞,139-0000-1209,和平村委会,
9,陈桂芳,13900001210,同上,周三不行
10,钱美娟,１３９００００１２１１,和平村,
11,朱秀英,/,和平村,党员
12,何静,13900001213,和平村,
13,冯月华,+86 13900001214,和平村,
14,蒋丽萍,13900001215,和平村,会急救
15,韩金凤,13900001216,和平村,
合计,15人
"""
PLAIN = "姓名,出生年月\n王兰,1970年5月\n李梅,1971年6月\n"
RECOMMENDED = f"沈桂芳推荐的名单\n{PLAIN}"


@pytest.fixture
def browser(volunteers):
    token = volunteers.headers["Authorization"].removeprefix("Bearer ")
    return open_browser(volunteers.client.application, token)


def upload(browser, text):
    form = form_with(browser.get(HREF), "file")
    form["organisation_id"] = TOWN
    form["file"] = Upload("花名册.csv", text.encode())
    return form.submit().follow()


def stored(volunteers):
    volunteers.work()
    return {person["name"]: person for person in volunteers.store.database["people"].find()}


def texts(page, selector):
    return [words(element) for element in page.html.select(selector)]


def test_an_untidy_list_of_fifteen_takes_eight_steps(volunteers, browser):
    """She chooses the file, uploads it, answers twice, corrects, saves, ticks and imports."""
    page = upload(browser, UNTIDY)
    assert chips(page) == ["新增 11", "待确认 3", "需修改 1", "不导入 1"]
    remarks = ["周末有空", "无手机", "周三不行", "党员", "会急救"]
    assert texts(page, ".doubtful-cell") == ["和屏村", "和屏村", "已退出"]
    assert {f"备注：{remark}" for remark in remarks} <= set(texts(page, "#prose li"))
    assert texts(page, "#row-5 .status") == ["手机号少1位"]
    assert question(page) == "杨丽的备注是“已退出”，是否导入？"
    assert "和屏村" in texts(page, ".next-question")[0]
    assert "decide" not in page.forms

    page = press(page, "不导入", "#questions")
    assert texts(page, ".asked") == ["和屏村", "和屏村"]
    assert "涉及赵小红、徐美华" in texts(page, ".question")[0]
    assert texts(page, "#decide button") == ["先导入 11 人"]
    page = save(press(page, "和平村 读音相同", "#questions"), cell_5_2="13900001205")
    assert chips(page) == ["新增 14", "不导入 2"]

    form = page.forms["decide"]
    assert not form["consent_and_adults"].checked
    form["consent_and_adults"] = True
    form.submit()
    people = stored(volunteers)
    assert (len(people), "杨丽" in people) == (14, False)
    assert people["吴杏珍"]["phone"] == "+8613900001205"
    assert all(person["adult"] for person in people.values())


def test_a_forms_export_needs_no_answer(volunteers, browser):
    page = upload(
        browser,
        "1、您的姓名,2、手机号码,3、家庭住址,4、什么时候有空\n"
        "王兰（队长）,13900001201/13900001202,幸福镇和平村3组,周末\n"
        "李梅,13900001203,县城花园小区2幢,\n"
        "周红,13900001204,和平,\n"
        "周红,13900001204,和平村（租住）,\n",
    )
    assert (question(page), "花名册.csv · 4 行" in page.text) == ("", True)
    page.forms["decide"]["consent"] = True
    page.forms["decide"].submit()
    people = stored(volunteers)
    homes = {name: person["organisation_id"] for name, person in people.items()}
    assert homes == {"王兰": VILLAGE, "李梅": TOWN, "周红": VILLAGE}
    assert people["王兰"]["phone"] == "+8613900001201"
    assert (
        volunteers.store.office_notes.opened(people["王兰"])["office_notes"][0]["text"]
        == "空闲时间：周末\n队长\n其他电话：13900001202"
    )


def test_rows_that_add_to_known_people_are_not_counted_as_new(volunteers, browser):
    volunteers.run_import("姓名,手机,同意\n王兰,13900001201,是\n李梅,13900001202,是\n")
    known = "姓名,手机,备注\n王兰,13900001201,会急救\n李梅,13900001202,会开车\n"
    assert chips(upload(browser, known)) == ["补充资料 2"]
    page = upload(browser, f"{known}周红,13900001203,\n")
    assert chips(page) == ["新增 1", "补充资料 2"]
    page = browser.get(page.request.path, {"show": "updated"})
    assert texts(page, "tbody .status .badge") == ["补充资料"] * 2


def test_an_answer_from_a_mapping_file_is_recalled_in_words(volunteers, browser):
    table = "姓名,手机,服务队,同意\n周红,13900001205,助老队,是\n"
    volunteers.run_once(table, 'answers = { "new teams" = "create" }', remembered="true")
    page = upload(browser, table)
    assert texts(page, "#choices .choice") == ["是否新建还不存在的服务队？ → 新建这些服务队"]
    page = browser.get(page.request.path, {"lang": "en"})
    assert texts(page, "#choices .choice")[0].endswith("→ Create these teams")


def test_an_answer_that_is_taken_back_is_asked_again(browser):
    page = press(upload(browser, UNTIDY), "下一项")
    asked = question(page)
    page = press(page, "和平村", "#questions")
    assert question(page) != asked
    assert question(press(page, "撤销", "#choices")) == asked


def test_nobody_is_imported_without_the_declaration_of_consent(volunteers, browser):
    page = upload(browser, PLAIN)
    assert chips(page) == ["新增 2"]
    assert "请先在页面底部勾选" in page.forms["decide"].submit().follow().text
    decision = f"{volunteers.path}/{page.request.path.rpartition('/')[2]}/decision"
    volunteers.client.post(decision, json={"accept_valid": True}, headers=volunteers.headers)
    assert stored(volunteers) == {}


def test_consent_can_be_declared_without_ages(volunteers, browser):
    form = upload(browser, "姓名,性别\n王兰,女\n").forms["decide"]
    form["consent"] = True
    form.submit()
    assert not stored(volunteers)["王兰"].get("adult")


def test_an_unused_heading_keeps_only_some_rows_and_brings_them_back(browser):
    page = upload(browser, "姓名,毕业院校类型\n王兰,高中\n李梅,本科\n周红,高中\n陈英,初中\n")
    settings = press(page, "毕业院校类型: 按内容筛选")
    assert texts(settings, ".filter-value label") == [
        "高中 （2 行）",
        "本科 （1 行）",
        "初中 （1 行）",
    ]
    refused = send(settings, keep_1_0=False, keep_1_1=False, keep_1_2=False)
    assert (refused.status_int, "请至少勾选一项" in refused.text) == (422, True)
    page = press(settings, "只要这些: 本科")
    assert chips(page) == ["新增 1", "不导入 3"]
    assert chips(save(press(page, "毕业院校类型: 按内容筛选"), keep_1_0=True)) == [
        "新增 3",
        "不导入 1",
    ]


def test_a_long_sheet_opens_at_its_question_and_is_filtered_across_pages(browser, monkeypatch):
    rows = [f"王兰,{'某天' if n % 2 else 1970},13800138{n:03},女" for n in range(120)]
    rows[110] = "李梅,1971,13900139000,女士们"
    page = upload(browser, "\n".join(["姓名,出生年月,手机号,性别", *rows]))
    monkeypatch.setattr(repairs, "STATUSES", "absent")  # as in a review that 0.5 stored
    assert chips(browser.get(page.request.path)) == chips(page)
    monkeypatch.setattr(repairs, "STATUSES", model.STATUSES)
    assert (question(page), row_numbers(page)[0]) == ("“女士们”指的是哪一项？", 102)
    last = press(press(page, "需修改"), "下一页")
    assert row_numbers(last) == [*range(103, 122, 2)]
    page = save(last, cell_121_1="1980", go="table=0&page=3")  # leaving the page saves the edit
    assert texts(page, "#row-121 .edited") == ["1980 已修改"]


def test_a_discarded_preview_loses_its_file(volunteers, browser):
    page = upload(browser, PLAIN)
    form = page.forms["discard"]
    for _ in range(2):
        sent = browser.post(form.action, [*form.submit_fields(), ("discard", "on")])
        assert "已放弃，没有导入" in sent.follow().text
    database = volunteers.store.database
    assert not database["imports"].find_one({"file": {"$exists": True}})
    assert not database["imports_reviews"].find_one()
    assert "这次导入已放弃" in browser.get(page.request.path).text
    page.forms["decide"]["consent"] = True
    page.forms["decide"].submit(status=409)
    assert stored(volunteers) == {}


def test_discarding_removes_unused_text(volunteers, browser):
    page = upload(browser, RECOMMENDED)
    job_id = page.request.path.rpartition("/")[2]
    assert "沈桂芳" in str(volunteers.job(job_id)["unused_text"])
    form = page.forms["discard"]
    browser.post(form.action, [*form.submit_fields(), ("discard", "on")])
    assert volunteers.job(job_id)["unused_text"] == []


def test_an_erasure_removes_her_name_from_unused_text(volunteers, browser):
    job_id = upload(browser, RECOMMENDED).request.path.rpartition("/")[2]
    assert "沈桂芳" in str(volunteers.job(job_id)["unused_text"])
    data = ServiceData("volunteers", volunteers.store.database, Inventory(personal=()), (), "")
    erase(data, Redactor(["erased-id"], [], names=["沈桂芳"]))
    assert "沈桂芳" not in str(volunteers.job(job_id))


def test_a_colleagues_newer_or_confirmed_preview_is_not_discarded(volunteers, browser):
    def discard(page):
        url = f"{volunteers.path}/{page.request.path.rpartition('/')[2]}/decision"
        return volunteers.client.post(url, json={"discard": True}, headers=volunteers.headers)

    first = upload(browser, PLAIN)
    second = save(first, cell_2_0="王岚")
    assert discard(first).json["type"] == "/problems/preview-replaced"
    second.forms["decide"]["consent"] = True
    second.forms["decide"].submit()
    assert discard(second).json["type"] == "/problems/preview-confirmed"
    assert stored(volunteers).keys() == {"王岚", "李梅"}
    assert discard(upload(browser, PLAIN)).json["discarded_at"]


def test_a_form_sent_twice_counts_once_and_a_wrong_phone_can_be_emptied(volunteers, browser):
    rows = "王兰,13900001201,周六\n李梅,1390000120,\n王兰,13900001201,周日也行\n"
    page = upload(browser, f"姓名,手机号,备注\n{rows}")
    assert chips(page) == ["新增 1", "补充资料 1", "需修改 1"]
    assert texts(page, "#decide button") == ["先导入 1 人"]
    assert "清空该单元格" in texts(page, "#reason-3")[0]
    assert texts(save(page, cell_3_1=""), "#decide button") == ["导入这 2 人"]
