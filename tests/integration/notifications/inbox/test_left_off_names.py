"""A message that quotes an activity hides the people who are left off shared lists."""

from functools import partial

import pytest

from shared.contracts import activities, activities_sign_ups, hours, volunteers
from shared.contracts.activities_names import LeftOffNamesChanged
from shared.contracts.volunteer_fields import ERASED_NAME
from shared.contracts.volunteers_privacy import ErasureRequested
from shared.ids import id_from
from shared.messaging.outcomes import Done
from shared.replicas.left_off_names import digest_names, digest_scoped_names
from shared.time.clock import system_clock
from tests.support.left_off import left_off_list
from tests.unit.notifications.events import event

OWN_CHOICE = {"is_left_off": True, "revision": 1, "is_own": True}


@pytest.mark.parametrize("kind", [activities_sign_ups.SignUpAccepted, hours.HoursCredited])
def test_title_hides_her_name_and_phone_but_not_other_numbers(store, notify, add_recipient, kind):
    add_recipient("v1")
    details = {"volunteer_id": "v2", "name": "陈丽华", "phone": "+8613912345678"}
    registered = event(volunteers.VolunteerRegistered, **details)
    chosen = event(LeftOffNamesChanged, **left_off_list("v2"))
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
    chosen = event(LeftOffNamesChanged, **left_off_list(present=digests))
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
    chosen = event(LeftOffNamesChanged, **left_off_list(erased=digest_names(["陈丽华"])))
    assert notify(chosen, name="notifications.keep_left_off_names") == [Done()]

    notify(event(activities_sign_ups.SignUpAccepted, activity_title="陈丽华义诊"))

    [message] = store.database["messages"].find()
    assert "一名志愿者义诊" in str(message["texts"])


@pytest.mark.parametrize("kind", [activities.MessageSent, volunteers.OfficeMessageSent])
@pytest.mark.parametrize(
    "namesake",
    [{}, {"unclaimed": True}],
    ids=["a stranger has her name", "a listed woman has her name"],
)
def test_the_inbox_hides_a_name_that_is_left_off_later(client, bearer, notify, kind, namesake):
    for details in (
        {"volunteer_id": "v2", "phone": "+8613912345678"},
        {"volunteer_id": "v3", "phone": "+8613900000003", **namesake},
    ):
        registered = event(volunteers.VolunteerRegistered, name="陈丽华", **details)
        notify(registered, name="notifications.keep_name")
    notify(event(kind, message="找陈丽华13912345678，司机13700001111"))

    chosen = event(LeftOffNamesChanged, **left_off_list("v2"))
    notify(chosen, name="notifications.keep_left_off_names")

    [listed] = client.get("/api/v1/messages", headers=bearer("v1")).json["items"]
    opened = client.post(f"/api/v1/messages/{listed['id']}/read", headers=bearer("v1")).json
    assert listed["body"].endswith("\n找一名志愿者***，司机13700001111")
    assert opened["body"] == listed["body"]


def keep_name(notify, key, name, path="/c/east/hill/", **details):
    state = {"volunteer_id": key, "name": name, "organisation_path": path, **details}
    done = notify(event(volunteers.VolunteerRegistered, **state), name="notifications.keep_name")
    assert done == [Done()]


def accept(notify, key, title, activity_id="a1", office_id="east"):
    details = {"volunteer_id": key, "activity_title": title, "activity_id": activity_id}
    details |= {"organisation_id": office_id, "event_id": id_from(key, activity_id)}
    assert notify(event(activities_sign_ups.SignUpAccepted, **details)) == [Done()]


def read_inbox(client, bearer, key):
    return str(client.get("/api/v1/messages", headers=bearer(key)).json["items"])


def test_an_adult_namesake_does_not_uncover_a_child(store, notify):
    keep_name(notify, "v2", "孙小雨", birth_date=f"{system_clock().year - 10}-01-01", listed=True)
    keep_name(notify, "v3", "孙小雨", birth_date="1970-01-01", listed=True)
    accept(notify, "v1", "看望孙小雨")
    assert "孙小雨" not in str(store.database["messages"].find_one())


def test_a_delivered_title_hides_a_name_that_is_left_off_later(client, bearer, notify):
    keep_name(notify, "v2", "陈丽华")
    accept(notify, "v1", "陈丽华义诊")
    assert "陈丽华义诊" in read_inbox(client, bearer, "v1")
    keep_name(notify, "v2", "陈丽华", revision=9, name_choice={"is_left_off": True, "revision": 1})
    inbox = read_inbox(client, bearer, "v1")
    assert "陈丽华" not in inbox
    assert "一名志愿者义诊" in inbox


@pytest.mark.parametrize("is_left_off_first", [True, False])
@pytest.mark.parametrize(
    ("reader_path", "has_signed_up", "is_hidden"),
    [("/c/east/lake/", False, True), ("/c/west/far/", True, True), ("/c/west/far/", False, False)],
    ids=["in her town", "about her activity", "elsewhere"],
)
def test_a_name_that_is_a_word_is_hidden_in_the_messages_that_may_mean_her(
    client, bearer, notify, is_left_off_first, reader_path, has_signed_up, is_hidden
):
    keep_name(notify, "v1", "王芳", reader_path)
    keep_name(notify, "v2", "高兴", **({"name_choice": OWN_CHOICE} if is_left_off_first else {}))
    office_id = reader_path.split("/")[2]
    if has_signed_up:
        accept(notify, "v2", "高兴带队", office_id=office_id)
    accept(notify, "v1", "高兴带队", office_id=office_id)
    keep_name(notify, "v2", "高兴", revision=9, name_choice=OWN_CHOICE)
    assert ("高兴" not in read_inbox(client, bearer, "v1")) is is_hidden


@pytest.mark.parametrize("name", ["报名", "成功", "平安"])
def test_a_stranger_blanks_neither_our_wording_nor_a_set_phrase(client, bearer, notify, name):
    accept(notify, "v1", "平安家庭评选")
    before = read_inbox(client, bearer, "v1")
    keep_name(notify, "v2", name, name_choice=OWN_CHOICE)
    assert name in before
    assert read_inbox(client, bearer, "v1") == before


@pytest.mark.parametrize(
    ("details", "is_own_request", "cleaned_ids"),
    [
        ({"name_choice": OWN_CHOICE}, True, {"a1", "a2"}),
        ({}, False, {"a1"}),
        ({}, True, set()),
    ],
    ids=["left off", "erased by the office", "a stranger deletes her own account"],
)
def test_erasure_reaches_the_titles_that_others_received(
    store, notify, details, is_own_request, cleaned_ids
):
    for key, activity_id in (("v2", "a1"), ("v1", "a1"), ("v1", "a2")):
        accept(notify, key, "王芳义诊", activity_id)
    keep_name(notify, "v2", "王芳", **details)
    erase(store, notify, "王芳", is_own_request, **details)
    rows = list(store.database["messages"].find())
    assert len(rows) == 2
    assert {row["about"]["activity_id"] for row in rows if "王芳" not in str(row)} == cleaned_ids


def test_a_guest_from_elsewhere_does_not_read_her_in_her_organisations_messages(
    client, bearer, notify
):
    keep_name(notify, "v1", "王芳", "/c/west/far/")
    accept(notify, "v1", "高兴带队", office_id="hill")
    notify(event(activities.MessageSent, activity_id="a1", message="找高兴"))
    keep_name(notify, "v2", "高兴", name_choice=OWN_CHOICE)
    inbox = read_inbox(client, bearer, "v1")
    assert "找一名志愿者" in inbox
    assert "高兴" not in inbox


def test_an_erased_name_that_is_a_word_stays_out_of_new_messages_about_her_activity(store, notify):
    digests = digest_scoped_names(["高兴"], ["a1"])
    listed = event(LeftOffNamesChanged, **left_off_list(erased=digests))
    notify(listed, name="notifications.keep_left_off_names")
    for activity_id in ("a1", "a2"):
        accept(notify, "v1", "高兴带队", activity_id)
    rows = store.database["messages"].find()
    assert [row["about"]["activity_id"] for row in rows if "高兴" in str(row)] == ["a2"]


def erase(store, notify, name, is_own_request=False, **details):
    store.database["people"].insert_one({"_id": "v2", "revision": 9})
    keep_name(notify, "v2", ERASED_NAME, revision=9, **details)
    request = {"volunteer_id": "v2", "record_ids": ["v2"], "names": [name], "revision": 9}
    erasure = event(ErasureRequested, **request, own_records_only=is_own_request)
    assert notify(erasure, name="notifications.handle_data_request") == [Done()]


@pytest.mark.parametrize(
    ("host_id", "namesake_path", "is_replaced"),
    [
        ("east", None, True),
        ("east", "/c/west/far/", True),
        ("east", "/c/east/lake/", False),
        ("lake", None, False),
    ],
    ids=["her town", "a namesake elsewhere", "a namesake in the town", "another village"],
)
def test_erasure_reaches_an_organisers_message_as_it_does_the_senders_copy(
    client, bearer, store, notify, host_id, namesake_path, is_replaced
):
    keep_name(notify, "v2", "缪翡鸾")
    if namesake_path:
        keep_name(notify, "v3", "缪翡鸾", namesake_path, listed=True)
    accept(notify, "v1", "巡逻", office_id=host_id)
    notify(event(activities.MessageSent, activity_id="a1", message="周六找缪翡鸾"))
    erase(store, notify, "缪翡鸾")
    shown = "周六找一名志愿者" if is_replaced else "周六找缪翡鸾"
    assert shown in read_inbox(client, bearer, "v1")


@pytest.mark.parametrize("is_recipient", [True, False])
def test_erasure_reaches_the_messages_of_an_office_that_wrote_to_her(
    client, bearer, store, notify, is_recipient
):
    keep_name(notify, "v2", "缪翡鸾")
    sent = partial(event, volunteers.OfficeMessageSent)
    office = "东镇妇联" if is_recipient else "西镇妇联"
    notify(sent(event_id=id_from("hers"), volunteer_id="v2", organisation=office, message="开会"))
    notify(sent(organisation="东镇妇联", message="周六找缪翡鸾"))
    erase(store, notify, "缪翡鸾")
    shown = "周六找一名志愿者" if is_recipient else "周六找缪翡鸾"
    assert shown in read_inbox(client, bearer, "v1")


def test_erasure_reaches_every_message_that_names_a_child(client, bearer, store, notify):
    notify(event(activities.MessageSent, activity_id="a1", message="接孙小雨"))
    erase(store, notify, "孙小雨", birth_date=f"{system_clock().year - 10}-01-01")
    assert "接一名志愿者" in read_inbox(client, bearer, "v1")


def test_erasure_of_a_left_off_name_leaves_set_phrases(client, bearer, store, notify):
    accept(notify, "v1", "平安评选平安家庭")
    erase(store, notify, "平安", name_choice=OWN_CHOICE, listed=True)
    assert "一名志愿者评选平安家庭" in read_inbox(client, bearer, "v1")
