"""A rota goes into a month: as a draft, as attendance to confirm, or into the list of the rest."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from io import BytesIO

import pytest
from webtest import Upload

from services.activities.staffing.duties.operations.days import keep_duties
from services.activities.store.inventory import INVENTORY
from shared.privacy.reports import NameRedactor
from shared.spreadsheets import write_xlsx
from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.duties.office import DECEMBER, JANUARY, times
from tests.integration.activities.duties.rota_office import NAMES, RotaOffice
from tests.integration.activities.samples import PATHS, TOWN
from tests.support.workbooks import build_workbook, parse_rows

TWO_SHIFTS = times("08:30-11:30", "14:00-17:00")


def reasons(rota):
    return [(row["kind"], item["name"]) for row in rota["unplaced"] for item in row["items"]]


def test_a_holiday_is_named_as_the_reason_for_no_shift(service):
    duty = RotaOffice(service)
    [group] = duty.paste("1月1日 沈桂芳", JANUARY)["unplaced"]
    assert group["text"] in (
        "1月1日是元旦假期，不值班。",
        "There is no duty on 1 Jan (New Year's Day).",
    )


def test_an_upload_is_drafted_resolved_and_undone_in_the_month(service):
    duty = RotaOffice(service, times=TWO_SHIFTS)
    service.put_volunteer(name="钱红")
    rows = [
        ["12月2日", "沈桂芳", "顾玉兰(请假)"],
        ["12月4日", "钱红", "陶春美"],
        ["12月5日", "沈桂芳", ""],
    ]
    page = organiser_browser(service).get(duty.url).click("导入值班表")
    assert "导入可以撤销" in main_text(page)
    form = page.forms["rota"]
    assert "只选一种方式" in main_text(form.submit(status=422))
    form["file"] = Upload("值班表.xlsx", write_xlsx(["日期", "上午", "下午"], rows, "12月"))

    page = form.submit().follow()
    assert duty.seats() == ["2 沈桂芳 drafted", "4 钱红 drafted"]
    assert "已加入值班人员：钱红" in main_text(page)
    assert "名单上没有“陶春美”，这是谁？ C3 陶春美 12月4日 下午" in main_text(page)
    assert "当天没有这个班次" in main_text(page)
    question = next(form for form in page.forms.values() if "value" in form.fields)
    question.submit("value", value=duty.people["陶春梅"]).follow()
    assert duty.seats() == ["2 沈桂芳 drafted", "4 钱红 drafted", "4pm 陶春梅 drafted"]
    assert duty.messages() == []
    assert duty.paste("12月7日下午 陶春美")["drafted"] == 1, "the spelling is remembered"

    for rota in duty.rotas():
        duty.do("undo", rota)
    assert duty.seats() == []
    assert len(duty.ok("GET", "/people")["items"]) == len(NAMES)
    assert service.store.remembered_names.rows.count_documents({}) == 0


def test_each_doubt_is_one_question_and_places_nothing_until_answered(service):
    duty = RotaOffice(service, times=TWO_SHIFTS)
    twins = [service.put_volunteer(name="王芳", phone=f"+861370001000{n}") for n in (1, 2)]
    duty.ok("POST", "/people", {"volunteer_ids": twins})
    text = (
        "12月2日 沈桂芳\n12月4日 顾玉兰\n12月7日(周三)上午 陶春梅\n12月11日上午 王芳\n"
        "12月14日上午 王芳13700010002 带班：沈桂芳\n12月16日下午 顾玉兰(待定)\n1月4日全天 沈桂芳\n"
        "12月18日全天 陶春梅\n注：12月18日下午陶春梅请假"
    )
    rota = duty.paste(text)
    assert duty.seats() == ["14 王芳 drafted", "18 陶春梅 drafted"]
    kinds = [row["kind"] for row in rota["questions"]]
    assert kinds == ["month", "weekday", "role", "shift", "person", "remark"]

    rota = duty.answer(rota, "month", value="there")
    rota = duty.answer(rota, "weekday", value="weekday")
    rota = duty.answer(rota, "role", value="skip")
    rota = duty.answer(rota, "shift", "14:00")
    rota = duty.answer(rota, "person", value=twins[0])
    key = rota["questions"][0]["key"]
    rota = duty.answer(rota, "remark", value="yes")

    assert [seat.removesuffix(" drafted") for seat in duty.seats()] == [
        *("2pm 沈桂芳", "4pm 顾玉兰", "9 陶春梅", "11 王芳", "14 王芳", "16pm 顾玉兰", "18 陶春梅")
    ]
    assert duty.seats(JANUARY) == ["4 沈桂芳 drafted", "4pm 沈桂芳 drafted"]
    assert {*reasons(rota)} == {("role", "沈桂芳"), ("moved", "沈桂芳"), ("off", "陶春梅")}
    late = {"rota_id": rota["rota_id"], "key": key, "value": "skip"}
    assert duty.call("POST", f"/months/{DECEMBER}/rotas/answers", late).status_code == 409


def test_an_outdated_title_two_posts_and_an_unknown_mark_are_asked_in_english(service):
    duty = RotaOffice(service, times=TWO_SHIFTS)
    rows = ["11月值班表", "姓名\t岗位\t2\t4\t7", "沈桂芳\t儿童之家\t上", "钱红\t妇女之家\t△\t下\t△"]
    rota = duty.answer(duty.paste("\n".join(rows)), "month", value="here")
    rota = duty.answer(rota, "place", "妇女之家")
    rota = duty.answer(rota, "mark", "08:30")

    page = organiser_browser(service, "en").get(duty.url)
    form = next(form for form in page.forms.values() if "person" in form.fields)
    form["person"] = "孙丽萍"
    assert "孙丽萍" in form.submit(status=422).html.select_one("#trouble").text
    service.put_volunteer(name="钱红")
    duty.do("place", rota)

    assert duty.seats() == ["2 钱红 drafted", "4pm 钱红 drafted", "7 钱红 drafted"]
    assert duty.do("close", rota)["unplaced"] == []
    assert "钱红" not in str(service.store.duty_rotas.rows.find_one())


def test_a_corrected_rota_replaces_people_and_its_undo_drafts_them_back(service):
    duty = RotaOffice(service, places=1)
    text = "12月2日 沈桂芳\n12月4日 顾玉兰"
    duty.paste(text)
    duty.act("confirm", {})
    assert duty.paste(text)["drafted"] == 0
    browser = organiser_browser(service)
    form = browser.get(duty.url).click("导入值班表").forms["rota"]
    form["file"] = Upload("a.xlsx", browser.get(duty.url).click("导出 Excel").body)
    form.submit()
    [exported] = [rota for rota in duty.rotas() if rota["file_name"]]
    assert (exported["drafted"], exported["questions"], exported["unplaced"]) == (0, [], [])

    rota = duty.paste("12月2日 陶春梅\n12月4日 顾玉兰请假\n12月7日 沈桂芳 顾玉兰")
    assert ("refused", "顾玉兰") in reasons(rota)
    rota = duty.answer(rota, "replace", value="yes")
    duty.act("confirm", {})
    assert duty.seats() == ["2 陶春梅 confirmed", "7 沈桂芳 confirmed"]

    duty.do("undo", rota)
    assert duty.seats() == [
        *("2 陶春梅 removing", "2 沈桂芳 drafted", "4 顾玉兰 drafted", "7 沈桂芳 removing")
    ]


def test_a_notified_month_is_imported_again_after_its_undo(service):
    duty = RotaOffice(service, places=1)
    days = [int(row["start"][8:10]) for row in duty.rows()]
    text = "\n".join(f"12月{day}日 {NAMES[day % 3]}" for day in days)
    rota = duty.paste(text)
    duty.act("confirm", {})
    notified = duty.seats()
    assert len(notified) == len(days)

    duty.do("undo", rota)
    rota = duty.paste(text)
    assert (duty.seats(), rota["unplaced"]) == (notified, []), "the undo was only a draft"

    duty.do("undo", rota)
    duty.act("confirm", {})
    assert duty.seats() == []
    rota = duty.paste(text)
    duty.act("confirm", {})
    assert (duty.seats(), rota["unplaced"]) == (notified, [])

    first, second, *_ = sorted(service.sign_ups(), key=lambda row: row["start"])
    service.request("POST", f"/sign-ups/{first['_id']}/withdraw", by=first["volunteer_id"])
    path = f"/sign-ups/{second['_id']}/withdraw"
    service.request("POST", path, {"reason": "本人来电"}, by=service.organiser_headers())
    assert reasons(duty.paste(text)) == [("refused", first["name"]), ("refused", second["name"])]


def test_only_what_may_be_a_lost_shift_counts_as_not_placed(service):
    duty = RotaOffice(service)
    duty.paste("12月值班表\n姓名\t2\t4\t5\n沈桂芳\t√\t假\t√\n注：时间9:00-11:30，有事联系顾玉兰。")

    lost, rest = organiser_browser(service).get(duty.url).html.select(".rota-more")

    assert lost.summary.text == "1处未排入"
    assert [item.text for item in lost.select("li")] == ["D3 沈桂芳 12月5日 √"]
    assert [item.text.strip() for item in rest.select("li")] == [
        "A4 顾玉兰",
        "C3 沈桂芳 12月4日 假",
    ]


def test_past_days_wait_as_attendance_and_leave_is_unticked(service):
    duty = RotaOffice(service)
    for day in (2, 4):
        duty.assign(day, duty.people["沈桂芳"])
    duty.act("confirm", {})
    start = service.sign_ups()[0]["start"].replace(day=8)
    service.clock.advance(seconds=(start - service.clock.now).total_seconds())
    rota = duty.paste(
        "12月2日 沈桂芳请假，顾玉兰替\n12月4日 9:00-11:00 陶春梅\n12月7日 顾玉兰\n12月9日 陶春梅"
    )
    assert (rota["to_confirm"], rota["drafted"]) == (3, 1)

    def places():
        sheet = duty.ok("GET", f"/months/{DECEMBER}/attendance")["shifts"]
        return [(p["name"], p["state"], p["came"]) for row in sheet for p in row["places"]]

    browser = organiser_browser(service)
    page = browser.get(duty.url).click("核对考勤")
    assert [(name, came) for name, _, came in places()] == [
        *(
            ("沈桂芳", False),
            ("顾玉兰", True),
            ("沈桂芳", False),
            ("陶春梅", True),
            ("顾玉兰", True),
        )
    ]
    form = page.forms["sheet-form"]
    form[page.html.select("input[name^='came.']")[-1]["name"]].checked = False
    form["reason"] = "已对照值班表"
    assert "已提交2人次" in main_text(form.submit().follow())
    marks = service.store.database["attendance_marks"].find({"kind": "present"})
    lengths = sorted(mark["check_out_at"] - mark["check_in_at"] for mark in marks)
    assert lengths == [timedelta(minutes=120), timedelta(minutes=150)]

    submitted = places()
    assert [state for _, state, _ in submitted] == ["pending"] * 4
    duty.do("undo", rota)
    assert places() == submitted

    duty.paste("12月7日 陶春梅")
    service.clock.advance(days=61)
    keep_duties(context=service.context)
    assert duty.rotas() == []
    assert places() == submitted


def test_overlapping_imports_take_their_people_along_when_undone(service):
    duty = RotaOffice(service, weekdays=["mon", "tue", "wed", "thu", "fri", "sat", "sun"])
    service.put_volunteer(name="钱红")
    text = "12月2日 钱红 带班：孙书记\n12月4日 逄小妮(临时帮忙)\n1月4日 钱红\n注：钥匙找沈桂芳领取"
    first = duty.paste(text)
    assert [row["kind"] for row in first["questions"]] == ["month", "person"]
    assert reasons(first) == [("leader", "孙书记"), ("note", "沈桂芳")]
    page = organiser_browser(service).get(duty.url)
    assert "每天 09:00" in main_text(page)
    question = next(form for form in page.forms.values() if "value" in form.fields)
    assert question.submit("value", value="there").location.endswith(DECEMBER)
    second = duty.paste("12月7日 钱红")

    [part] = duty.rotas(JANUARY)
    duty.act("rotas/undo", {"rota_id": part["rota_id"]}, JANUARY)
    [first] = [rota for rota in duty.rotas() if rota["rota_id"] == first["rota_id"]]
    assert ("month", "钱红") in reasons(first)
    duty.do("undo", first)
    assert len(duty.ok("GET", "/people")["items"]) == len(NAMES) + 1
    duty.do("undo", second)
    assert len(duty.ok("GET", "/people")["items"]) == len(NAMES)


def test_two_people_who_import_at_once_place_and_add_her_once(service):
    duty = RotaOffice(service)
    service.put_volunteer(name="钱红")
    app = service.client.application
    headers = service.organiser_headers()

    def paste(text):
        url = f"/api/v1{duty.path}/months/{DECEMBER}/rotas"
        return app.test_client().post(url, json={"text": text}, headers=headers).status_code

    with ThreadPoolExecutor(2) as pool:
        assert list(pool.map(paste, ["12月2日 钱红"] * 2)) == [200, 200]

    assert duty.seats() == ["2 钱红 drafted"]
    assert sorted(rota["drafted"] for rota in duty.rotas()) == [0, 1]
    assert service.store.duty_entries.rows.count_documents({"kind": "member"}) == len(NAMES) + 1


def test_an_organiser_finds_nobody_outside_her_organisations(service):
    duty = RotaOffice(service)
    stranger = service.put_volunteer(name="钱红", organisation_path="/" + "ee" * 12 + "/")
    headers = service.organiser_headers(PATHS[TOWN])
    path = f"{duty.path}/months/{DECEMBER}/rotas"

    [rota] = service.request("POST", path, {"text": "12月2日 钱红"}, by=headers).json["items"]

    [question] = rota["questions"]
    assert [option["value"] for option in question["options"]] == ["skip"]
    body = {"rota_id": rota["rota_id"], "key": question["key"], "value": stranger}
    assert service.request("POST", f"{path}/answers", body, by=headers).status_code == 422
    assert service.request("POST", path, {"text": "谢谢大家"}, by=headers).status_code == 422
    [stored] = service.store.duty_rotas.rows.find()
    assert "钱红" not in str(NameRedactor(["钱红"], []).redact_report(INVENTORY.reports[0], stored))


def upload(duty, *rows, language="zh"):
    """Paste rows of cells on the page, and return the month's page."""
    form = (
        organiser_browser(duty.service, language)
        .get(duty.url.replace("?", "/import?"))
        .forms["rota"]
    )
    form["text"] = "\n".join(rows).replace("|", "\t")
    return form.submit().follow()


def tick(page, *days, status=None):
    form = next(form for form in page.forms.values() if "days" in form.fields)
    form["days"] = [f"{DECEMBER}-{day:02}" for day in days]
    return form.submit(status=status)


def test_ticked_days_replace_those_that_an_unread_exception_inverts(service):
    duty = RotaOffice(service)
    rows = ("12月值班表", "时间|值班人", "12月1日-9日（周末除外）|沈桂芳")
    page = upload(duty, *rows)
    assert "“12月1日-9日(周末除外)”指哪几天" in main_text(page)
    assert duty.seats() == []
    assert "请选择其中一项" in main_text(tick(page, status=422))

    tick(page, 2, 4).follow()
    assert duty.seats() == ["2 沈桂芳 drafted", "4 沈桂芳 drafted"]

    [rota] = duty.rotas()
    again = duty.paste("\n".join(rows).replace("|", "\t"))
    assert again["questions"] == [], "the ticks are remembered within their month"
    duty.do("undo", rota)
    assert upload(duty, *rows).html.select(".rota-question"), "an undo forgets its answers"


def test_a_day_that_may_have_lost_its_zero_is_asked_about(service):
    duty = RotaOffice(service)
    rows = ("12月值班表", "日期|值班人", "12.2|沈桂芳", "12.28|顾玉兰")
    pasted = duty.paste("\n".join(rows).replace("|", "\t"))
    assert (len(pasted["questions"]), pasted["drafted"]) == (1, 1)
    duty.do("undo", pasted)

    page = upload(duty, *rows)
    assert "表格软件会把 12.20 存成 12.2" in main_text(page)
    assert duty.seats() == ["28 顾玉兰 drafted"]
    tick(page, 18).follow()
    assert duty.seats() == ["18 沈桂芳 drafted", "28 顾玉兰 drafted"]


def test_days_that_their_cell_contradicts_cannot_be_accepted_as_read(service):
    duty = RotaOffice(service)
    page = upload(duty, "12月值班表", "时间|值班人", "每周五（11日除外）|沈桂芳")
    [rota] = duty.rotas()
    [question] = rota["questions"]
    as_read = {"rota_id": rota["rota_id"], "key": question["key"], "value": "yes"}
    assert duty.call("POST", f"/months/{DECEMBER}/rotas/answers", as_read).status_code == 422

    tick(page, 4, 18, 25).follow()
    assert duty.seats() == [f"{day} 沈桂芳 drafted" for day in (4, 18, 25)]


def test_the_meaning_of_a_mark_is_remembered(service):
    duty = RotaOffice(service, times=TWO_SHIFTS)
    duty.answer(duty.paste("12月值班表\n姓名\t2\t4\t7\n沈桂芳\t◎\t\t上"), "mark", value="all")

    rota = duty.paste("1月值班表\n姓名\t4\t6\t8\n顾玉兰\t◎\t\t上", JANUARY)

    assert (rota["questions"], rota["drafted"]) == ([], 3)


def test_each_unread_heading_is_one_question_about_its_column(service):
    duty = RotaOffice(service)
    rota = duty.paste("12月值班表\n星期\t上半月\t下半月\n周一\t沈桂芳\t顾玉兰\n周三\t陶春梅\t")
    first, second = rota["questions"]
    assert {item["name"] for item in first["items"]} == {"沈桂芳", "陶春梅"}
    tuesday = {"rota_id": rota["rota_id"], "key": first["key"], "days": [f"{DECEMBER}-08"]}
    assert duty.call("POST", f"/months/{DECEMBER}/rotas/answers", tuesday).status_code == 422

    duty.do("answers", rota, key=first["key"], days=[f"{DECEMBER}-07", f"{DECEMBER}-09"])
    rota = duty.do("answers", rota, key=second["key"], value="skip")

    assert (duty.seats(), rota["questions"]) == (["7 沈桂芳 drafted", "9 陶春梅 drafted"], [])
    assert len(duty.do("answers", rota, key=second["key"])["questions"]) == 1


def test_the_api_asks_about_sheet_names_as_the_page_does(service):
    duty = RotaOffice(service)
    old, new = (parse_rows(f"12月值班表|日期,值班人|2日,{name}|4日,陶春梅") for name in NAMES[:2])

    def send(book):
        url = f"/api/v1{duty.path}/months/{DECEMBER}/rotas/files"
        form = {"file": (BytesIO(build_workbook(book)), "值班表.xlsx")}
        client = service.client.application.test_client()
        [rota] = client.post(url, data=form, headers=service.organiser_headers()).json["items"]
        return rota

    rota = send({"调整后": new})
    assert rota["drafted"] == 0
    rota = duty.answer(rota, "text", value="yes")
    assert (rota["questions"], rota["drafted"]) == ([], 2)
    duty.do("undo", rota)

    rota = send({"原表（作废）": old, "调整后": new})
    assert duty.seats() == []
    duty.answer(duty.answer(rota, "text", value="skip"), "text", value="yes")
    assert duty.seats() == ["2 顾玉兰 drafted", "4 陶春梅 drafted"]


def test_a_note_holds_back_only_its_day(service):
    duty = RotaOffice(service)
    rota = duty.paste("12月值班表\n周一：沈桂芳\n注：12月14日外出活动，暂停值班一天。")

    assert duty.seats() == [f"{day} 沈桂芳 drafted" for day in (7, 21, 28)]
    assert [len(question["items"]) for question in rota["questions"]] == [1]


def test_only_the_page_asks_about_a_remark_and_neither_about_prose(service):
    duty = RotaOffice(service)
    rows = ["12月防溺水值班表", "日期|值班人|备注", "2日|沈桂芳|带钥匙", "奉献友爱互助进步"]
    page = upload(duty, *rows, language="en")
    [question] = page.html.select(".rota-question")
    assert "防溺水" in page.html.select_one(".rota-unused").text
    assert "带钥匙" in question.text
    assert "奉献友爱" in page.html.select_one(".rota-unused").text
    assert duty.seats() == []

    rota = duty.paste("12月防溺水值班表\n4日 顾玉兰")
    assert (rota["questions"], rota["drafted"]) == ([], 1)
    assert [(row["words"], row["governs"]) for row in rota["unused_text"]] == [("防溺水", 0)]

    [waiting] = [row for row in duty.rotas() if row["questions"]]
    duty.answer(waiting, "text", value="yes")
    duty.do("close", waiting)
    assert "防溺水" not in str(service.store.duty_rotas.rows.find_one({"_id": waiting["rota_id"]}))
    upload(duty, "2026年12月防溺水值班表", "日期|值班人|备注", "7日|陶春梅|带钥匙")
    assert [seat.split()[0] for seat in duty.seats()] == ["2", "4", "7"]


def test_a_day_off_beside_several_days_and_people_is_one_question(service):
    duty = RotaOffice(service)
    rows = [f"12月{day}日|沈桂芳、顾玉兰|放假" for day in (2, 4)]
    page = upload(duty, "日期|值班人|备注", *rows, "12月7日|陶春梅|")

    assert len(page.html.select(".rota-question")) == 1
    assert duty.seats() == ["7 陶春梅 drafted"]


def test_a_period_under_a_weekly_rota_is_settled_by_ticking_its_days(service):
    duty = RotaOffice(service)
    page = upload(duty, "12月值班表", "周一|周三", "沈桂芳|", "值班期限：12月8日至12月22日")
    assert duty.seats() == []

    tick(page, 14, 21).follow()
    assert duty.seats() == ["14 沈桂芳 drafted", "21 沈桂芳 drafted"]


def test_joined_texts_can_be_decided_one_by_one(service):
    duty = RotaOffice(service)
    upload(duty, "日期|值班人|备注", "12月2日|沈桂芳|带钥匙", "12月4日|顾玉兰|去县里开会")

    rota = duty.answer(duty.rotas()[0], "texts", value="each")
    rota = duty.answer(rota, "text", value="yes")
    rota = duty.answer(rota, "text", value="skip")

    assert (duty.seats(), reasons(rota)) == (["2 沈桂芳 drafted"], [("text", "顾玉兰")])


def test_an_erasure_removes_her_name_from_unused_text(service):
    RotaOffice(service).paste("12月2日 顾玉兰\n注：钥匙找沈桂芳领取")

    [stored] = service.store.duty_rotas.rows.find()

    assert "沈桂芳" in str(stored["unused_text"])
    assert "沈桂芳" not in str(
        NameRedactor(["沈桂芳"], []).redact_report(INVENTORY.reports[0], stored)
    )


def test_a_sentence_about_names_without_a_day_is_quoted(service):
    duty = RotaOffice(service)
    duty.paste("12月2日 沈桂芳\n12月4日 顾玉兰\n对了，沈桂芳和顾玉兰对调一下")
    page = organiser_browser(service).get(duty.url)
    assert "沈桂芳和顾玉兰对调一下" in main_text(page)


def asked(rota):
    return [row["text"] for row in rota["questions"]]


def test_a_name_that_one_shift_has_twice_is_a_question(service):
    duty = RotaOffice(service)

    rota = duty.paste("12月2日 沈桂芳、沈桂芳\n12月4日 沈桂芳")

    [question] = asked(rota)
    assert "不止一个“沈桂芳”" in question
    assert duty.seats() == ["2 沈桂芳 drafted", "4 沈桂芳 drafted"]


@pytest.mark.parametrize("ending", ["村", ""])
def test_a_village_tells_namesakes_apart_and_another_village_is_a_question(service, ending):
    duty = RotaOffice(service)
    for key, name, women in (("d1", "白鹤村", ["张丽", "吴敏"]), ("d2", "柳溪村", ["张丽"])):
        village_id = key * 12
        path = f"{PATHS[TOWN]}{village_id}/"
        service.put_organisation(village_id, name=f"{name}妇联", level="village", path=path)
        for woman in women:
            service.put_volunteer(name=woman, organisation_id=village_id, organisation_path=path)

    text = "12月2日 张丽（白鹤村）、张丽（柳溪村）\n12月4日 吴敏（柳溪村）"
    rota = duty.paste(text.replace("村", ending))

    [question] = asked(rota)
    assert "吴敏" in question
    assert duty.seats() == ["2 张丽 drafted"] * 2


def test_a_merged_villages_name_means_its_successor(service):
    duty = RotaOffice(service)
    for key, name in (("d1", "白鹤村"), ("d2", "柳溪村")):
        village_id = key * 12
        path = f"{PATHS[TOWN]}{village_id}/"
        service.put_organisation(village_id, name=f"{name}妇联", level="village", path=path)
        service.put_volunteer(name="张丽", organisation_id=village_id, organisation_path=path)
    merged = {"path": f"{path}{'d3' * 12}/", "status": "closed", "successor_id": village_id}
    service.put_organisation("d3" * 12, name="石桥村妇联", level="village", **merged)

    rota = duty.paste("12月2日 张丽（石桥村）")

    assert not asked(rota)
    assert duty.seats() == ["2 张丽 drafted"]


def test_the_question_says_that_a_woman_has_left(service):
    duty = RotaOffice(service)
    service.put_volunteer(name="赵春花", status="left")

    [question] = asked(duty.paste("12月2日 赵春花"))

    assert "赵春花已退出" in question


@pytest.mark.parametrize("companions", ["+1", " 2人"])
def test_companions_without_a_name_are_shown_as_not_placed(service, companions):
    duty = RotaOffice(service)

    rota = duty.paste(f"12月2日 沈桂芳{companions}\n12月4日 沈桂芳、顾玉兰 2人")

    [unplaced] = rota["unplaced"]
    assert companions.strip() in str(unplaced)
    assert "2 沈桂芳 drafted" in duty.seats()


def test_a_new_name_in_a_remark_is_asked_about(service):
    rota = RotaOffice(service).paste("12月2日 沈桂芳 带董小花")

    assert [row["items"][0]["name"] for row in rota["questions"] if row["kind"] == "person"] == [
        "董小花"
    ]
