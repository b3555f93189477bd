"""Activities are announced in a WeCom group, tested against a local imitation of its API.

WeCom (企业微信) is a chat app. ``post`` queues an announcement, and ``send_deliveries`` runs the
sending job once. ``vendor`` is the imitation: ``posts`` holds the texts it accepted and ``asked``
counts all requests. It refuses posts while it holds 20, and texts over 2,048 bytes.
"""

from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any

import pytest
from structlog.testing import capture_logs

from services.notifications.channels.domain.channels import GROUP
from services.notifications.channels.domain.deliveries import Backoff
from services.notifications.channels.operations.send import SendContext, send_deliveries
from services.notifications.channels.senders.group import WeComSender
from services.notifications.settings import Group
from services.notifications.store import Store
from shared.contracts import activities
from shared.contracts.envelope import Event
from tests.integration.notifications.conftest import URL
from tests.integration.notifications.vendors import ROBOT_KEY, Vendors, vendors
from tests.support.contexts import make_context
from tests.support.settable_clock import SettableClock
from tests.unit.notifications.events import event

GROUP_HANDLER = "notifications.tell_group"


@pytest.fixture
def vendor() -> Iterator[Vendors]:
    with vendors() as server:
        yield server


def group_context(
    store: Store, clock: SettableClock, vendor: Vendors, key: str = ROBOT_KEY
) -> SendContext:
    robot = WeComSender(Group(key, f"{vendor.address}/cgi-bin/webhook/send", "zh", 2.0))
    return SendContext(make_context(store, clock, url=URL), robot, Backoff(), GROUP, "zh")


@pytest.fixture
def post(notify: Callable[..., Any], clock: SettableClock) -> Callable[..., None]:
    """Return a function that delivers an event about tomorrow's activity, twice."""

    def deliver(kind: Any = activities.ActivityPublished, number: int = 1, **data: Any) -> None:
        start = clock.now + timedelta(days=1)
        times = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
        data = {"shifts": [{"shift_id": "s1", **times}], "title": "重阳敬老", **data}
        activity_event: Event = event(kind, event_id=f"{number:024x}", at=clock.now, **data)
        notify(activity_event, activity_event, by=(GROUP,), name=GROUP_HANDLER)

    return deliver


def states(store: Store) -> list[str]:
    return [row["state"] for row in store.database["deliveries_group"].find().sort("_id")]


def test_activity_is_announced_once_with_its_link(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    post(title="重阳\n敬老", activity_id="a1", address="和平路1号")
    send_context = group_context(store, clock, vendor)
    send_deliveries(send_context)
    send_deliveries(send_context)
    (text,) = vendor.posts
    first, when, where, page = text.splitlines()
    assert (first, where, page) == ("新活动：重阳 敬老", "和平路1号", f"{URL}/activities/a1")
    assert "年" in when


def test_only_changes_that_affect_attendance_are_announced(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    post(activities.ActivityChanged, 1, changes=["description"])
    post(activities.ActivityChanged, 2, changes=["address"])
    post(activities.ActivityChanged, 3, changes=["status"])
    post(activities.ActivityCancelled, 4, reason="台风", status="cancelled")
    post(activities.ActivityPublished, 5, shifts=[])
    send_context = group_context(store, clock, vendor)
    for _ in range(5):
        send_deliveries(send_context)
    assert sorted(text.splitlines()[0] for text in vendor.posts) == [
        "活动取消：重阳敬老",
        "活动有变更（地点）：重阳敬老",
        "照常举行：重阳敬老",
    ]


def test_posts_over_the_rate_limit_are_retried(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    for number in range(22):
        post(number=number)
    send_context = group_context(store, clock, vendor)
    for _ in range(25):
        send_deliveries(send_context)
    assert (len(vendor.posts), vendor.asked) == (20, 21)
    vendor.posts.clear()
    clock.advance(minutes=1)
    for _ in range(5):
        send_deliveries(send_context)
    assert states(store) == ["sent"] * 22
    assert len(vendor.posts) == 2


def test_a_backlog_of_outdated_announcements_does_not_delay_a_new_one(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    for number in range(5):
        post(number=number)
    clock.advance(days=2)
    post(number=5, title="今天的活动")
    send_context = group_context(store, clock, vendor)
    send_deliveries(send_context)
    send_deliveries(send_context)
    assert [text.splitlines()[0] for text in vendor.posts] == ["新活动：今天的活动"]
    assert sorted(states(store)) == ["expired"] * 5 + ["sent"]


def test_wrong_key_is_retried_and_not_logged_and_a_permanent_error_is_recorded(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    post()
    with capture_logs() as logs:
        send_deliveries(group_context(store, clock, vendor, key="wrong-key"))
    assert "errcode 93000" in str(logs)
    assert "wrong-key" not in str(logs)
    assert states(store) == ["waiting"]
    vendor.answers["group"] = 45002
    clock.advance(minutes=1)
    send_deliveries(group_context(store, clock, vendor))
    assert states(store) == ["refused"]


def test_long_text_is_truncated_to_the_size_limit(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    post(title="长" * 1000)
    send_deliveries(group_context(store, clock, vendor))
    (text,) = vendor.posts
    assert len(text.encode()) == 2046
