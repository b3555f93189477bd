"""The page on which an administrator sets the site's name, logo and texts."""

import io
from dataclasses import replace

import pytest
from PIL import Image
from webtest import Upload

from deploy.example.language import CATALOGUE
from shared.replicas.site import create_replica, load_logo, load_site
from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.site.settings_page_helpers import (
    menu_links,
    picture,
    settings_form,
)


def test_saved_settings_appear_on_pages_and_are_published(service: VolunteersService) -> None:
    form = settings_form(service)
    form["name"], form["colour"], form["filing"] = "东一县妇女联合会", "plum", "浙ICP备00000001号"
    form["logo"] = Upload("logo.jpg", picture(3000))
    assert "已保存" in form.submit().follow().text
    page = browser_as(service, None).get("/sign-in")
    assert 'class="plum"' in page.text
    assert "东一县妇女联合会" in page.text
    assert "浙ICP备00000001号" in page.text
    site = load_site(service.store.database)
    response = browser_as(service, None).get(f"/assets/{site.logo}/logo.png")
    assert "immutable" in response.headers["Cache-Control"]
    logo = Image.open(io.BytesIO(response.body))
    assert logo.size == (144, 72)
    assert not logo.getexif()
    [event] = service.events("site")[-1:]
    assert event["data"]["logo_version"] == site.logo
    assert len(event["data"]["logo"]) < 20_000


def test_saving_unchanged_settings_creates_no_revision(service: VolunteersService) -> None:
    settings_form(service).submit()
    before = service.store.site.get()["revision"]
    settings_form(service).submit()
    assert service.store.site.get()["revision"] == before


def test_invalid_input_shows_a_field_error(service: VolunteersService) -> None:
    before = service.store.site.get()
    form = settings_form(service)
    form["name"], form["welcome"] = " ", "邻里互助"
    invalid = form.submit(expect_errors=True)
    assert set(field_errors(invalid)) == {"name"}
    assert form_with(invalid, "welcome")["welcome"].value == "邻里互助"
    for file in (b"name,phone\n", b"\x89PNG\r\n\x1a\n and no more", b"<svg onload='alert(1)'/>"):
        form = settings_form(service)
        form["logo"] = Upload("logo.png", file)
        invalid = form.submit(expect_errors=True)
        assert invalid.status_int == 422
        assert set(field_errors(invalid)) == {"logo"}
    assert service.store.site.get() == before


def test_markup_in_settings_is_escaped(service: VolunteersService) -> None:
    form = settings_form(service)
    form["name"] = form["contact"] = form["privacy"] = "<script>alert(1)</script>"
    form.submit()
    page = browser_as(service, None).get("/about")
    assert "<script>alert" not in page.text
    assert page.text.count("&lt;script&gt;alert") >= 3


def test_logo_can_be_removed(service: VolunteersService) -> None:
    form = settings_form(service)
    form["logo"] = Upload("logo.png", picture(200, "PNG"))
    form.submit()
    assert load_logo(service.store.database)
    form = settings_form(service)
    form["without_logo"] = "on"
    form.submit()
    assert load_logo(service.store.database) is None


def test_only_the_root_administrator_can_open_the_settings(service: VolunteersService) -> None:
    for role in ("coordinator", "administrator"):  # of one county only
        assert browser_as(service, role).get("/office/settings", status=403)


def test_an_administrator_hides_areas_and_shows_them_again(service: VolunteersService) -> None:
    before = menu_links(service)
    form = settings_form(service)
    form["hidden_areas"] = ["families", "training"]
    form.submit(status=303)
    assert set(before) - set(menu_links(service)) == {"关爱", "培训"}
    page = browser_as(service, "coordinator").get("/office/teams").html
    assert [link.text for link in page.select(".menu-more a")] == ["关爱"]
    assert "培训" in page.select_one(".tabs .more").text
    form = settings_form(service)
    form["hidden_areas"] = []
    form.submit(status=303)
    assert menu_links(service) == before


def test_hidden_areas_are_replicated_and_survive_an_older_form(service: VolunteersService) -> None:
    form = settings_form(service)
    form["hidden_areas"] = ["rewards"]
    form.submit(status=303)
    older = {"csrf": form["csrf"].value, "name": "东一县妇联", "colour": "blue"}
    form.response.goto("/office/settings", "post", params=older, status=303)
    unknown = older | {"hidden_areas": "today"}
    form.response.goto("/office/settings", "post", params=unknown, status=422)
    event = service.events("site")[-1]
    service.store.database["site"].delete_many({})
    create_replica(service.store.database).keep([event["data"]])
    site = load_site(service.store.database)
    assert (site.colour, site.hidden_areas) == ("blue", ("rewards",))


def test_the_index_lists_only_settings_that_the_user_may_change(service: VolunteersService) -> None:
    def links(role: str) -> set[str]:
        page = browser_as(service, role).get("/office/settings/all")
        return {link["href"] for link in page.html.select("main .item-title")}

    assert "/office/rules" in links("coordinator") - links("organiser")
    assert "/office/hours/calendar" in links("root") - links("administrator") - links("coordinator")
    assert "/office/grants" in links("coordinator") - links("organiser")
    assert "/office/settings" in links("root") - links("administrator")  # of one county only


def test_the_footer_links_a_complete_police_filing_number(service: VolunteersService) -> None:
    form = settings_form(service)
    form["name"] = "东一县妇女联合会"
    for wrong, cause in (
        ("浙ICP备00000001号", "开头应为省份简称"),
        ("33010602000000", "开头应为省份简称"),
        ("浙公网安备3301060200000号", "现为13位"),
        ("浙公网安备330106-02000000号", "请删去连字符"),
        ("浙公网安备33010602000000号-1", "请删去连字符"),
        ("浙公网安备33010602000000号<b>", "请删去连字符"),
    ):
        form["police_filing"] = wrong
        assert cause in form.submit(status=422).text
    form["police_filing"] = "浙公网安备 ３3010602000000"
    form.submit(status=303)
    link = browser_as(service, None).get("/sign-in").html.select("footer p a")[-1]
    assert link.text == "浙公网安备33010602000000号"
    assert link["href"] == "https://beian.mps.gov.cn/#/query/webSearch?code=33010602000000"


def test_the_example_shows_and_keeps_its_chinese_name_on_the_english_form(
    service: VolunteersService, monkeypatch: pytest.MonkeyPatch
) -> None:
    form = settings_form(service)
    form["name"] = "绍兴市妇联"
    form.submit(status=303)
    extensions = service.client.application.extensions
    kernel = extensions["kindhours"]
    example = replace(kernel.settings, example_texts=str(CATALOGUE), example_language="zh")
    monkeypatch.setitem(extensions, "kindhours", replace(kernel, settings=example))

    page = browser_as(service, "root").get("/office/settings?lang=en").maybe_follow()
    assert "Shaoxing City" in page
    form = form_with(page, "welcome")
    assert form["name"].value == "绍兴市妇联"
    form.submit(status=303)
    assert load_site(service.store.database).name == "绍兴市妇联"
