"""A volunteer brings a child who has no profile, by giving a name and an age."""

import pytest

from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.samples import problem_type, shift_fields, shift_id_of
from tests.integration.activities.scenario import in_parallel

CHILD = {"name": "王小禾", "age": 8}


def publish(service, **fields):
    return service.publish_activity(shifts=[shift_fields(service, places=9)], **fields)


def bring(service, activity, headers, *children, series=""):
    path = f"/api/v1/shifts/{shift_id_of(activity)}{series}/sign-ups"
    client = service.client.application.test_client()
    return client.post(path, json={"new_children": children}, headers=headers)


def brought(service):
    return list(service.store.people.rows.find({"stated_age": {"$exists": True}}))


def test_child_named_on_the_form_comes_and_goes_with_her_mother(service):
    activity, mother = publish(service), service.put_volunteer()
    namesake = service.put_volunteer(name=CHILD["name"], birth_date="2018-03-01")
    page = browser_for(service, mother).get(f"/activities/{activity['activity_id']}")
    form = page.click("带孩子参加").forms["sign-up"]
    form["new_children.0.name"] = "王小禾"
    page = form.submit(expect_errors=True)
    assert page.html.select_one("#new-children[open] [aria-invalid]")["name"].endswith("0.age")
    form["new_children.0.age"] = "8岁"
    assert "同行家人：王小禾" in main_text(form.submit().follow())
    [child] = brought(service)
    assert (child["birth_date"], child["guardian_ids"]) == ("", [mother])
    assert "guardian_ids" not in service.store.people.get(namesake)
    [data] = [row["data"] for row in service.publish_events() if "stated_age" in row["data"]]
    assert (data["volunteer_id"], data["entered_by"]) == (child["_id"], mother)
    rows = {row["volunteer_id"]: row for row in service.sign_ups()}
    assert rows[child["_id"]]["marks"] == ["accompanied"]
    service.request("POST", f"/sign-ups/{rows[mother]['_id']}/withdraw", {}, by=mother)
    assert [row["status"] for row in service.sign_ups()] == ["withdrawn", "withdrawn"]


@pytest.mark.parametrize("series", ["", "/series"])
def test_refused_request_leaves_no_profile(service, series):
    activity, mother = publish(service), service.bearer(service.put_volunteer())
    teenager = service.bearer(service.put_volunteer(birth_date="2012-01-01"))
    by_phone = service.bearer(service.put_volunteer(), limited=True)
    for headers, children, problem in (
        (mother, [CHILD, {"name": "王小苗", "age": 3}], "member-refused"),
        (mother, [CHILD, CHILD], "child-named-twice"),
        (mother, [CHILD | {"name": "王小禾 王小苗"}], "child-name-unclear"),
        (mother, [CHILD | {"name": "王小禾8岁"}], "child-name-unclear"),
        (teenager, [CHILD], "guardian-not-adult"),
        (by_phone, [CHILD], "password-sign-in-needed"),
    ):
        assert problem_type(bring(service, activity, headers, *children, series=series)) == problem
    assert bring(service, activity, mother, CHILD | {"age": 18}, series=series).status_code == 422
    assert (brought(service), service.sign_ups()) == ([], [])
    assert bring(service, activity, mother, CHILD, series=series).status_code < 300
    assert len(service.sign_ups()) == 2


def test_own_child_gets_one_profile_and_their_number_is_limited(service):
    mother, activities = service.bearer(service.put_volunteer()), []
    for _ in range(3):
        activities.append(publish(service))
        service.clock.advance(hours=6)
    responses = in_parallel(lambda index: bring(service, activities[index], mother, CHILD), 2)
    assert [response.json["status"] for response in responses] == ["accepted", "accepted"]
    older = CHILD | {"age": 12}
    assert problem_type(bring(service, activities[2], mother, older)) == "child-age-differs"
    others = [CHILD | {"name": f"王小{name}"} for name in "春夏秋冬"]
    assert problem_type(bring(service, activities[2], mother, *others)) == "too-many-new-children"
    assert len(brought(service)) == 1
