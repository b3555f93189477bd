"""The page for photos and the summary, and the activity's archive.

Closing is the organiser's last step after an activity; the archive page then shows its record.
``closing.browser`` is a county organiser (OTHER_ORGANISER), and ``closing.scenario.row(n)`` is
volunteer n's stored sign-up. OTHER is an unrelated organisation.
"""

import io
from typing import Any

import pytest
from PIL import Image

from services.activities.core.closing.domain import archive as closing_domain
from shared import pictures
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, OTHER, PATHS
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

pytestmark = pytest.mark.slow

_TWO_PHOTOS = (("a.png", (40, 30)), ("b.png", (30, 40)))
_GPS, _MAKE = 0x8825, 0x010F


def picture(kind: str = "JPEG", size: tuple[int, int] = (3000, 1500)) -> bytes:
    """Return an image with GPS, camera and rotation metadata."""
    image, written = Image.new("RGB", size, "orange"), io.BytesIO()
    exif = image.getexif()
    exif[_MAKE], exif[0x0112] = "Secret Phone", 6
    exif.get_ifd(_GPS)[2] = (29.0, 27.0, 0.0)
    image.save(written, kind, exif=exif)
    return written.getvalue()


class ClosingScenario:
    """A finished shift: one volunteer is still checked in, one checked out and one was absent."""

    def __init__(self, service: ActivitiesService) -> None:
        self.service, self.scenario = service, ShiftScenario(service, people=3)
        self.scenario.check_in(self.scenario.people[0])
        self.scenario.check_in(self.scenario.people[1])
        self.scenario.advance(minutes=110)
        self.scenario.check_out(self.scenario.people[1])
        self.scenario.advance(minutes=20)
        self.browser = browser_for(service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])
        self.base = f"/organise/{self.scenario.activity_id}"

    def page(self) -> Any:
        return self.browser.get(f"{self.base}/summary")

    def upload(self, data: bytes, name: str = "a.jpg", **overrides: Any) -> Any:
        form = form_posting_to(self.page(), "/photos")
        form["photo"] = [(name, data)]
        form["about"] = overrides.pop("about", "")
        return form.submit(**overrides)


@pytest.fixture
def closing(service: ActivitiesService) -> ClosingScenario:
    return ClosingScenario(service)


def test_photo_is_resized_rotated_and_stripped_of_metadata(closing: ClosingScenario) -> None:
    assert "照片已添加" in main_text(closing.upload(picture(), about="大家在包饺子").follow())
    page = closing.page()
    thumbnail = page.html.find("ul", class_="photos").find("img")
    assert thumbnail["alt"] == "照片：大家在包饺子"
    response = closing.browser.get(thumbnail["src"])
    assert response.content_type == "image/jpeg"
    image = Image.open(io.BytesIO(response.body))
    assert image.size == (1000, closing_domain.LONGEST_SIDE), "the image is rotated"
    assert len(image.getexif()) == 0
    assert b"Secret Phone" not in response.body
    # Phones are shared, so a cached photo is revalidated on each use.
    assert response.headers["Cache-Control"] == "private, no-cache"
    known = {"If-None-Match": response.headers["ETag"]}
    assert closing.browser.get(thumbnail["src"], headers=known).status_int == 304
    browser_for(closing.service, closing.scenario.people[1]).get(
        thumbnail["src"], headers=known, status=403
    )
    other = browser_for(closing.service, OTHER_ORGANISER, [("administrator", PATHS[OTHER])])
    other.get(thumbnail["src"], status=403)


def test_duplicate_photo_is_stored_once_and_can_be_removed(closing: ClosingScenario) -> None:
    data = picture("PNG", (40, 30))
    for _ in range(2):
        closing.upload(data, "a.png").follow()
    assert len(closing.page().html.find("ul", class_="photos").find_all("img")) == 1
    removing = form_posting_to(closing.page(), "/remove")
    assert "照片已删除" in main_text(removing.submit().follow())
    assert closing.service.store.database["photos"].count_documents({}) == 0
    assert closing.service.store.database["photo_files.chunks"].count_documents({}) == 0


def test_multiple_upload_names_the_rejected_file(closing: ClosingScenario) -> None:
    form = form_posting_to(closing.page(), "/photos")
    form["photo"] = [(name, picture("PNG", size)) for name, size in _TWO_PHOTOS]
    result_page = form.submit().follow()
    assert "2张照片已添加" in main_text(result_page)
    assert len(result_page.html.find("ul", class_="photos").find_all("img")) == 2
    form = form_posting_to(result_page, "/photos")
    form["photo"] = [("c.png", picture("PNG", (30, 30))), ("bad.png", b"%PDF-1.7")]
    form["about"] = "收摊"
    refused = form.submit(status=422)
    beside = refused.html.find(id="e-photo").text
    assert "bad.png" in beside
    assert "其余1张已添加" in beside
    assert form_posting_to(refused, "/photos")["about"].value == "收摊", "the form keeps the input"
    assert closing.service.store.database["photos"].count_documents({}) == 3


@pytest.mark.parametrize(
    ("name", "data", "status"),
    [
        ("a.jpg", b"%PDF-1.7 not a photo", 422),
        ("a.jpg", b"\xff\xd8\xff broken", 422),
        ("a.svg", b"<svg onload='alert(1)'/>", 422),
        ("a.jpg", b"", 422),
    ],
)
def test_file_that_is_not_a_photo_is_refused(
    closing: ClosingScenario, name: str, data: bytes, status: int
) -> None:
    wrong = closing.upload(data, name, status=status)
    assert wrong.html.find("section", id="photos").find(class_="wrong")
    assert closing.service.store.database["photos"].count_documents({}) == 0


def test_photo_over_the_pixel_limit_is_refused(
    closing: ClosingScenario, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(pictures.MEGAPIXELS, "JPEG", 1)
    assert "100万像素" in main_text(closing.upload(picture(), status=413))


def test_photo_count_is_limited(closing: ClosingScenario) -> None:
    service, key = closing.service, closing.scenario.activity_id
    for place in range(service.activity_settings.photos):
        file = {"activity_id": key, "place": place, "digest": str(place), "about": ""}
        size = {"_id": f"{place:024}", "width": 1, "height": 1, "data": b""}
        service.store.database["photos"].insert_one(file | size)
    assert "最多20张" in main_text(closing.upload(picture(), status=409))


def test_closed_activity_shows_summary_and_photos_in_its_archive(
    closing: ClosingScenario,
) -> None:
    closing.upload(picture(), about="大家在包饺子").follow()
    form = form_posting_to(closing.page(), "/close")
    form["summary"] = "包了三百个饺子。\n老人都很高兴。"
    assert "已保存" in main_text(form.submit("do", value="count").follow())
    assert not closing.service.store.activities.require(closing.scenario.activity_id).get("results")
    archive = form_posting_to(closing.page(), f"{closing.base}/close").submit().follow()
    assert archive.request.path.endswith("/archive")
    text = main_text(archive)
    assert "包了三百个饺子。" in text
    assert archive.html.find("ul", class_="photos").find("img")["alt"] == "照片：大家在包饺子"
    figures = [element.text.strip() for element in archive.html.select(".stat-value")]
    assert figures == ["3", "2", "1", "1小时50分"]
    assert (
        closing.service.store.activities.require(closing.scenario.activity_id)["status"] == "closed"
    )
    late = closing.browser.post(
        f"{closing.base}/summary", {"csrf": form["csrf"].value, "summary": "改"}, status=409
    )
    assert "已结项" in main_text(late)
    done = closing.browser.get("/organise/past?all=1")
    assert "重阳节敬老" in main_text(done)


def test_closing_form_also_saves_the_summary(closing: ClosingScenario) -> None:
    form = form_posting_to(closing.page(), f"{closing.base}/close")
    load_activity = closing.service.store.activities.require
    for extra, text in (([("do", "count")], "来了很多人"), ([], "来了很多人，都很高兴。")):
        form["summary"] = text
        closing.browser.post(f"{closing.base}/close", [*form.submit_fields(), *extra], status=303)
        assert load_activity(closing.scenario.activity_id)["summary"] == text
        form = form_posting_to(closing.page(), f"{closing.base}/close")
    assert load_activity(closing.scenario.activity_id)["status"] == "closed"


def test_activity_cannot_be_closed_before_it_ends(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service)
    browser = browser_for(service, OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])
    page = browser.get(f"/organise/{scenario.activity_id}/summary")
    assert page.html.find("button", string="结项") is None
    csrf = form_posting_to(page, "/close")["csrf"].value
    wrong = browser.post(f"/organise/{scenario.activity_id}/close", {"csrf": csrf}, status=409)
    assert "尚未结束" in main_text(wrong)
