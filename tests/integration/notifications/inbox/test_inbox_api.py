"""The inbox and preferences API.

``notify(*events)`` delivers events to the service, which writes an inbox message for each. An event
is about the volunteer "v1" unless it names another. ``add_recipient`` delivers a volunteer's
registration, with her contact details and language. ``bearer("v1")`` gives that volunteer's request
headers.
"""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from flask.testing import FlaskClient

from services.notifications.store import Store
from shared.contracts import activities_sign_ups, hours
from shared.security.auth import Identity
from tests.support.settable_clock import SettableClock
from tests.unit.notifications.events import AT, event

Bearer = Callable[..., dict[str, str]]
Notify = Callable[..., Any]
AddRecipient = Callable[..., None]


def add_messages(notify: Notify, count: int, volunteer_id: str = "v1") -> None:
    """Deliver ``count`` messages, in groups of three with the same timestamp."""
    notify(
        *(
            event(
                activities_sign_ups.SignUpAccepted,
                event_id=f"{n:024x}",
                at=AT + timedelta(seconds=n // 3),
                volunteer_id=volunteer_id,
                activity_title=f"活动{n}",
            )
            for n in range(count)
        )
    )


def test_message_has_its_title_body_and_references(
    client: FlaskClient, bearer: Bearer, notify: Notify
) -> None:
    notify(event(hours.HoursCredited))
    response = client.get("/api/v1/messages", headers=bearer("v1"))
    assert response.status_code == 200
    (item,) = response.json["items"]  # type: ignore[index]
    assert item.pop("id")
    assert item == {
        "kind": "hours_credited",
        "at": "2026-11-20T02:00:00.000+00:00",
        "read_at": None,
        "title": "服务时长增加2小时5分钟：重阳敬老",
        "body": "您参加「重阳敬老」（2026年11月21日 周六 08:30–10:35），"
        "服务时长增加2小时5分钟。全程在场。",
        "about": {"activity_id": "a1", "shift_id": "s1"},
    }


def test_pages_show_every_message_once_the_newest_first(
    client: FlaskClient, bearer: Bearer, notify: Notify
) -> None:
    add_messages(notify, 25)
    add_messages(notify, 5, volunteer_id="v2")
    seen: list[dict[str, Any]] = []
    query: dict[str, Any] = {"limit": 4}
    while True:
        page: Any = client.get("/api/v1/messages", query_string=query, headers=bearer("v1")).json
        assert "items" in page, page
        seen += page["items"]
        if page["next_cursor"] is None:
            break
        query["cursor"] = page["next_cursor"]
    assert len({message["id"] for message in seen}) == len(seen) == 25
    assert [message["at"] for message in seen] == sorted(
        (message["at"] for message in seen), reverse=True
    )


def test_marking_read_updates_the_count_and_the_unread_filter(
    client: FlaskClient, bearer: Bearer, notify: Notify, clock: SettableClock
) -> None:
    add_messages(notify, 3)
    headers = bearer("v1")
    assert client.get("/api/v1/messages/unread", headers=headers).json == {"unread": 3}
    page: Any = client.get("/api/v1/messages", headers=headers).json
    newest = page["items"][0]["id"]
    first: Any = client.post(f"/api/v1/messages/{newest}/read", headers=headers).json
    assert first["read_at"] == "2026-11-21T01:00:00.000+00:00"
    clock.advance(minutes=5)
    again: Any = client.post(f"/api/v1/messages/{newest}/read", headers=headers).json
    assert again == first
    unread: Any = client.get("/api/v1/messages?unread=true", headers=headers).json
    assert newest not in [item["id"] for item in unread["items"]]
    assert len(unread["items"]) == 2
    assert client.post("/api/v1/messages/read-all", headers=headers).json == {"read": 2}
    assert client.post("/api/v1/messages/read-all", headers=headers).json == {"read": 0}
    assert client.get("/api/v1/messages/unread", headers=headers).json == {"unread": 0}


def test_nobody_reads_or_marks_the_messages_of_another(
    client: FlaskClient, bearer: Bearer, notify: Notify, store: Store
) -> None:
    add_messages(notify, 1)
    other = bearer("v2", [("administrator", "/")])
    (message,) = store.database["messages"].find()
    response = client.post(f"/api/v1/messages/{message['_id']}/read", headers=other)
    assert response.status_code == 404
    assert response.json["type"] == "/problems/message-not-found"  # type: ignore[index]
    page: Any = client.get("/api/v1/messages", headers=other).json
    assert page["items"] == []
    assert client.post("/api/v1/messages/read-all", headers=other).json == {"read": 0}
    assert store.inbox.count_unread(Identity("v1", "1")) == 1


def test_the_language_is_that_of_the_registration_until_another_is_chosen(
    client: FlaskClient, bearer: Bearer, notify: Notify, add_recipient: AddRecipient
) -> None:
    add_messages(notify, 1)
    headers = bearer("v1")

    def title() -> str:
        page: Any = client.get("/api/v1/messages", headers=headers).json
        return f"{page['language']} {page['items'][0]['title']}"

    assert title() == "zh 报名成功：活动0"
    add_recipient("v1", language="en")
    assert title() == "en Sign-up accepted: 活动0"
    client.put("/api/v1/preferences", json={"language": "zh", "email": {}}, headers=headers)
    assert title() == "zh 报名成功：活动0"
    client.put("/api/v1/preferences", json={"language": None, "email": {}}, headers=headers)
    assert title() == "en Sign-up accepted: 活动0"


def test_preferences_follow_the_registration_where_nothing_is_chosen(
    client: FlaskClient, bearer: Bearer, add_recipient: AddRecipient
) -> None:
    headers = bearer("v1")
    before: Any = client.get("/api/v1/preferences", headers=headers).json
    assert before["language"] == "zh"
    assert not any(before["email"].values())
    add_recipient("v1", language="en")
    preferences = {"language": None, "email": {"star_reached": False}}
    after: Any = client.put("/api/v1/preferences", json=preferences, headers=headers).json
    assert after["language"] == "en"
    assert after["chosen"] == {**preferences, "sms": None, "wechat": None}
    assert after == client.get("/api/v1/preferences", headers=headers).json
    assert [kind for kind, on in after["email"].items() if not on] == ["star_reached"]


def test_inbox_queries_use_indexes(store: Store, notify: Notify) -> None:
    add_messages(notify, 30)
    messages = store.database["messages"]
    read = messages.find({"volunteer_id": "v1"}, {"_id": 1}).limit(25)
    messages.update_many(
        {"_id": {"$in": [record["_id"] for record in read]}}, {"$set": {"read_at": AT}}
    )
    unread = {"volunteer_id": "v1", "read_at": None}
    for query in ({"volunteer_id": "v1"}, unread):
        plan = messages.find(query).sort([("at", -1), ("_id", -1)]).explain()
        assert "COLLSCAN" not in str(plan["queryPlanner"]["winningPlan"])
        assert "'SORT'" not in str(plan["queryPlanner"]["winningPlan"])
    plan = messages.find(unread).sort([("at", -1), ("_id", -1)]).explain()
    assert "'unread'" in str(plan["queryPlanner"])
