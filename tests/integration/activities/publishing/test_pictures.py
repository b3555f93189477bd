"""An activity's public picture. "sheet" is the activity form and "do" its submit buttons."""

import io

from PIL import Image
from webtest import Upload

from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    browser_for,
    fill_activity_form,
    form_posting_to,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.publishing.pictures_helpers import photo, upload


def picture_of(service: ActivitiesService, activity_id: str) -> bytes | None:
    picture_id = service.store.activities.require(activity_id).get("picture_id")
    url = f"/news/pictures/{picture_id}.jpg"
    return organiser_browser(service).get(url).body if picture_id else None


def stored_pictures(service: ActivitiesService) -> int:
    return service.store.database["pictures"].count_documents({})


def test_visitors_see_a_published_picture_without_its_metadata(service: ActivitiesService) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["picture"] = Upload("a.jpg", photo())
    for _ in range(2):
        form.submit("do", value="publish", status=303)
    [activity] = service.store.activities.rows.find()
    url, visitor = f"/news/pictures/{activity['picture_id']}.jpg", browser_for(service, None)
    budgets = {"/": 2_500, "/activities": 2_500, f"/activities/{activity['_id']}": 16_000}
    for page, max_bytes in budgets.items():
        source = visitor.get(page).html.select_one(f"img[src*='{activity['picture_id']}']")["src"]
        preview = visitor.get(source).body
        assert len(preview) <= max_bytes
        assert not Image.open(io.BytesIO(preview)).getexif()
    image = Image.open(io.BytesIO(visitor.get(url).body))
    assert (image.size, dict(image.getexif()), stored_pictures(service)) == ((1600, 900), {}, 1)


def test_picture_of_a_draft_is_hidden_like_the_draft(service: ActivitiesService) -> None:
    draft_id = service.create_draft()["activity_id"]
    upload(service, draft_id)
    picture_id = service.store.activities.require(draft_id)["picture_id"]
    for ending in (".jpg", "/card.webp", "/cover.webp", "/whole.webp"):
        organiser_browser(service).get(f"/news/pictures/{picture_id}{ending}", status=200)
        browser_for(service, None).get(f"/news/pictures/{picture_id}{ending}", status=404)


def test_refused_form_stores_nothing_and_asks_for_the_file(service: ActivitiesService) -> None:
    form = fill_activity_form(organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM)
    form["picture"] = Upload("a.jpg", b"not a picture")
    assert (
        "格式不符" in form.submit("do", value="publish", status=422).html.find(id="e-picture").text
    )
    form["picture"], form["address"] = Upload("a.jpg", photo()), ""
    summary = form.submit("do", value="publish", status=422).html.find(id="trouble")
    assert "请重新选择文件" in summary.text
    assert (service.store.activities.rows.count_documents({}), stored_pictures(service)) == (0, 0)


def test_organiser_sees_a_bad_picture_and_a_bad_time_together(service: ActivitiesService) -> None:
    browser, key = organiser_browser(service), service.publish_activity()["activity_id"]
    new = fill_activity_form(browser.get("/organise/new"), **ACTIVITY_FORM)
    edit = browser.get(f"/organise/{key}/edit").forms["sheet"]
    before = list(service.store.activities.rows.find())
    for form, step in ((new, "publish"), (edit, "save")):
        form["picture"], form["title"] = Upload("a.jpg", b"not a picture"), "新名称"
        form.submit("do", value=step, status=422)
        form["shifts.0.end"] = form["shifts.0.start"].value
        links = form.submit("do", value=step, status=422).html.select("#trouble a")
        assert [link["href"] for link in links] == ["#f-picture", "#f-shifts.0.end"]
    assert list(service.store.activities.rows.find()) == before


def test_copy_has_its_own_picture_which_is_deleted_with_it(service: ActivitiesService) -> None:
    original = service.publish_activity()["activity_id"]
    upload(service, original)
    copy = service.request(
        "POST", f"/activities/{original}/copy", by=service.organiser_headers()
    ).json["activity_id"]
    picture = picture_of(service, original)
    assert picture_of(service, copy) == picture
    form_posting_to(organiser_browser(service).get(f"/organise/{copy}"), "/discard").submit()
    assert (picture_of(service, original), stored_pictures(service)) == (picture, 1)


def test_series_edit_removes_the_picture_except_where_replaced(service: ActivitiesService) -> None:
    first = service.publish_activity()["activity_id"]
    upload(service, first)
    weeks = service.request(
        "POST", f"/activities/{first}/repeat", {"times": 2}, by=service.organiser_headers()
    ).json["items"]
    second, third = (week["activity_id"] for week in weeks)
    upload(service, third, "blue")
    assert stored_pictures(service) == 3
    form = organiser_browser(service).get(f"/organise/{first}/edit").forms["sheet"]
    form["remove_picture"] = form["following"] = True
    form.submit("do", value="save", status=303)
    assert [bool(picture_of(service, key)) for key in (first, second, third)] == [
        False,
        False,
        True,
    ]
    assert stored_pictures(service) == 1


def test_picture_removed_after_cancelling_stays_removed(service: ActivitiesService) -> None:
    key = service.publish_activity()["activity_id"]
    picture_id = upload(service, key, key="first").json["picture_id"]
    service.request(
        "POST", f"/activities/{key}/cancel", {"reason": "下雨"}, by=service.organiser_headers()
    )
    form_posting_to(organiser_browser(service).get(f"/organise/{key}"), "/picture/remove").submit()
    upload(service, key, key="first")  # a late retry
    assert service.client.get(f"/news/pictures/{picture_id}.jpg").status_code == 404


def test_organiser_saves_the_largest_form_with_a_picture(service: ActivitiesService) -> None:
    browser = organiser_browser(service)
    form = fill_activity_form(browser.get("/organise/new"), **ACTIVITY_FORM)
    fields = dict(form.submit_fields("do", submit_value="draft"))
    for shift in range(40):
        fields |= {
            f"shifts.{shift}.{name}": fields[f"shifts.0.{name}"] for name in ("day", "start", "end")
        }
        for role in range(12):
            values = {"name": f"岗位{role}", "places": "2", "minimum": "1", "gives": "service"}
            fields |= {f"shifts.{shift}.roles.{role}.{name}": text for name, text in values.items()}
    browser.post("/organise/new", fields | {"picture": Upload("a.jpg", photo())}, status=303)
    assert stored_pictures(service) == 1
