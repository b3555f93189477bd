"""The page on which an administrator says whose site this is."""

import io
from typing import Any

from PIL import Image
from webtest import Upload

from shared.replicas.site import load_logo, load_site
from tests.integration.volunteers.browsing import browser_of, errors, form_with
from tests.integration.volunteers.conftest import House

_PLACE = 0x8825  # of the photo, in what a phone notes


def settings(house: House) -> Any:
    return form_with(browser_of(house, "root").get("/office/settings"), "welcome")


def picture(side: int, kind: str = "JPEG") -> bytes:
    written = io.BytesIO()
    noted = Image.Exif()
    noted.get_ifd(_PLACE)[1] = "N"
    Image.new("RGB", (side, side // 2), "#93306b").save(written, kind, exif=noted)
    return written.getvalue()


def test_it_is_shown_on_every_page_and_told_to_the_others(house: House) -> None:
    form = settings(house)
    form["name"], form["colour"], form["filing"] = "东一县妇女联合会", "plum", "浙ICP备00000001号"
    form["logo"] = Upload("logo.jpg", picture(3000))
    assert "已保存" in form.submit().follow().text
    page = browser_of(house, None).get("/sign-in")
    assert 'class="plum"' in page.text
    assert "东一县妇女联合会" in page.text
    assert "浙ICP备00000001号" in page.text
    site = load_site(house.store.database)
    answer = browser_of(house, None).get(f"/assets/{site.logo}/logo.png")
    assert "immutable" in answer.headers["Cache-Control"]
    logo = Image.open(io.BytesIO(answer.body))
    assert logo.size == (144, 72)
    assert not logo.getexif()
    [event] = house.events("site")[-1:]
    assert event["data"]["logo_version"] == site.logo
    assert len(event["data"]["logo"]) < 20_000


def test_the_same_again_tells_nothing(house: House) -> None:
    settings(house).submit()
    before = house.store.site.get()["revision"]
    settings(house).submit()
    assert house.store.site.get()["revision"] == before


def test_bad_input_is_said_beside_its_field(house: House) -> None:
    before = house.store.site.get()
    form = settings(house)
    form["name"], form["welcome"] = " ", "邻里互助"
    wrong = form.submit(expect_errors=True)
    assert set(errors(wrong)) == {"name"}
    assert form_with(wrong, "welcome")["welcome"].value == "邻里互助"
    for file in (b"name,phone\n", b"\x89PNG\r\n\x1a\n and no more", b"<svg onload='alert(1)'/>"):
        form = settings(house)
        form["logo"] = Upload("logo.png", file)
        wrong = form.submit(expect_errors=True)
        assert wrong.status_int == 422
        assert set(errors(wrong)) == {"logo"}
    assert house.store.site.get() == before


def test_what_is_typed_is_text_and_no_script(house: House) -> None:
    form = settings(house)
    form["name"] = form["contact"] = form["privacy"] = "<script>alert(1)</script>"
    form.submit()
    page = browser_of(house, None).get("/about")
    assert "<script>alert" not in page.text
    assert page.text.count("&lt;script&gt;alert") >= 3


def test_a_logo_goes_again(house: House) -> None:
    form = settings(house)
    form["logo"] = Upload("logo.png", picture(200, "PNG"))
    form.submit()
    assert load_logo(house.store.database)
    form = settings(house)
    form["without_logo"] = "on"
    form.submit()
    assert load_logo(house.store.database) is None


def test_only_who_administers_the_whole_tree_changes_it(house: House) -> None:
    for role in ("coordinator", "administrator"):  # of a part of it
        assert browser_of(house, role).get("/office/settings", status=403)
