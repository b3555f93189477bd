"""An activity's co-hosts, on its forms and pages."""

from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    browser_for,
    fill_activity_form,
    main_text,
    organiser_browser,
)

SHOWN = "团委、和平村（一组、二组）、工会"


def test_typed_co_hosts_are_published_copied_and_removed(service):
    browser = organiser_browser(service)
    typed = "团委，和平村（一组、二组）\r\n工会"
    form = fill_activity_form(browser.get("/organise/new"), **ACTIVITY_FORM, co_hosts=typed)
    form.submit("do", value="publish").follow()
    data = service.publish_events()[-1]["data"]
    key = data["activity_id"]
    assert data["co_hosts"] == ["团委", "和平村（一组、二组）", "工会"]
    assert SHOWN in main_text(browser_for(service).get(f"/activities/{key}"))
    assert SHOWN in browser.get(f"/organise/new?from={key}").forms["sheet"]["co_hosts"].value

    form = fill_activity_form(browser.get(f"/organise/{key}/edit"), co_hosts="")
    form.submit("do", value="save").follow()
    assert "co_hosts" not in service.publish_events()[-1]["data"]


def test_activity_of_an_earlier_release_is_not_changed_by_an_empty_list(service):
    activity = service.publish_activity()
    service.store.activities.rows.update_many({}, {"$unset": {"co_hosts": ""}})
    saved = service.edit_activity(activity, co_hosts=[]).json
    assert (saved["revision"], saved["co_hosts"]) == (activity["revision"], [])
