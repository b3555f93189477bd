"""The short form that starts an activity at once."""

from typing import Any

import pytest

from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService


def filled_form(service: ActivitiesService, **fields: str) -> Any:
    form = organiser_browser(service).get("/organise/now").forms["start-form"]
    for name, value in ({"title": "便民服务", "kind": "便民", "address": "广场"} | fields).items():
        form[name] = value
    return form


def test_three_fields_start_one_activity_that_recruits_nobody(service: ActivitiesService) -> None:
    form = filled_form(service)
    locations = {form.submit(status=303).location for _ in range(2)}
    [activity] = service.store.activities.rows.find()
    [shift] = activity["shifts"]
    assert [url.rpartition("/")[2] for url in locations] == [shift["shift_id"]]
    assert (activity["status"], shift["start"]) == ("published", service.clock.now)
    assert [event["type"] for event in service.publish_events()] == ["activities.activity_changed"]
    assert service.sign_up(shift["shift_id"], service.put_volunteer()).status_code == 409


def test_pasted_list_goes_on_to_its_preview(service: ActivitiesService) -> None:
    service.put_volunteer(name="王秀英")
    form = filled_form(service, people="#接龙\n1. 王秀英")
    started = form.submit(status=307)
    preview = started.test_app.post(started.location, form.submit_fields())
    assert "加入这1人" in preview.text
    assert service.sign_ups() == []


@pytest.mark.parametrize(
    ("field", "text"),
    [
        ("address", " "),
        ("end", "2020-01-01T09:00"),
        ("end", "2090-01-01T09:00"),
        ("places", "0"),
    ],
)
def test_invalid_field_is_named_and_the_list_is_kept(
    service: ActivitiesService, field: str, text: str
) -> None:
    refused = filled_form(service, people="1. 王秀英", **{field: text}).submit(status=422)
    assert refused.html.find(id=f"e-{field}"), main_text(refused)
    assert refused.forms["start-form"]["people"].value == "1. 王秀英"
    assert service.store.activities.rows.count_documents({}) == 0
