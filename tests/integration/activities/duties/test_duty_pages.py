"""The duty pages, without JavaScript."""

from urllib.parse import unquote

from tests.integration.activities.browsers import browser_for, main_text, organiser_browser
from tests.integration.activities.commands import series
from tests.integration.activities.duties.office import DutyOffice
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, TOWN


def press(page, action):
    forms = (form for key, form in page.forms.items() if isinstance(key, int))
    return next(
        form for form in forms if "do" in form.fields and form["do"].value == action
    ).submit()


def test_a_new_duty_is_filled_and_confirmed(service):
    service.put_volunteers(15)
    page = organiser_browser(service).get("/office/schedule/duties/new")
    page.mustcontain("从今天开始", "志愿者可以自己报名")
    form = page.forms["duty"]
    form["title"], form["address"], form["organisation_id"] = "妇女之家值班", "东风村", TOWN
    form["weekdays"] = ["mon", "wed", "fri"]

    page = form.submit().follow()
    assert "每周一、三、五 09:00–11:30 · 每班2人 · 长期 · 节假日不值班" in main_text(page)
    page = press(page, "everyone").follow()
    page = press(page, "fill").follow()
    assert "8人次尚未通知" in main_text(page)
    page = press(page, "confirm").follow()

    assert "已确认8人的安排。没有账号的人可能收不到通知" in main_text(page)
    assert len(service.sign_ups()) == 8


def test_only_a_coordinators_month_asks_for_the_notes_on_its_people(service):
    duty = DutyOffice(service)
    person = service.put_volunteer(name="黄小燕")
    duty.ok("POST", "/people", {"volunteer_ids": [person]})
    browser = browser_for(service, ORGANISER, [("coordinator", PATHS[COUNTY])])
    page = browser.get(duty.url)
    editor = browser.get(duty.url.partition("?")[0] + page.html.select_one("a.free")["href"])
    for text, count in ((page.text, 1), (editor.text, 2)):
        assert text.count(f'/volunteers/parts/notes?ids={person}" wait="yes"') == count
        assert text.count(f'<!--# echo var="note_{person}"') == count
    assert "/volunteers/parts/notes" not in organiser_browser(service).get(duty.url).text


def test_unknown_ages_are_explained_once_above_the_month(service):
    duty, listed = DutyOffice(service), {"identified": False, "listed": True, "birth_date": ""}
    caller = service.put_volunteer(name="马兰")
    people = [service.put_volunteer(**listed) for _ in range(3)]
    browser = browser_for(service, caller, [("coordinator", PATHS[COUNTY])])

    page = press(browser.get(duty.url), "everyone").follow()
    members = {row["volunteer_id"] for row in duty.ok("GET", "/people")["items"]}
    assert members - {ORGANISER} == {*people}
    page = press(page, "fill").follow()

    missing = sum(shift["missing"] for shift in duty.shifts().values())
    text = main_text(page)
    assert f"仍缺{missing}人次" in text
    assert page.text.index("有3人年龄不明") < page.text.index('class="duty-bar"')
    assert "出生日期" not in text
    link = page.html.select_one("#unknown-ages a")["href"]
    assert unquote(link) == f"/office/people/adults?then={duty.url}"


def test_people_without_an_account_are_marked_and_their_coordinator_can_invite_them(service):
    duty, listed = DutyOffice(service), service.put_volunteer(name="黄小燕", unclaimed=True)
    with_account = service.put_volunteer(name="陈美娟", unclaimed=False)
    duty.ok("POST", "/people", {"volunteer_ids": [listed, with_account]})
    coordinator = browser_for(service, service.put_volunteer(), [("coordinator", PATHS[COUNTY])])
    invitation = f"/office/people/{listed}/invitation?then={duty.url}"

    for browser, links in ((coordinator, [invitation]), (organiser_browser(service), [])):
        month = browser.get(duty.url)
        [marked] = [row for row in month.html.select("#people .item") if "未开通账号" in row.text]
        assert "黄小燕" in marked.text
        her_page = browser.get(marked.select_one(".item-title")["href"])
        assert "还没有开通账号" in main_text(her_page)
        for page in (month, her_page):
            offered = page.html.select('a[href*="/invitation?"]')
            assert [unquote(link["href"]) for link in offered] == links


def test_a_cell_takes_pinyin_and_repeats_weekly(service):
    duty = DutyOffice(service)
    juan = service.put_volunteer(name="陈美娟", pinyin=["chenmeijuan", "cmj"])
    browser = organiser_browser(service)
    link = browser.get(duty.url).html.select_one("a.free")["href"].partition("#")[0]

    form = browser.get(f"/office{duty.path}{link}&q=CMJ").forms["assign"]
    form["repeat"] = "weekly"
    page = form.submit("volunteer_id", value=juan).follow()

    assert duty.days_of(juan, "drafted") == [2, 9, 16, 23, 30]
    assert "陈美娟 每周三 5" in main_text(page)
    link = page.html.select_one("a.drafted")["href"].partition("#")[0]
    press(browser.get(f"/office{duty.path}{link}"), "remove")
    assert duty.days_of(juan, "drafted") == [9, 16, 23, 30]


def test_people_their_leave_and_gaps(service):
    duty, mei = DutyOffice(service, places=1), service.put_volunteer(name="张桂兰")
    browser = organiser_browser(service)
    form = browser.get(f"/office{duty.path}/people?month=2026-12").forms["people"]
    form["names"] = "张桂兰\n无此人"
    assert "无此人" in form.submit(status=422).html.select_one("#trouble").text
    form["names"] = "章贵兰"
    assert "张桂兰" in form.submit(status=422).html.select_one("#trouble").text
    form["names"] = "1. 张桂兰"
    person = form.submit().follow().click(href=mei)

    person.forms["member"]["weekdays"] = ["mon"]
    person.forms["member"].submit()
    person.forms["leave"]["first_day"] = "2026-12-14"
    text = main_text(person.forms["leave"].submit().follow())

    assert "请假期间没有需要取消的班" in text
    assert "周一有空 · 12月14日请假" in text
    assert "14日无法补齐：能来的1人已请假。" in text


def test_the_edit_form_keeps_what_it_does_not_change(service):
    duty = DutyOffice(service, monthly_limit=4, qualifications=["急救"])
    before = duty.ok("GET", "")
    form = organiser_browser(service, "en").get(f"/office{duty.path}/edit").forms["duty"]
    form["places"] = "3"

    assert "3 per shift" in main_text(form.submit().follow())
    assert duty.ok("GET", "") == before | {"places": 3, "revision": 2}


def test_a_series_rota_leads_to_its_month(service):
    first, address = series(service), "/office/schedule/duties"
    assert first["title"] in main_text(organiser_browser(service).get(address))

    redirect = browser_for(service, ORGANISER).get(f"/organise/{first['activity_id']}/rota")

    assert redirect.location.endswith(f"{address}/{first['activity_id']}?month=2026-11")
    assert len(redirect.follow().html.select(".duty-cell")) == 2


def test_the_page_that_closes_a_duty_states_the_effect_and_offers_a_way_back(service):
    duty = DutyOffice(service)
    page = organiser_browser(service).get(f"{duty.url.partition('?')[0]}/close")
    assert "所选日期内的班次将取消" in page.html.select_one("#closure .item").text
    assert "/office/schedule/duties/" in page.html.select_one("#closure .form-footer a")["href"]


def test_a_search_for_a_job_opens_the_only_duty_and_lists_several(service):
    duty = DutyOffice(service)
    browser = organiser_browser(service)
    url = "/office/schedule/duties?open="
    assert browser.get(f"{url}sign-in-sheet").follow().html.select(".wall-sheet")
    assert browser.get(f"{url}rota").location.startswith(f"/office{duty.path}?month=")
    assert browser.get(f"{url}nothing").status_code == 200
    DutyOffice(service)
    assert len(browser.get(f"{url}sign-in-sheet").html.select("a[href$='/sign-in-sheet']")) == 2
