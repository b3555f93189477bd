"""Repeating an activity weekly creates one activity per week and explains failures."""

from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    fill_activity_form,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields


def starts(service: ActivitiesService) -> list[str]:
    rows = service.store.activities.rows.find().sort("starts_at", 1)
    return [
        f"{row['starts_at'].astimezone(service.activity_settings.zone):%m-%d %H:%M}" for row in rows
    ]


def test_form_publishes_each_week(service: ActivitiesService) -> None:
    form = fill_activity_form(
        organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM, weeks="3"
    )
    page = form.submit("do", value="publish").follow()
    assert all(text in main_text(page) for text in ("12月5日", "12月12日", "12月19日"))
    assert form_posting_to(page, "/repeat")["publish"].checked
    result_page = form_posting_to(page, "/repeat").submit()
    assert main_text(result_page).count("已发布") == 3
    assert starts(service) == ["11-28 09:00", "12-05 09:00", "12-12 09:00", "12-19 09:00"]
    statuses = {row["status"] for row in service.store.activities.rows.find()}
    assert statuses == {"published"}


def test_second_request_creates_only_the_missing_weeks(service: ActivitiesService) -> None:
    old = service.publish_activity()
    for times, existing in (("2", 0), ("3", 2)):
        page = organiser_browser(service).get(
            f"/organise/{old['activity_id']}/repeat?times={times}"
        )
        result_page = form_posting_to(page, "/repeat").submit()
        assert main_text(result_page).count("未重复创建") == existing
        assert main_text(result_page).count("已存为草稿") == int(times) - existing
    assert service.store.activities.rows.count_documents({}) == 4
    assert service.store.activities.rows.count_documents({"status": "draft"}) == 3


def test_changed_number_of_weeks_is_previewed_before_anything_is_added(
    service: ActivitiesService,
) -> None:
    old = service.publish_activity()
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}/repeat?times=4")
    form = form_posting_to(page, "/repeat")
    form["times"] = "６"
    form["publish"].checked = True
    preview = form.submit().follow()
    assert "尚未创建" in preview
    preview = form_posting_to(preview, "/repeat").submit("preview").follow()
    assert len(starts(service)) == 1
    form_posting_to(preview, "/repeat").submit()
    assert service.store.activities.rows.count_documents({"status": "published"}) == 7


def test_a_week_that_cannot_be_published_says_why_and_stays_a_draft(
    service: ActivitiesService,
) -> None:
    draft = service.create_draft(risks="")
    page = organiser_browser(service).get(
        f"/organise/{draft['activity_id']}/repeat?times=2&publish=1"
    )
    result_page = form_posting_to(page, "/repeat").submit()
    assert main_text(result_page).count("风险提示") == 2
    assert main_text(result_page).count("已存为草稿") == 2
    assert service.store.activities.rows.count_documents({"status": "draft"}) == 3


def test_invalid_week_count_or_missing_shifts_are_refused(service: ActivitiesService) -> None:
    old = service.publish_activity()
    page = organiser_browser(service).get(f"/organise/{old['activity_id']}/repeat")
    form = form_posting_to(page, "/repeat")
    form["times"] = "27"
    assert "26" in form.submit(status=422)
    for box in form.fields["weeks"]:
        box.checked = False
    form["times"] = "4"
    assert form.submit(status=422).html.find(id="trouble")
    empty = service.create_draft(shifts=[])
    page = organiser_browser(service).get(f"/organise/{empty['activity_id']}/repeat")
    assert "没有场次" in page


def test_api_returns_an_outcome_for_each_week(service: ActivitiesService) -> None:
    old = service.publish_activity(shifts=[shift_fields(service, places=2)])
    path, body = f"/activities/{old['activity_id']}/repeat", {"times": 2, "publish": True}
    first, again = (
        dict(service.request("POST", path, body, by=service.organiser_headers()).json or {})[
            "items"
        ]
        for _ in range(2)
    )
    assert [week["status"] for week in first] == ["done", "done"]
    assert [week["status"] for week in again] == ["repeated", "repeated"]
    assert [week["activity_id"] for week in first] == [week["activity_id"] for week in again]
