"""The lists, records and forms that layouts generate, and what they must not reveal."""

from unittest.mock import patch

import pytest
from pymongo.collection import Collection

from shared.cases import list_page
from shared.storage import paging
from tests.integration.registers import desks
from tests.integration.registers.desks import COUNTY

FAMILIES = "/desk/families"


def texts(page, selector):
    return [" ".join(element.text.split()) for element in page.html.select(selector)]


def listed(page):
    return texts(page, "tbody th a")


def unfolded(page):
    return {control["name"] for control in page.html.select(".fold[open] [name]")}


def test_a_list_sorts_across_pages_and_states_its_limit(village, monkeypatch):
    monkeypatch.setattr(list_page, "PAGE_SIZE", 2)
    for name in ("闫红", "安宁", "张兰"):
        village.add_family(name)
    browser = village.browser()
    first = browser.get(FAMILIES).click(href="sort=name")
    assert listed(first) == ["安宁", "闫红"]
    assert listed(first.click(href="cursor=[^&]")) == ["张兰"]
    assert listed(first.click(href="sort=-name")) == ["张兰", "闫红"]
    assert listed(browser.get(f"{FAMILIES}?sort=address")) == listed(browser.get(FAMILIES))
    for cursor in ("x", paging.encode([-1]), paging.encode(["安"])):
        browser.get(f"{FAMILIES}?sort=name&cursor={cursor}", status="4*")
    monkeypatch.setattr(list_page, "MAX_SORTED", 2)
    browser.get(f"{FAMILIES}?sort=name").mustcontain("仅对前2条排序")


def test_a_higher_level_learns_nothing_from_columns_or_their_order(village):
    for name, helper, day in (("张兰", "王小梅", "2026-09-01"), ("安宁", "白雪", "2026-09-02")):
        family_id = village.add_family(name, seen_before=day)
        village.pair(family_id, village.add_volunteer(helper))
        village.post("gifts", family_id=family_id, kind="gift", goods=f"{name}的药")
    browser, hidden = village.browser(village.county), ["张兰", "安宁", "王小梅", "白雪", "重病"]
    for url, columns in (
        (FAMILIES, ("helpers", "last_seen")),
        ("/desk/pairings", ("helper",)),
        ("/desk/gifts", ("goods",)),
    ):
        page = browser.get(url)
        page.mustcontain(no=hidden)
        for sort in (sign + column for column in columns for sign in ("", "-")):
            assert listed(browser.get(f"{url}?sort={sort}")) == listed(page)
    assert listed(browser.get(f"{FAMILIES}?sort=name")) == ["家2026-0001", "家2026-0002"]
    browser.get(f"{FAMILIES}/{family_id}").mustcontain(no=[*hidden, "/desk/gifts/"])


def test_masked_names_sort_by_their_masks(village):
    for name in ("李安", "李珍"):
        village.post("help-requests", village.county, channel="phone", category="other", name=name)
    browser, logged = village.browser(village.county), village.database.case_accesses
    before = logged.count_documents({})
    up, down = (browser.get(f"/desk/requests?sort={sort}") for sort in ("name", "-name"))
    up.mustcontain("李**", no=["李安", "李珍"])
    assert listed(up) == listed(down)
    assert logged.count_documents({}) == before


def test_a_family_leads_with_its_need_and_has_one_timeline(village):
    family_id = village.add_family(needs="帮忙买药", address="桥头3号", parents="在杭州务工")
    volunteer, url = village.add_volunteer("王小梅"), f"{FAMILIES}/{family_id}"
    village.pair(family_id, volunteer)
    village.post("visits", family_id=family_id, outcome="seen", day="2026-09-01", note="药快用完")
    village.post("gifts", family_id=family_id, kind="gift", goods="米和油", day="2026-09-10")
    village.database.case_accesses.delete_many({})
    page = village.browser().get(url)
    assert (page.html.h1.text, texts(page, "#lead dd")) == ("李秀兰", ["帮忙买药"])
    assert "李秀兰" not in page.html.title.text, "browsers store the title"
    assert texts(page, ".page-actions > .btn") == ["登记走访"]
    assert texts(page, "#history .item-title") == ["结对", "登记", "慰问", "走访，见到了"]
    page.mustcontain("桥**", "在**", "走访1次，慰问1次", no=["桥头", "药快用完", "儿童人数"])
    log = [(row["case_id"], row["action"]) for row in village.database.case_accesses.find()]
    assert log == [(family_id, "view")]
    [reveal] = [form for form in page.forms.values() if 'value="address"' in form.text]
    reveal.submit().mustcontain("桥头3号", no="杭州")
    own = village.browser(volunteer).get(url)
    own.mustcontain("帮忙买药", no=["米和油", "见到了", "慰问1次", "在**"])


def test_a_timeline_continues_with_earlier_visits(village):
    family_id = village.add_family()
    for day in range(10, 21):
        village.post("visits", family_id=family_id, outcome="phoned", day=f"2026-09-{day}")
    first = village.browser().get(f"{FAMILIES}/{family_id}")
    both = (first, first.click("更早的走访"))
    assert len({link["href"] for page in both for link in page.html.select("a.item-title")}) == 11


def test_more_records_need_no_more_queries(village):
    browser, first_id = village.browser(), village.add_family()
    lists = ("families", "families?sort=helpers", "pairings", "visits", "visits/due", "gifts")

    def add_records(name):
        volunteer = village.add_volunteer(f"{name}姐")
        for family_id in (first_id, village.add_family(name)):
            village.pair(family_id, volunteer)
            village.post("visits", family_id=family_id, outcome="phoned")
            village.post("gifts", family_id=family_id, kind="gift", goods=name)

    def count_queries(path):
        with patch.object(Collection, "find", autospec=True, side_effect=Collection.find) as find:
            browser.get(f"/desk/{path}")
        return find.call_count

    add_records("张兰")
    before = {path: count_queries(path) for path in (*lists, f"families/{first_id}")}
    add_records("安宁")
    add_records("闫红")
    for path, count in before.items():
        assert 0 < count_queries(path) <= count, path


def test_a_group_opens_for_an_unsaved_value_or_an_error(village):
    browser = village.browser()
    page = browser.get(f"{FAMILIES}/new")
    assert page.html.select(".fold [name=phone]")
    assert not unfolded(page)
    form = page.forms[0]
    form["members.0.name"], form["phone"] = "李小军", "12"
    opened = unfolded(form.submit(status=422))
    assert opened & {"phone", "members.0.name", "guardian"} == {"phone", "members.0.name"}


def test_a_group_stays_folded_and_shows_its_stored_values(village):
    page = village.browser().get(f"{FAMILIES}/{village.add_family(guardian='祖母')}/change")
    assert not unfolded(page)
    assert "祖母" in page.html.select_one(".fold:has([name=guardian]) .fold-value").text
    form = page.forms[0]
    form["phone"] = "12"
    assert unfolded(form.submit(status=422)) & {"phone", "guardian"} == {"phone"}


@pytest.mark.parametrize("path", ["requests", "incidents"])
def test_the_danger_question_is_never_folded(village, path):
    page = village.browser(village.county).get(f"/desk/{path}/new")
    assert not page.html.select_one("[name=dangers]").find_parent("details")
    assert not unfolded(page)


def test_the_due_list_starts_with_the_overdue_visit(village):
    village.add_family("甲", seen_before="2026-06-01", every_days=180)
    village.add_family("乙", seen_before="2026-09-01", every_days=1)
    page = village.browser().get("/desk/visits/due")
    assert listed(page) == ["乙", "甲"]
    assert listed(page.click("最久未见面")) == ["甲", "乙"]


def test_a_saved_visit_offers_a_gift_for_the_same_family(village):
    family_id = village.add_family("王桂花")
    page = village.browser().get(f"/desk/visits/new?family_id={family_id}")
    [form] = {form for form in page.forms.values() if "outcome" in form.fields}
    form["day"] = "2026-09-01"

    gift = form.submit("outcome", value="seen").follow().click("登记慰问")

    assert "王桂花" in gift.html.main.text
    assert not gift.html.select("select[name=family_id]")
    assert gift.html.select_one("[name=day]")["value"] == "2026-09-01"


def test_today_lists_an_overdue_visit_once(village):
    for name, interval in (("甲", 1), ("乙", 180)):
        family_id = village.add_family(name, every_days=interval)
        pairing_id = village.pair(family_id, village.add_volunteer(f"{name}姐"), every_days=1)
        village.post("visits", pairing_id=pairing_id, outcome="seen", day="2026-09-01")
    tasks = village.get("today/registers")["items"]
    assert sorted(task["kind"] for task in tasks) == ["pairing_visit", "visit"]


def test_an_administrator_learns_before_saving_that_she_cannot_read_families(village):
    administrator = desks.add_person(village.database, "管理", COUNTY, "administrator")
    for url in (f"{FAMILIES}/new", "/desk/visits/due"):
        village.browser(administrator).get(url).mustcontain("不能查看", "不能给自己授予")
        village.browser().get(url).mustcontain(no="不能查看")


def test_a_lone_administrator_is_offered_the_coordinators_role(village):
    administrator = desks.add_person(village.database, "管理", COUNTY, "administrator")
    browser = village.browser(administrator)
    urls = (FAMILIES, f"{FAMILIES}/new", "/desk/visits/due", "/desk/gifts/new")
    assert not any("own=1" in browser.get(url).text for url in urls)
    others = {"_id": {"$ne": administrator.volunteer_id}}
    village.database.people.update_many(others, {"$set": {"roles": []}})
    assert all("/office/grants/new?own=1" in browser.get(url).text for url in urls)


def test_a_lone_cadre_cannot_file_a_family_where_nobody_would_read_it(village):
    cadre = desks.add_person(village.database, "干部", COUNTY, "coordinator")

    def list_options():
        page = village.browser(cadre).get(f"{FAMILIES}/new")
        return {row["value"] for row in page.html.select("[name=organisation_id] option")} - {""}

    assert list_options() > {COUNTY}
    others = {"_id": {"$ne": cadre.volunteer_id}}
    village.database.people.update_many(others, {"$set": {"roles": []}})
    assert list_options() <= {COUNTY}
