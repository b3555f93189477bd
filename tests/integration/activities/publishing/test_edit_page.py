"""The edit page: previews, conflicts between editors, and cancellation."""

import pytest

from tests.integration.activities.browsers import browser, fill, form_to, organiser, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, kinds, shift_fields


def test_edit_is_previewed_and_keeps_the_shift_ids(office: Office) -> None:
    old = office.published(shifts=[shift_fields(office, places=3)])
    assert office.sign_up(ids(old)[0], office.volunteer()).status_code == 201
    page = organiser(office).get(f"/organise/{old['activity_id']}").click("^修改$")
    form = fill(page, address="文化广场2号", shifts__0__roles__0__places="4")
    asked = form.submit("do", value="save")
    assert "1 位报名者会收到变更通知" in words(asked)
    assert office.store.activities.require(old["activity_id"])["address"] == old["address"]
    told = asked.forms["sheet"].submit("do", value="save").follow()
    assert "已修改" in words(told)
    now = office.store.activities.require(old["activity_id"])
    assert now["address"] == "文化广场2号"
    assert now["shifts"][0]["shift_id"] == ids(old)[0]
    assert now["shifts"][0]["roles"][0]["places"] == 4
    assert "activity_changed" in kinds(office.publish_events())


def test_conflict_shows_both_values_and_can_be_overridden(office: Office) -> None:
    old = office.published()
    page = organiser(office).get(f"/organise/{old['activity_id']}/edit")
    assert office.change(old, address="体育馆").status_code == 200
    both = fill(page, address="文化广场2号").submit("do", value="save", status=412)
    table = both.html.select_one(".conflict table").text
    assert "体育馆" in table
    assert "文化广场2号" in table
    assert both.forms["sheet"]["address"].value == "文化广场2号", "what was typed stays"
    assert office.store.activities.require(old["activity_id"])["address"] == "体育馆"
    both.forms["sheet"].submit("do", value="save").follow()
    assert office.store.activities.require(old["activity_id"])["address"] == "文化广场2号"


def test_a_shift_that_someone_else_added_survives_saving_again(office):
    old = office.published()
    path = f"/organise/{old['activity_id']}/edit"
    stale, other = organiser(office).get(path), organiser(office).get(path)
    longer = other.forms["sheet"].submit("do", value="add_shift")
    longer.forms["sheet"].submit("do", value="save", status=303)
    refused = fill(stale, address="文化广场2号").submit("do", value="save", status=412)
    refused.forms["sheet"].submit("do", value="save", status=303)
    saved = office.store.activities.require(old["activity_id"])
    assert saved["address"] == "文化广场2号"
    assert [shift["cancelled"] for shift in saved["shifts"]] == [None, None]


def test_places_below_those_taken_are_refused_beside_the_field(office: Office) -> None:
    old = office.published(shifts=[shift_fields(office, places=3)])
    for person in office.volunteers(2):
        office.sign_up(ids(old)[0], person)
    page = organiser(office).get(f"/organise/{old['activity_id']}/edit")
    wrong = fill(page, shifts__0__roles__0__places="1").submit("do", value="save", status=409)
    assert "已录取2人" in wrong.html.find(id="e-shifts.0.roles.0.places").text


def test_draft_is_completed_and_published(office: Office) -> None:
    draft = office.draft(risks="")
    hers = organiser(office)
    form = hers.get(f"/organise/{draft['activity_id']}/edit").forms["sheet"]
    wrong = form.submit("do", value="publish", status=422)
    assert wrong.html.find(id="e-risks")
    assert office.store.activities.require(draft["activity_id"])["revision"] == 1, "nothing written"
    there = fill(wrong, risks="无特殊风险。").submit("do", value="publish")
    assert "已发布" in words(there.follow())
    again = fill(wrong, risks="无特殊风险。").submit("do", value="publish")
    assert again.location == there.location, "sent twice is harmless"
    assert office.store.activities.require(draft["activity_id"])["status"] == "published"


def test_emptied_fields_are_cleared(office: Office) -> None:
    old = office.draft(point={"latitude": 29.4, "longitude": 119.8}, bring="手套")
    page = organiser(office).get(f"/organise/{old['activity_id']}/edit")
    form = fill(page, point__latitude="", point__longitude="", bring="")
    form.submit("do", value="draft").follow()
    now = office.store.activities.require(old["activity_id"])
    assert (now["point"], now["bring"]) == (None, "")


@pytest.mark.parametrize("what", ["activity", "shift"])
def test_cancellation_takes_a_reason_and_can_be_undone(office: Office, what: str) -> None:
    shifts = [shift_fields(office), shift_fields(office, hours=73)]
    old = office.published(shifts=shifts)
    page = organiser(office).get(f"/organise/{old['activity_id']}")
    end = {"activity": f"{old['activity_id']}/cancel", "shift": f"{ids(old)[0]}/cancel"}[what]
    form = form_to(page, end)
    form["reason"] = "台风"
    assert "已取消" in words(form.submit().follow())
    now = office.store.activities.require(old["activity_id"])
    if what == "activity":
        assert (now["status"], now["reason"]) == ("cancelled", "台风")
    else:
        assert (now["status"], now["shifts"][0]["cancelled"]) == ("published", "台风")
    back = form_to(organiser(office).get(f"/organise/{old['activity_id']}"), "/take-back")
    assert "已撤销，报名已恢复" in words(back.submit().follow())
    now = office.store.activities.require(old["activity_id"])
    assert (now["status"], now["shifts"][0]["cancelled"]) == ("published", None)


def test_preview_names_volunteers_who_would_have_a_clash(office: Office) -> None:
    old = office.published(shifts=[shift_fields(office, 49)])
    other = office.published(title="讲座", shifts=[shift_fields(office, 73)])
    her = office.volunteer(name="赵两处")
    for activity in (old, other):
        office.sign_up(ids(activity)[0], her)
    page = organiser(office).get(f"/organise/{old['activity_id']}/edit")
    times = {"shifts__0__start": "2026-11-24T10:00", "shifts__0__end": "2026-11-24T12:00"}
    asked = fill(page, **times).submit("do", value="save")
    told = asked.html.find(id="touches").text
    assert "赵两处" in told
    assert "讲座" in told
    fill(asked, title="敬老二").submit("do", value="save").follow()
    office.hear()
    listed = organiser(office).get(f"/organise/{old['activity_id']}")
    assert "与“讲座”时间冲突" in words(listed)
    mine = browser(office, her).get("/my/shifts").click("时间冲突，请选择一个", index=0)
    assert "已取消报名。谢谢" in words(
        form_to(mine, f"{mine.request.path[11:]}/withdraw").submit().follow()
    )
    assert sorted(row["status"] for row in office.rows()) == ["accepted", "withdrawn"]


def test_editing_other_shifts_keeps_a_cancelled_shift(office: Office) -> None:
    old = office.published(shifts=[shift_fields(office), shift_fields(office, hours=73)])
    body = {"reason": "台风"}
    office.ask("POST", f"/shifts/{ids(old)[0]}/cancel", body, by=office.organiser())
    page = organiser(office).get(f"/organise/{old['activity_id']}/edit")
    assert page.forms["sheet"]["shifts.0.shift_id"].value == ids(old, 1)[0]
    assert "shifts.1.start" not in page.forms["sheet"].fields
    fill(page, shifts__0__roles__0__places="9").submit("do", value="save").follow()
    now = office.store.activities.require(old["activity_id"])
    assert [s["cancelled"] for s in now["shifts"]] == ["台风", None]


def test_user_text_is_escaped(office: Office) -> None:
    script = "<script>alert(1)</script>"
    old = office.published(title=f"敬老{script}", address=script, description=script)
    hers = organiser(office)
    for address in ("", "/edit", "/close", "/archive", "/repeat", "/message"):
        page = hers.get(f"/organise/{old['activity_id']}{address}")
        assert script not in page.text, address
    assert script not in hers.get("/organise").text


def test_error_appears_on_the_right_row_after_a_shift_was_cancelled(office: Office) -> None:
    """The record has its shifts by start, and the cancelled one before them."""
    shifts = [shift_fields(office), shift_fields(office, hours=73), shift_fields(office, hours=97)]
    old = office.published(shifts=shifts)
    office.ask("POST", f"/shifts/{ids(old)[0]}/cancel", {"reason": "台风"}, by=office.organiser())
    page = organiser(office).get(f"/organise/{old['activity_id']}/edit")
    form = page.forms["sheet"]
    form["shifts.0.end"] = form["shifts.0.start"].value
    wrong = form.submit("do", value="save", status=422)
    assert wrong.html.find(id="e-shifts.0.end")
    assert not wrong.html.find(id="e-shifts.1.end")
