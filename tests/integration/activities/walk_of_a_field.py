"""Checks that test_adding_a_field.py runs on a copy of the source with added fields.

Activities get a public ``meeting_point`` and a private field of each kind, and volunteers get
``dialect``. Each must appear only where its declaration says, and older records must still open.
"""

import csv
import io
from typing import Any
from zipfile import ZipFile

from webtest import Upload

from services.activities.workspace.import_export.operations.importer import import_activities
from services.notifications.messages.domain.builders import build_message
from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    browser_for,
    fill_activity_form,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, PATHS, shift_id_of
from tests.integration.activities.scenario import ShiftScenario

PUBLIC = {"meeting_point": "东门花坛"}
PRIVATE = {
    "note": "钥匙在门卫",
    "seats": 12,
    "has_lunch": True,
    "tools": ["铁锹", "手套"],
    "setting": "outdoors",
}
VALUES = PUBLIC | PRIVATE


def _added_values(record: Any) -> dict[str, Any]:
    return {name: record[name] for name in VALUES if name in record}


def test_the_form_saves_the_fields_and_shows_them_again(service: ActivitiesService) -> None:
    browser = organiser_browser(service)
    typed = VALUES | {"seats": "12", "tools": "铁锹、手套"}
    sheet = fill_activity_form(browser.get("/organise/new"), **ACTIVITY_FORM, **typed)
    page = main_text(sheet.submit("do", value="publish").follow())
    [activity] = service.store.activities.rows.find()
    assert _added_values(activity) == VALUES
    for text in ("东门花坛", "钥匙在门卫", "车位", "提供午餐", "铁锹、手套", "户外"):
        assert text in page
    sheet = browser.get(f"/organise/{activity['_id']}/edit").forms["sheet"]
    sheet["seats"] = ""
    sheet.submit("do", value="save").follow()
    assert _added_values(service.store.activities.rows.find_one()) == VALUES | {"seats": None}


def test_only_organisers_see_a_private_field(service: ActivitiesService) -> None:
    url = f"/activities/{service.publish_activity(**VALUES)['activity_id']}"
    assert _added_values(service.request("GET", url).json) == PUBLIC
    assert _added_values(service.request("GET", "/activities").json["items"][0]) == PUBLIC
    assert _added_values(service.request("GET", url, by=service.organiser_headers()).json) == VALUES
    page = browser_for(service, service.put_volunteer(), []).get(url)
    assert "东门花坛" in page
    assert "钥匙在门卫" not in page


def test_events_carry_the_fields_that_are_declared_so(service: ActivitiesService) -> None:
    service.publish_activity(**VALUES)
    events = service.publish_and_consume()
    [event] = [event for event in events if event["type"].endswith("activity_published")]
    assert _added_values(event["data"]) == {name: VALUES[name] for name in VALUES if name != "note"}


def test_move_out_carries_the_fields(service: ActivitiesService) -> None:
    service.publish_activity(**VALUES)
    # An import cannot look up the samples' made-up volunteer numbers, so export no person.
    service.store.activities.rows.update_many({}, {"$set": {"person_in_charge_id": "f" * 24}})
    grants = [("coordinator", PATHS[COUNTY])]
    url = f"/exports/activities?organisation_id={COUNTY}"
    archive = ZipFile(
        io.BytesIO(service.request("GET", url, by=service.bearer(ORGANISER, grants)).data)
    )
    [name] = [name for name in archive.namelist() if "activities" in name]
    service.store.activities.rows.delete_many({})
    form = browser_for(service, ORGANISER, grants).get("/office/activities/import").forms[0]
    form["organisation_id"] = COUNTY
    form["file"] = Upload(name.rpartition("/")[2], archive.read(name))
    form_posting_to(form.submit().follow(), "/decide").submit()
    import_activities(context=service.context)
    assert _added_values(service.store.activities.rows.find_one()) == VALUES


def test_change_message_names_the_field(service: ActivitiesService) -> None:
    activity = service.publish_activity(meeting_point="东门花坛")
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    service.publish_events()
    assert (
        service.edit_activity(activity, meeting_point="西门岗亭").json["meeting_point"]
        == "西门岗亭"
    )
    [event] = [
        event
        for event in service.publish_and_consume()
        if event["type"].endswith("sign_up_rescheduled")
    ]
    message = build_message(event, service.activity_settings.zone)
    assert message
    assert "有变更：集合地点。" in message.texts["zh"].body
    assert "changed: meeting point." in message.texts["en"].body


def test_roster_and_export_show_the_field(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, meeting_point="东门花坛")
    assert _on_roster(service, scenario) == ["东门花坛"] * 2
    assert _on_roster(service, scenario, "dialect", "方言") == ["", ""]
    service.put_volunteer(scenario.people[0], dialect="吴语", revision=2)
    assert _on_roster(service, scenario, "dialect", "方言") == ["吴语"] * 2


def test_older_records_without_the_field_still_open(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    for rows in (service.store.activities.rows, service.store.sign_ups.rows):
        rows.update_many({}, {"$unset": {"meeting_point": ""}})
    activity = service.request("GET", f"/activities/{scenario.activity_id}").json
    assert activity["meeting_point"] == ""
    assert _on_roster(service, scenario) == ["", ""]
    changed = service.edit_activity(activity, meeting_point="西门岗亭")
    assert changed.status_code == 200, changed.json
    service.publish_and_consume()
    assert _on_roster(service, scenario) == ["西门岗亭"] * 2


def _on_roster(
    service: ActivitiesService,
    scenario: ShiftScenario,
    name: str = "meeting_point",
    title: str = "集合地点",
) -> list[Any]:
    """Return the field's value on the roster and in its export."""
    query, by = f"activity_id={scenario.activity_id}", scenario.organiser_headers()
    [line] = service.request("GET", f"/rosters?{query}", by=by).json["items"]
    table = service.request("GET", f"/rosters/export?format=csv&{query}", by=by)
    head, row = csv.reader(io.StringIO(table.data.decode("utf-8-sig")))
    page = organiser_browser(service).get(f"/office/rosters?show=1&{query}")
    assert title in page
    assert (line[name] or "–") in page
    return [line[name], row[head.index(title)]]
