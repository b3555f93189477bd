"""A volunteer's background: its import, its readers, the directory's filters and a merge.

The accounts are those of conftest.py. The clock's day is in November 2026.
"""

import pytest
from webtest import Upload

from services.volunteers.membership.background import operations
from shared.security.auth import Identity, PasswordSignInNeeded
from tests.integration.volunteers.browsing import browser_as, form_posting_to, form_with
from tests.integration.volunteers.claimants import add_listed
from tests.integration.volunteers.import_export.import_pages_helpers import IMPORT_PAGE, run_worker
from tests.support.import_reviews import accept_proposals, press, question, words
from tests.support.tables import read_table

HEADINGS = "姓名,所属组织,出生年月,政治面貌,民族,学历,工作单位,本人同意"
LIST = (
    "何晓琴,东一村,1997.03,党员,汉,大学本科,镇卫生院",
    "方小敏,东一村,1993.05,预备党员,回族,函授大专,=中心小学(南)",
    "陆青,东一村,1960.01,中共党员,蒙古,初中文化,无",
    "孙桂香,东一村,,中共党员,,研究生,",
    "钱秀梅,东一村,1999.08,,,硕士,",
    "周美娟,东一村,1999.09,否,汉族,,",
)


def review(service, *rows, headings=HEADINGS):
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    lines = [headings, *(f"{row},是" for row in rows)]
    form["file"] = Upload("名单.csv", "\n".join(lines).encode())
    return accept_proposals(form.submit().follow())


def confirm(service, page):
    form_posting_to(page, f"{page.request.path}/decide").submit()
    run_worker(service)


def id_of(service, name):
    [person] = service.store.people.collection.find({"name": name})
    return person["_id"]


def read(service, key):
    values = service.call("GET", f"/volunteers/{key}/background", "coordinator").json
    return {name: value for name, value in values.items() if value is not None}


def write(service, key, **values):
    response = service.call("PATCH", f"/volunteers/{key}/background", "coordinator", json=values)
    assert response.status_code == 200, response.json


def find(service, query):
    """Return the names that match among the village's people, and those that cannot be judged."""
    path = f"/volunteers?organisation_id={service.organisation_id('东一村')}&{query}"
    certain = service.call("GET", path, "coordinator").json
    undecided = service.call("GET", f"{path}&undecided=true", "coordinator").json
    assert certain["undecided"] == undecided["total"]
    return tuple({row["name"] for row in page["items"]} for page in (certain, undecided))


@pytest.fixture
def listed(service):
    page = review(service, *LIST)
    assert question(page) == ""
    confirm(service, page)
    return service


def test_a_leaders_question_names_those_who_match_and_those_who_may(listed):
    young_members = find(listed, "political_status=party&max_age=35")
    assert young_members == ({"何晓琴", "方小敏"}, {"孙桂香", "钱秀梅"})
    assert find(listed, "political_status=masses") == (set(), {"钱秀梅", "周美娟"})
    assert find(listed, "ethnicity=minority") == ({"方小敏", "陆青"}, {"孙桂香", "钱秀梅"})
    assert find(listed, "education=master") == ({"钱秀梅"}, {"孙桂香", "周美娟"})
    assert find(listed, "education=postgraduate") == ({"孙桂香", "钱秀梅"}, {"周美娟"})
    assert find(listed, "workplace=小学(")[0] == {"方小敏"}
    assert find(listed, "status=active")[1] == set()


@pytest.mark.parametrize(("born", "verdict"), [("1989", ""), ("1990", "open"), ("1991", "match")])
def test_a_birth_year_is_undecided_only_where_the_limit_falls(service, born, verdict):
    add_listed(service, born=born)

    certain, undecided = find(service, "max_age=35")

    assert (bool(certain), bool(undecided)) == (verdict == "match", verdict == "open")


def test_the_page_leads_to_a_missing_value_and_back(listed):
    query = {"political_status": "party", "organisation_id": listed.organisation_id("东一村")}
    page = browser_as(listed, "coordinator").get("/office/people", query)
    assert "中共预备党员 · 回族 · 大专" in page
    assert "另有1人的政治面貌未填写" in words(page.html.select_one("#undecided"))

    form = form_with(page.click("查看并补填").click(href="/background"), "political_status")
    form["political_status"] = "party_member"

    assert "没有找到" in form.submit().follow()
    expected = {"political_status": "party_member", "education": "master"}
    assert read(listed, id_of(listed, "钱秀梅")) == expected


def test_the_export_has_the_background_as_text(listed):
    data = listed.call("GET", "/volunteers/export?q=方小敏", "coordinator").data

    [row] = read_table("a.xlsx", data).rows

    cells = [row.cells[name] for name in ("政治面貌", "民族", "文化程度", "工作单位")]
    assert cells == ["中共预备党员", "回族", "大专", "=中心小学(南)"]


def test_a_list_that_was_imported_without_these_columns_fills_them_in(service):
    headings = "姓名,所属组织,出生年月,本人同意"
    confirm(service, review(service, "何晓琴,东一村,1997.03", headings=headings))

    page = review(service, LIST[0])

    assert (question(page), "补充：中共党员，汉族，本科，镇卫生院" in page) == ("", True)
    confirm(service, page)
    assert read(service, id_of(service, "何晓琴"))["workplace"] == "镇卫生院"


def test_a_second_list_asks_before_it_replaces_a_value_and_never_blurs_one(listed):
    assert question(review(listed, "钱秀梅,东一村,1999.08,,,研究生,")) == ""
    page = review(listed, "方小敏,东一村,1993.05,党员,,,", "周美娟,东一村,1999.09,群众,,,")

    assert "中共预备党员 → 中共党员" in words(page.html.select_one("#questions"))
    confirm(listed, press(page, "更新方小敏"))
    found = [read(listed, id_of(listed, name)) for name in ("方小敏", "周美娟")]
    assert [row["political_status"] for row in found] == ["party_member", "masses"]
    assert found[0]["ethnicity"] == "hui"


def test_an_unknown_spelling_is_asked_about(service):
    assert "初中及以下" in question(review(service, "陆青,东一村,1960.01,,,初中及以下,"))


def test_she_reads_it_with_her_password_but_not_whoever_holds_her_phone(service):
    person = service.person("volunteer")
    write(service, person["_id"], workplace="镇卫生院", ethnicity="hui")
    profile = browser_as(service, "volunteer").get("/me")
    assert "镇卫生院" not in profile

    form = form_with(profile.click(href="/me/background"), "workplace")
    assert form["workplace"].value == "镇卫生院"
    form["ethnicity"] = ""
    form.submit().follow()

    assert read(service, person["_id"]) == {"workplace": "镇卫生院"}
    by_phone = Identity(person["_id"], person["number"], limited=True)
    with pytest.raises(PasswordSignInNeeded):
        operations.open_profile(person["_id"], actor=by_phone, context=service.context)


def test_a_merge_fills_blanks_and_its_undo_returns_each_womans_own(service):
    kept, duplicate = service.person("volunteer")["_id"], add_listed(service)
    own = {"political_status": "masses"}
    others = {"political_status": "party_member", "ethnicity": "hui", "education": "college"}
    write(service, kept, **own)
    write(service, duplicate, **others)
    body = {"into": kept, "reason": "同一人", "phone_checked": True}
    service.call("POST", f"/volunteers/{duplicate}/merge", "coordinator", json=body)
    assert read(service, kept) == others | own

    write(service, kept, education="bachelor")
    service.call("POST", f"/volunteers/{duplicate}/unmerge", "coordinator", json={"reason": "错了"})

    assert read(service, kept) == own | {"education": "bachelor"}
    assert read(service, duplicate) == others


def test_an_erasure_leaves_no_background_in_the_record_or_its_last_event(service):
    key = add_listed(service)
    write(service, key, workplace="镇卫生院")
    body = {"number": service.store.people.get(key)["number"], "received": "in_person"}

    service.call("POST", f"/volunteers/{key}/erasure", "coordinator", json=body)

    assert "workplace" not in service.store.people.get(key)
    states = [row["data"] for row in service.events(_id=key) if "background" in row["data"]]
    assert states[-1]["background"] == {}
