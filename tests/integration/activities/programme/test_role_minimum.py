"""A role can have a minimum number of volunteers; organisers see the shortfall."""

from typing import Any

from tests.integration.activities.browsers import organiser, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import activity_fields, ids, shift_fields


def role(**more: Any) -> list[dict[str, Any]]:
    return [{"name": "引导", "places": 3, **more}]


def test_organiser_sees_the_shortfall_until_the_minimum_is_reached(office: Office) -> None:
    activity = office.published(shifts=[shift_fields(office) | {"roles": role(minimum=1)}])
    assert activity["shifts"][0]["roles"][0]["minimum"] == 1
    browser = organiser(office)
    for path in ("/organise", f"/organise/{activity['activity_id']}"):
        assert "还差 1 人" in words(browser.get(path)), path
    office.sign_up(ids(activity)[0], office.volunteer())
    for path in ("/organise", f"/organise/{activity['activity_id']}"):
        assert "还差" not in words(browser.get(path)), path
    copied = office.step(activity, "copy").json
    assert copied["shifts"][0]["roles"][0]["minimum"] == 1


def test_minimum_cannot_exceed_the_places(office: Office) -> None:
    body = activity_fields(office, shifts=[shift_fields(office) | {"roles": role(minimum=4)}])
    answer = office.ask("POST", "/activities", body, by=office.organiser())
    assert (answer.status_code, answer.json["errors"][0]["field"]) == (
        422,
        "shifts.0.roles.0.minimum",
    )
