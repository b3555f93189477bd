"""A message that quotes an activity hides the people who are left off shared lists."""

import pytest

from shared.contracts import activities, activities_sign_ups, hours, volunteers
from shared.contracts.activities_names import LeftOffNamesChanged
from shared.messaging.outcomes import Done
from shared.replicas.left_off_names import LIST_ID, digest_names
from shared.time.clock import system_clock
from tests.unit.notifications.events import event


@pytest.mark.parametrize("kind", [activities_sign_ups.SignUpAccepted, hours.HoursCredited])
def test_title_hides_her_name_and_phone_but_not_other_numbers(store, notify, add_recipient, kind):
    add_recipient("v1")
    details = {"volunteer_id": "v2", "name": "陈丽华", "phone": "+8613912345678"}
    registered = event(volunteers.VolunteerRegistered, **details)
    chosen = event(LeftOffNamesChanged, list_id=LIST_ID, volunteer_ids=["v2"])
    assert notify(registered, name="notifications.keep_name") == [Done()]
    assert notify(chosen, name="notifications.keep_left_off_names") == [Done()]

    notify(event(kind, activity_title="陈丽华13912345678，司机13700001111"))

    for collection in ("messages", "deliveries"):
        [message] = store.database[collection].find()
        assert "一名志愿者***，司机13700001111" in str(message["texts"])
        assert "陈丽华" not in str(message)


@pytest.mark.parametrize(("entered", "is_hidden"), [({"unclaimed": True}, True), ({}, False)])
def test_title_hides_a_child_whom_the_office_knows(store, notify, entered, is_hidden):
    child = {
        "volunteer_id": "v2",
        "name": "孙小雨",
        "birth_date": f"{system_clock().year - 10}-01-01",
    }
    notify(
        event(volunteers.VolunteerRegistered, **child, **entered), name="notifications.keep_name"
    )

    notify(event(activities_sign_ups.SignUpAccepted, activity_title="看望孙小雨"))

    [message] = store.database["messages"].find()
    assert ("孙小雨" not in str(message["texts"])) == is_hidden


@pytest.mark.parametrize(
    ("kind", "field"),
    [(volunteers.TeamMemberAdded, "team_name"), (hours.HoursCredited, "activity_title")],
)
def test_a_message_hides_her_nickname(store, notify, kind, field):
    digests = digest_names(["岁月如歌"])
    chosen = event(LeftOffNamesChanged, list_id=LIST_ID, name_digests=digests)
    assert notify(chosen, name="notifications.keep_left_off_names") == [Done()]

    notify(event(kind, **{field: "岁月如歌服务队"}))

    [message] = store.database["messages"].find()
    assert "一名志愿者服务队" in str(message["texts"])


@pytest.mark.parametrize(
    ("name", "typed", "shown"),
    [("文化礼堂", "文化礼堂二楼", "文化礼堂二楼"), ("孙小雨", "孙小雨家", "一名志愿者家")],
)
def test_a_child_from_the_sign_up_form_cannot_blank_an_address(store, notify, name, typed, shown):
    age = {"years": 8, "on": system_clock().date().isoformat()}
    child = {"volunteer_id": "v2", "name": name, "birth_date": "", "stated_age": age}
    registered = event(volunteers.VolunteerRegistered, **child, unclaimed=True)
    assert notify(registered, name="notifications.keep_name") == [Done()]

    notify(event(activities_sign_ups.SignUpAccepted, address=typed))

    [message] = store.database["messages"].find()
    assert shown in str(message["texts"])


def test_a_message_hides_her_after_her_erasure(store, notify):
    chosen = event(LeftOffNamesChanged, list_id=LIST_ID, erased_digests=digest_names(["陈丽华"]))
    assert notify(chosen, name="notifications.keep_left_off_names") == [Done()]

    notify(event(activities_sign_ups.SignUpAccepted, activity_title="陈丽华义诊"))

    [message] = store.database["messages"].find()
    assert "一名志愿者义诊" in str(message["texts"])


@pytest.mark.parametrize("kind", [activities.MessageSent, volunteers.OfficeMessageSent])
@pytest.mark.parametrize(
    ("namesake", "shown"),
    [
        ({}, "找一名志愿者***，司机13700001111"),
        ({"unclaimed": True}, "找陈丽华***，司机13700001111"),
    ],
    ids=["a stranger has her name", "a listed woman has her name"],
)
def test_the_inbox_hides_a_name_that_is_left_off_later(
    client, bearer, notify, kind, namesake, shown
):
    for details in (
        {"volunteer_id": "v2", "phone": "+8613912345678"},
        {"volunteer_id": "v3", "phone": "+8613900000003", **namesake},
    ):
        registered = event(volunteers.VolunteerRegistered, name="陈丽华", **details)
        notify(registered, name="notifications.keep_name")
    notify(event(kind, message="找陈丽华13912345678，司机13700001111"))

    chosen = event(LeftOffNamesChanged, list_id=LIST_ID, volunteer_ids=["v2"])
    notify(chosen, name="notifications.keep_left_off_names")

    [listed] = client.get("/api/v1/messages", headers=bearer("v1")).json["items"]
    opened = client.post(f"/api/v1/messages/{listed['id']}/read", headers=bearer("v1")).json
    assert listed["body"].endswith(f"\n{shown}")
    assert opened["body"] == listed["body"]
