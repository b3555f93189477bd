"""The registration form: its three steps, its fields and its errors."""

import pytest

from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.registration.registration_pages_helpers import (
    answers,
    fill,
    filled_form,
)
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD, card


def test_sex_birth_date_and_area_are_derived_from_the_card_and_organisation(
    service: VolunteersService,
) -> None:
    browser = open_browser(service.app)
    response = filled_form(service, browser).submit()
    assert (response.status_int, response.location) == (303, "/me/phone?sent=1&next=/me")
    page = response.follow()
    assert "注册成功，王小芳" in page.text
    assert "可能存有您的时长和已排的班" in page.text
    [person] = service.store.people.collection.find({"phone": "+8613712345678"})
    stored = {name: person[name] for name in ("name", "sex", "birth_date", "residence_code")}
    assert stored == {
        "name": "王小芳",
        "sex": "female",
        "birth_date": "1965-03-08",
        "residence_code": "330106001051",
    }
    assert person["consents"][0]["version"] == "1"


def test_errors_and_going_back_keep_the_input_except_the_password(
    service: VolunteersService,
) -> None:
    browser = open_browser(service.app)
    passport = {"identity.kind": "passport", "identity.number": "E12345678", "sex": "female"}
    typed = answers(service) | passport | {"birth_date": "1970/5/6", "skills": "急救、手语"}
    page = fill(browser.get("/register"), typed | {"identity.country": "D"}).submit(status=422)
    assert set(field_errors(page)) == {"identity.country"}
    page = fill(fill(page, {"identity.country": "DEU"}).submit(), typed).submit()
    page = fill(page, typed | {"password_again": "another one"}).submit(status=422)
    assert PASSWORD not in page.text
    page = fill(page, typed).submit("back", value="1")
    assert PASSWORD not in page.text
    page = fill(page, {}).submit("back", value="1")
    assert page.html.find(id="f-identity.number")["value"] == "E12345678"
    assert page.headers["Cache-Control"] == "no-store"
    assert "E12345678" not in page.request.url + str(browser.cookies)
    page = fill(fill(page, {}).submit(), {}).submit()
    fill(page, {"password": PASSWORD, "password_again": PASSWORD}).submit(status=303)
    [person] = service.store.people.find_by_phone("+8613712345678")
    assert (person["birth_date"], person["skills"]) == ("1970-05-06", ["急救", "手语"])


def test_a_birth_date_that_contradicts_the_card_is_refused_in_the_first_step(
    shared_service: VolunteersService,
) -> None:
    typed = answers(shared_service) | {"birth_date": "1990-01-01"}
    first_step = open_browser(shared_service.app).get("/register")
    page = fill(first_step, typed).submit(status=422)
    assert set(field_errors(page)) == {"birth_date"}


def test_adult_gets_the_links_village_and_no_area_code_or_guardian_fields(
    shared_service: VolunteersService,
) -> None:
    browser, typed = open_browser(shared_service.app), answers(shared_service)
    village = typed["organisation_id"]
    for linked, selected in ((village, village), ("f" * 24, ""), ("nonsense", "")):
        page = fill(browser.get(f"/register?organisation_id={linked}"), typed).submit()
        form = form_with(page, "step")
        assert form["organisation_id"].value == selected
        assert not {"residence_code", "guardian.name"} & set(form.fields)


@pytest.mark.parametrize(
    ("document", "area"),
    [
        ({"identity.number": "11010519491231002X"}, "110105"),
        ({"identity.kind": "passport", "identity.number": "E12345678"}, None),
    ],
)
def test_without_an_organisations_area_it_comes_from_the_resident_id_or_stays_empty(
    service: VolunteersService, document: dict[str, str], area: str | None
) -> None:
    service.store.people.collection.database["organisations"].update_many(
        {}, [{"$set": {"code": None}}]
    )
    typed = {"birth_date": "1949-12-31", "sex": "female", **document}
    filled_form(service, open_browser(service.app), **typed).submit(status=303)
    [person] = service.store.people.find_by_phone("+8613712345678")
    assert person["residence_code"] == area


@pytest.mark.parametrize(
    ("field", "value", "error_field"),
    [
        ("identity.number", "110101198002010021", "identity.number"),
        ("password", "12345678", "password"),
        ("password_again", "another one", "password_again"),
        ("organisation_id", "", "organisation_id"),
        ("birth_date", "1990-01-01", "birth_date"),
        ("phone", "12", "phone"),
        ("identity.number", card(birth="20250101", sequence=1), "identity.number"),
        ("name", "", "name"),
        ("identity.kind", "passport", "identity.number"),
    ],
)
def test_each_error_is_shown_at_its_field(
    shared_service: VolunteersService, field: str, value: str, error_field: str
) -> None:
    browser = open_browser(shared_service.app)
    overrides = {field: value} | ({"password_again": value} if field == "password" else {})
    invalid = filled_form(shared_service, browser, **overrides).submit(expect_errors=True)
    assert invalid.status_int == 422
    assert error_field in field_errors(invalid)


def test_without_consent_nobody_is_registered(shared_service: VolunteersService) -> None:
    browser = open_browser(shared_service.app)
    form = filled_form(shared_service, browser)
    form["consent_version"].checked = False
    invalid = form.submit(expect_errors=True)
    assert field_errors(invalid) == {"consent_version": "请阅读并勾选同意。"}


def test_passport_needs_a_birth_date(service: VolunteersService) -> None:
    browser = open_browser(service.app)
    overrides = {"identity.kind": "passport", "identity.number": "E12345678"}
    invalid = filled_form(service, browser, **overrides).submit(expect_errors=True)
    assert set(field_errors(invalid)) == {"birth_date"}
    overrides |= {"birth_date": "1970/5/6", "sex": "female", "identity.country": "DEU"}
    assert filled_form(service, browser, **overrides).submit().status_int == 303


def test_child_needs_a_guardian_and_that_section_opens(service: VolunteersService) -> None:
    browser, number = open_browser(service.app), card(birth="20160508")
    invalid = filled_form(service, browser, **{"identity.number": number}).submit(
        expect_errors=True
    )
    assert "未满14周岁须经监护人同意" in invalid.text
    assert invalid.html.select("details[open] #f-guardian")
    form = filled_form(
        service,
        browser,
        **{
            "identity.number": number,
            "guardian.name": "王大",
            "guardian.relation": "mother",
            "guardian.phone": "13911110000",
            "guardian.accompanies": "on",
        },
    )
    assert form.submit().status_int == 303
    [child] = service.store.people.collection.find({"birth_date": "2016-05-08"})
    assert child["guardian"]["name"] == "王大"


def test_the_same_form_sent_twice_registers_one_person(service: VolunteersService) -> None:
    browser = open_browser(service.app)
    form = filled_form(service, browser)
    body = form.submit_fields()
    before = service.store.people.collection.count_documents({})
    for _ in range(2):
        assert browser.post("/register?next=/me", body).status_int == 303
        browser.reset()
        browser.set_cookie("csrf", dict(body)["csrf"])
    assert service.store.people.collection.count_documents({}) == before + 1


def test_duplicate_document_creates_no_account_and_names_no_holder(
    service: VolunteersService,
) -> None:
    browser = open_browser(service.app)
    known = service.identity_numbers["stranger"]
    page = filled_form(service, browser, **{"identity.number": known}).submit().follow()
    assert "以前注册过？去登录" in page.text
    assert "赵倩" not in page.text
    assert service.store.people.find_by_phone("+8613712345678") == []


def test_coordinator_enters_a_volunteer(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    form = form_with(browser.get("/office/people/enter"), "identity.number")
    offered = {value for value, *_ in form["organisation_id"].options}
    assert service.organisation_id("西一镇") not in offered
    form["name"], form["identity.number"] = "李大妈", card(birth="19500101")
    form["phone"], form["organisation_id"] = "13712345680", service.organisation_id("东一镇")
    form["consent_version"] = "1"
    page = form.submit().follow()
    assert "已登记 李大妈" in page.text
    assert "需开具登录码" in page.text
    [person] = service.store.people.collection.find({"name": "李大妈"})
    assert person["consents"][0]["entered_by"] == service.person("coordinator")["_id"]


def test_a_large_tree_is_searched_instead_of_listed(
    service: VolunteersService, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("services.volunteers.core.organisations.pages.picker.MAX_OPTIONS", 3)
    browser = open_browser(service.app)
    form = fill(
        fill(browser.get("/register"), answers(service)).submit(), {"organisation_q": "东一"}
    )
    results = form.submit("find", value="1")
    form = form_with(results, "organisation_q")
    labels = [label for _, _, label in form["organisation_id"].options]
    assert "试点市 › 东区 › 东一镇 › 东一村" in labels
    assert form["name"].value == "王 小芳"
    assert field_errors(results) == {}


def test_enter_key_submits_the_form_unless_the_organisation_search_text_changed(
    service: VolunteersService, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Enter presses a form's first button, and searches only if the search text changed."""
    monkeypatch.setattr("services.volunteers.core.organisations.pages.picker.MAX_OPTIONS", 3)
    browser = open_browser(service.app)
    page = fill(browser.get("/register"), answers(service)).submit()
    first = page.html.select_one("main form button")
    assert first is not None
    assert "name" not in first.attrs
    form = form_with(page, "organisation_q")
    form["organisation_q"] = "东一"
    results = form.submit()
    assert field_errors(results) == {}
    refused = form_with(results, "organisation_q").submit(status="*")
    assert "phone" in field_errors(refused)


def test_page_is_available_in_english(shared_service: VolunteersService) -> None:
    page = open_browser(shared_service.app, language="en").get("/register")
    assert "The name as shown on the ID document." in page.text


def test_volunteer_from_a_towns_activity_chooses_among_its_villages_first(
    shared_service: VolunteersService,
) -> None:
    browser, town = open_browser(shared_service.app), shared_service.organisation_id("东一镇")
    page = fill(browser.get(f"/register?organisation_id={town}"), answers(shared_service)).submit()
    field = form_with(page, "step")["organisation_id"]
    offered = [key for key, _, _ in field.options if key]
    assert field.value == ""
    assert shared_service.store.organisations.get(offered[0])["parent_id"] == town
    assert offered.count(town) == offered.count(offered[0]) == 1
