"""Posters and link previews. ``series`` publishes an activity and its weekly repeats."""

from dataclasses import replace
from io import BytesIO

import pypdfium2
import pytest
import segno
from PIL import Image, ImageChops

from deploy.example.language import CATALOGUE
from services.activities.publicity.posters.views.content import Poster, get_poster
from tests.integration.activities.browsers import browser_for, organiser_browser
from tests.integration.activities.browsing.series_cards_helpers import series
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.publishing.pictures_helpers import upload


def poster_of(service: ActivitiesService, activity_id: str) -> Poster:
    with service.client.application.test_request_context("/"):
        return get_poster(activity_id, service.context)


def read_modules(poster: Image.Image, count: int) -> list[list[int]]:
    """Sample the QR code, which is the only black in the poster's bottom right corner."""
    width, height = poster.size
    corner = poster.crop((width * 0.67, height * 0.77, width * 0.93, height * 0.95))
    black = corner.convert("RGB").getchannel("R").point(lambda red: 255 * (red < 100))
    code = black.crop(black.getbbox()).resize((count, count), Image.Resampling.NEAREST)
    return [[int(bool(code.getpixel((x, y)))) for x in range(count)] for y in range(count)]


def test_qr_code_leads_to_the_activity_on_the_phone_and_on_paper(
    service: ActivitiesService,
) -> None:
    path = f"/activities/{service.publish_activity(title='🎉𠮷祥村 Café ' * 5)['activity_id']}"
    visitor = browser_for(service)
    page = visitor.get(f"{path}/poster")
    image = Image.open(BytesIO(visitor.get(page.html.select_one("main img")["src"]).body))
    [sheet] = pypdfium2.PdfDocument(page.click("打印 A4").body)
    expected = [list(row) for row in segno.make(service.context.url + path, error="m").matrix]
    assert read_modules(image, len(expected)) == expected
    assert read_modules(sheet.render(scale=3).to_pil(), len(expected)) == expected
    assert [round(side) for side in sheet.get_size()] == [595, 842]  # A4, in points
    assert path in sheet.get_textpage().get_text_range()


def test_browser_keeps_a_poster_until_its_picture_changes(service: ActivitiesService) -> None:
    activity_id = service.publish_activity()["activity_id"]
    url = f"/api/v1/activities/{activity_id}/poster.jpg"
    unchanged = {"If-None-Match": service.client.get(url).headers["ETag"]}
    assert service.client.get(url, headers=unchanged).status_code == 304
    upload(service, activity_id, "blue")
    image = Image.open(BytesIO(service.client.get(url, headers=unchanged).data))
    blue = Image.new("RGB", (50, 50), "blue")
    difference = ImageChops.difference(image.crop((500, 300, 550, 350)), blue)
    assert max(difference.tobytes()) < 10


def test_poster_says_weekly_only_while_no_week_is_left_out(service: ActivitiesService) -> None:
    first, second, *_ = series(service, 3)
    assert poster_of(service, first).facts[0].note.startswith("每周")
    service.post_action({"activity_id": second}, "cancel", {"reason": "下雨"})
    assert poster_of(service, first).facts[0].note.startswith("另有 2 场")
    assert poster_of(service, second).prompt == "活动已取消"


def test_chat_app_gets_a_preview_picture_at_an_absolute_address(service: ActivitiesService) -> None:
    drawn, pictured = (service.publish_activity()["activity_id"] for _ in range(2))
    upload(service, pictured)
    visitor, site = browser_for(service), service.context.url
    for path in ("/", "/news", f"/activities/{drawn}", f"/activities/{pictured}"):
        image = visitor.get(path).html.find("meta", property="og:image")["content"]
        assert image.startswith(f"{site}/news/")
        assert Image.open(BytesIO(visitor.get(image.removeprefix(site)).body)).format == "JPEG"
    visitor.get("/news/drawings/unknown.jpg", status=404)


def test_organiser_sees_no_preview_or_poster_on_a_draft(service: ActivitiesService) -> None:
    path, organiser = (
        f"/activities/{service.create_draft()['activity_id']}",
        organiser_browser(service),
    )
    page = organiser.get(path)
    assert not page.html.select("meta[property^='og:'], a[href$='/poster']")
    for ending in ("poster", "poster.jpg", "poster.pdf"):
        organiser.get(f"{path}/{ending}", status=404)


def test_newcomer_who_scans_the_poster_registers_in_the_hosts_village(
    service: ActivitiesService,
) -> None:
    activity = service.publish_activity()
    url = poster_of(service, activity["activity_id"]).url
    page = browser_for(service).get(url.removeprefix(service.context.url))
    assert activity["organisation_id"] in page.html.select_one("main a[href^='/register']")["href"]
    assert page.click("分享").html.select_one("main img[src*='poster.jpg']")


def test_poster_and_public_page_carry_the_name_of_the_hosts_branch(
    service: ActivitiesService,
) -> None:
    activity_id, database = service.publish_activity()["activity_id"], service.store.database
    branch_id = database["activities"].find_one(activity_id)["organisation_path"].split("/")[2]
    database["site"].insert_one({"_id": branch_id, "name": "本级妇联", "colour": "blue"})
    poster = poster_of(service, activity_id)
    assert (poster.head.name, poster.colour) == ("本级妇联", "blue")
    assert "本级妇联" in browser_for(service).get(f"/activities/{activity_id}").text
    assert "本级妇联" not in browser_for(service).get("/activities").text


def test_the_examples_poster_is_in_the_language_of_the_page(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    activity = service.publish_activity(title="帮忙搬运捐赠图书", address="青禾镇妇女之家")
    extensions = service.client.application.extensions
    kernel = extensions["kindhours"]
    example = replace(kernel.settings, example_texts=str(CATALOGUE), example_language="zh")
    monkeypatch.setitem(extensions, "kindhours", replace(kernel, settings=example))
    url = f"/activities/{activity['activity_id']}/poster.pdf"
    [sheet] = pypdfium2.PdfDocument(browser_for(service, language="en").get(url).body)
    text = sheet.get_textpage().get_text_range()
    assert "Carry in the donated books" in text
    assert "Qinghe women's centre" in text
