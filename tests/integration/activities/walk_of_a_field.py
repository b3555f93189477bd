"""Checks that test_new_fields.py runs on a copy of the sources with two added fields.

Activities get ``meeting_point`` and volunteers get ``dialect``. The fields must reach the form,
change messages, the roster and its export, and older records must still open.
"""

import csv
import io
from typing import Any

from services.notifications.messages.domain.builders import build_message
from tests.integration.activities.browsers import (
    ACTIVITY_FORM,
    fill_activity_form,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_id_of
from tests.integration.activities.scenario import ShiftScenario


def test_publish_form_saves_the_field(service: ActivitiesService) -> None:
    sheet = fill_activity_form(
        organiser_browser(service).get("/organise/new"), **ACTIVITY_FORM, meeting_point="东门花坛"
    )
    sheet.submit("do", value="publish").follow()
    [activity] = service.store.activities.rows.find()
    assert (activity["status"], activity["meeting_point"]) == ("published", "东门花坛")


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
