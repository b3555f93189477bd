"""A second list of people shows the phones and villages that have changed, and can apply them."""

import pytest
from webtest import Upload

from tests.integration.volunteers.browsing import browser_as, form_posting_to, form_with
from tests.integration.volunteers.import_export.import_pages_helpers import IMPORT_PAGE, run_worker
from tests.support.import_reviews import accept_proposals, press, question, words

FIRST = ("孙桂香,13911110001,东一村", "钱秀梅,13911110002,东一村")
SECOND = ("孙桂香,13922220009,东一村", "钱秀梅,13911110002,西一镇")


@pytest.fixture
def review(service):
    """Return a function that uploads rows for the city, after ``FIRST`` was imported."""
    browser = browser_as(service, "root")

    def upload(*rows):
        form = form_with(browser.get(IMPORT_PAGE), "file")
        form["organisation_id"] = service.organisation_id("试点市")
        lines = ["姓名,手机号,所属组织,本人同意", *(f"{row},是" for row in rows)]
        form["file"] = Upload("名单.csv", "\n".join(lines).encode())
        return accept_proposals(form.submit().follow())

    confirm(service, upload(*FIRST))
    return upload


def confirm(service, page):
    form_posting_to(page, f"{page.request.path}/decide").submit()
    run_worker(service)


def find(service, name):
    return list(service.store.people.collection.find({"name": name}))


def test_one_answer_applies_every_new_phone_and_village(service, review):
    page = review(*SECOND)

    shown = words(page.html.select_one("#questions"))
    assert "139****0001 → 139****0009" in shown
    assert "东一村 → 西一镇" in shown
    confirm(service, press(page, "都是档案中的本人"))
    [with_phone], [moved] = find(service, "孙桂香"), find(service, "钱秀梅")
    assert with_phone["phone"] == "+8613922220009"
    assert [step["step"] for step in with_phone["unconfirmed"]] == ["phone"]
    assert moved["organisation_id"] == service.organisation_id("西一镇")
    assert question(review(*SECOND)) == question(review(*FIRST)) == ""


def test_a_new_phone_may_be_another_womans(service, review):
    confirm(service, press(review(SECOND[0]), "是另一个人"))

    assert len(find(service, "孙桂香")) == 2


def test_a_namesake_beside_her_own_row_needs_no_answer(service, review):
    page = review(SECOND[0], FIRST[0])

    assert question(page) == ""
    confirm(service, page)
    assert len(find(service, "孙桂香")) == 2


def test_a_list_does_not_change_an_account_and_says_so(service, review):
    service.store.people.collection.update_one({"name": "钱秀梅"}, {"$set": {"password_hash": "x"}})

    page = review(SECOND[1])

    assert question(page) == ""
    assert "档案不改" in page.text


def test_another_village_without_a_phone_is_a_question(service, review):
    page = review("孙桂香,,西一镇")

    assert "东一村 → 西一镇" in words(page.html.select_one("#questions"))
    confirm(service, press(page, "同一人，更新"))
    [moved] = find(service, "孙桂香")
    assert moved["organisation_id"] == service.organisation_id("西一镇")
