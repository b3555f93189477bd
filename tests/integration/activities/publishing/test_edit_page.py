"""The edit page: previews, conflicts between editors, and cancellation.

The county's organiser (王组织) manages the activities, which by default have one shift that starts
in 49 hours and has one place. "sheet"
is the activity form and "do" its submit buttons; ``shifts__0__start`` fills in the field
shifts.0.start. "take-back" undoes the last edit or cancellation.
"""

import pytest

from tests.integration.activities.browsers import (
    browser_for,
    fill_activity_form,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    event_names,
    shift_fields,
    shift_id_of,
)

pytestmark = pytest.mark.slow


def test_edit_is_previewed_and_keeps_the_shift_ids(service: ActivitiesService) -> None:
    old = service.publish_activity(shifts=[shift_fields(service, places=3)])
    assert service.sign_up(shift_id_of(old), service.put_volunteer()).status_code == 201
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}").click("^修改$")
    form = fill_activity_form(page, address="文化广场2号", shifts__0__roles__0__places="4")
    preview = form.submit("do", value="save")
    assert "1 位报名者会收到变更通知" in main_text(preview)
    assert service.store.activities.require(old["activity_id"])["address"] == old["address"]
    result_page = preview.forms["sheet"].submit("do", value="save").follow()
    assert "已修改" in main_text(result_page)
    now = service.store.activities.require(old["activity_id"])
    assert now["address"] == "文化广场2号"
    assert now["shifts"][0]["shift_id"] == shift_id_of(old)
    assert now["shifts"][0]["roles"][0]["places"] == 4
    assert "activity_changed" in event_names(service.publish_events())


def test_conflict_shows_both_values_and_can_be_overridden(service: ActivitiesService) -> None:
    old = service.publish_activity()
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}/edit")
    assert service.edit_activity(old, address="体育馆").status_code == 200
    both = fill_activity_form(page, address="文化广场2号").submit("do", value="save", status=412)
    table = both.html.select_one(".conflict table").text
    assert "体育馆" in table
    assert "文化广场2号" in table
    assert both.forms["sheet"]["address"].value == "文化广场2号", "the form keeps the input"
    assert service.store.activities.require(old["activity_id"])["address"] == "体育馆"
    both.forms["sheet"].submit("do", value="save").follow()
    assert service.store.activities.require(old["activity_id"])["address"] == "文化广场2号"


def test_a_shift_that_someone_else_added_survives_saving_again(service):
    old = service.publish_activity()
    path = f"/organise/{old['activity_id']}/edit"
    stale, other = organiser_browser(service).get(path), organiser_browser(service).get(path)
    longer = other.forms["sheet"].submit("do", value="add_shift")
    longer.forms["sheet"].submit("do", value="save", status=303)
    refused = fill_activity_form(stale, address="文化广场2号").submit(
        "do", value="save", status=412
    )
    refused.forms["sheet"].submit("do", value="save", status=303)
    saved = service.store.activities.require(old["activity_id"])
    assert saved["address"] == "文化广场2号"
    assert [shift["cancelled"] for shift in saved["shifts"]] == [None, None]


def test_places_below_those_taken_are_refused_beside_the_field(service: ActivitiesService) -> None:
    old = service.publish_activity(shifts=[shift_fields(service, places=3)])
    for person in service.put_volunteers(2):
        service.sign_up(shift_id_of(old), person)
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}/edit")
    refused = fill_activity_form(page, shifts__0__roles__0__places="1").submit(
        "do", value="save", status=409
    )
    assert "已通过2人" in refused.html.find(id="e-shifts.0.roles.0.places").text


def test_draft_is_completed_and_published(service: ActivitiesService) -> None:
    draft = service.create_draft(risks="")
    browser = organiser_browser(service)
    form = browser.get(f"/organise/{draft['activity_id']}/edit").forms["sheet"]
    refused = form.submit("do", value="publish", status=422)
    assert refused.html.find(id="e-risks")
    assert service.store.activities.require(draft["activity_id"])["revision"] == 1, "not saved"
    result = fill_activity_form(refused, risks="无特殊风险。").submit("do", value="publish")
    assert "已发布" in main_text(result.follow())
    again = fill_activity_form(refused, risks="无特殊风险。").submit("do", value="publish")
    assert again.location == result.location, "resubmitting is harmless"
    assert service.store.activities.require(draft["activity_id"])["status"] == "published"


def test_emptied_fields_are_cleared(service: ActivitiesService) -> None:
    old = service.create_draft(point={"latitude": 29.4, "longitude": 119.8}, bring="手套")
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}/edit")
    form = fill_activity_form(page, point__latitude="", point__longitude="", bring="")
    form.submit("do", value="draft").follow()
    now = service.store.activities.require(old["activity_id"])
    assert (now["point"], now["bring"]) == (None, "")


@pytest.mark.parametrize("what", ["activity", "shift"])
def test_cancellation_takes_a_reason_and_can_be_undone(
    service: ActivitiesService, what: str
) -> None:
    shifts = [shift_fields(service), shift_fields(service, hours=73)]
    old = service.publish_activity(shifts=shifts)
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}")
    end = {
        "activity": f"{old['activity_id']}/cancel",
        "shift": f"{shift_id_of(old)}/cancel",
    }[what]
    form = page.goto(page.html.select_one(f"a[href$='{end}']")["href"]).forms["confirm"]
    form["reason"] = "台风"
    assert "已取消" in main_text(form.submit().follow())
    now = service.store.activities.require(old["activity_id"])
    if what == "activity":
        assert (now["status"], now["reason"]) == ("cancelled", "台风")
    else:
        assert (now["status"], now["shifts"][0]["cancelled"]) == ("published", "台风")
    back = form_posting_to(
        organiser_browser(service).get(f"/organise/{old['activity_id']}"), "/take-back"
    )
    assert "已撤销，报名已恢复" in main_text(back.submit().follow())
    now = service.store.activities.require(old["activity_id"])
    assert (now["status"], now["shifts"][0]["cancelled"]) == ("published", None)


def test_preview_names_volunteers_who_would_have_a_clash(service: ActivitiesService) -> None:
    old = service.publish_activity(shifts=[shift_fields(service, 49)])
    other = service.publish_activity(title="讲座", shifts=[shift_fields(service, 73)])
    volunteer_id = service.put_volunteer(name="赵两处")
    for activity in (old, other):
        service.sign_up(shift_id_of(activity), volunteer_id)
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}/edit")
    times = {"shifts__0__start": "2026-11-24T10:00", "shifts__0__end": "2026-11-24T12:00"}
    preview = fill_activity_form(page, **times).submit("do", value="save")
    text = preview.html.find(id="touches").text
    assert "赵两处" in text
    assert "讲座" in text
    fill_activity_form(preview, title="敬老二").submit("do", value="save").follow()
    service.publish_and_consume()
    listed = organiser_browser(service).get(f"/organise/{old['activity_id']}?tab=people")
    assert "与“讲座”时间冲突" in main_text(listed)
    listing = (
        browser_for(service, volunteer_id).get("/my/shifts").click("时间冲突，请选择一个", index=0)
    )
    assert "已取消报名。谢谢" in main_text(
        form_posting_to(listing, f"{listing.request.path[11:]}/withdraw").submit().follow()
    )
    assert sorted(row["status"] for row in service.sign_ups()) == ["accepted", "withdrawn"]


def test_editing_other_shifts_keeps_a_cancelled_shift(service: ActivitiesService) -> None:
    old = service.publish_activity(shifts=[shift_fields(service), shift_fields(service, hours=73)])
    body = {"reason": "台风"}
    service.request(
        "POST", f"/shifts/{shift_id_of(old)}/cancel", body, by=service.organiser_headers()
    )
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}/edit")
    assert page.forms["sheet"]["shifts.0.shift_id"].value == shift_id_of(old, 1)
    assert "shifts.1.start" not in page.forms["sheet"].fields
    fill_activity_form(page, shifts__0__roles__0__places="9").submit("do", value="save").follow()
    now = service.store.activities.require(old["activity_id"])
    assert [s["cancelled"] for s in now["shifts"]] == ["台风", None]


def test_user_text_is_escaped(service: ActivitiesService) -> None:
    script = "<script>alert(1)</script>"
    old = service.publish_activity(title=f"敬老{script}", address=script, description=script)
    browser = organiser_browser(service)
    for path in ("", "/edit", "/close", "/summary", "/archive", "/repeat", "/message"):
        page = browser.get(f"/organise/{old['activity_id']}{path}")
        assert script not in page.text, path
    assert script not in browser.get("/organise").text


def test_error_appears_on_the_right_row_after_a_shift_was_cancelled(
    service: ActivitiesService,
) -> None:
    """The form omits the cancelled shift, so its row numbers differ from the record's."""
    shifts = [
        shift_fields(service),
        shift_fields(service, hours=73),
        shift_fields(service, hours=97),
    ]
    old = service.publish_activity(shifts=shifts)
    service.request(
        "POST",
        f"/shifts/{shift_id_of(old)}/cancel",
        {"reason": "台风"},
        by=service.organiser_headers(),
    )
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}/edit")
    form = page.forms["sheet"]
    form["shifts.0.end"] = form["shifts.0.start"].value
    refused = form.submit("do", value="save", status=422)
    assert refused.html.find(id="e-shifts.0.end")
    assert not refused.html.find(id="e-shifts.1.end")
