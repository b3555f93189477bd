"""A WeCom group hears of activities, by a server that answers as its robots do."""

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
from tests.conftest import SettableClock
from tests.contexts import context_of
from tests.integration.notifications.conftest import URL
from tests.integration.notifications.vendors import ROBOT_KEY, Vendors, vendors
from tests.unit.notifications.events import event

TELL = "notifications.tell_group"


@pytest.fixture
def vendor() -> Iterator[Vendors]:
    with vendors() as found:
        yield found


def posting(
    store: Store, clock: SettableClock, vendor: Vendors, key: str = ROBOT_KEY
) -> SendContext:
    robot = WeComSender(Group(key, f"{vendor.address}/cgi-bin/webhook/send", "zh", 2.0))
    return SendContext(context_of(store, clock, url=URL), robot, Backoff(), GROUP, "zh")


@pytest.fixture
def post(tell: Callable[..., Any], clock: SettableClock) -> Callable[..., None]:
    """Publish, change or cancel an activity of tomorrow; heard twice, as the bus may."""

    def deliver(kind: Any = activities.ActivityPublished, number: int = 1, **data: Any) -> None:
        start = clock.now + timedelta(days=1)
        ends = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
        data = {"shifts": [{"shift_id": "s1", **ends}], "title": "重阳敬老", **data}
        one: Event = event(kind, event_id=f"{number:024x}", at=clock.now, **data)
        tell(one, one, by=(GROUP,), name=TELL)

    return deliver


def states(store: Store) -> list[str]:
    return [row["state"] for row in store.database["deliveries_group"].find().sort("_id")]


def test_an_activity_is_told_once_with_its_page(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    post(title="重阳\n敬老", activity_id="a1", address="和平路1号")
    mailing = posting(store, clock, vendor)
    send_deliveries(mailing)
    send_deliveries(mailing)
    (words,) = vendor.posts
    first, when, where, page = words.splitlines()
    assert (first, where, page) == ("新活动：重阳 敬老", "和平路1号", f"{URL}/activities/a1")
    assert "年" in when


def test_only_what_moves_people_is_told(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    post(activities.ActivityChanged, 1, changes=["description"])
    post(activities.ActivityChanged, 2, changes=["address"])
    post(activities.ActivityChanged, 3, changes=["status"])
    post(activities.ActivityCancelled, 4, reason="台风", status="cancelled")
    post(activities.ActivityPublished, 5, shifts=[])
    mailing = posting(store, clock, vendor)
    for _ in range(5):
        send_deliveries(mailing)
    assert sorted(words.splitlines()[0] for words in vendor.posts) == [
        "活动取消：重阳敬老",
        "活动有变更（地点）：重阳敬老",
        "照常举行：重阳敬老",
    ]


def test_more_than_twenty_a_minute_wait(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    for number in range(22):
        post(number=number)
    mailing = posting(store, clock, vendor)
    for _ in range(25):
        send_deliveries(mailing)
    assert (len(vendor.posts), vendor.asked) == (20, 21)
    vendor.posts.clear()
    clock.advance(minutes=1)
    for _ in range(5):
        send_deliveries(mailing)
    assert states(store) == ["sent"] * 22
    assert len(vendor.posts) == 2


def test_a_refusal_for_good_is_noted_and_a_wrong_key_waits_unnamed(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    post()
    with capture_logs() as logs:
        send_deliveries(posting(store, clock, vendor, key="wrong-key"))
    assert "errcode 93000" in str(logs)
    assert "wrong-key" not in str(logs)
    assert states(store) == ["waiting"]
    vendor.answers["group"] = 45002
    clock.advance(minutes=1)
    send_deliveries(posting(store, clock, vendor))
    assert states(store) == ["refused"]


def test_long_words_are_cut_to_what_the_robot_takes(
    store: Store, clock: SettableClock, vendor: Vendors, post: Any
) -> None:
    post(title="长" * 1000)
    send_deliveries(posting(store, clock, vendor))
    (words,) = vendor.posts
    assert len(words.encode()) == 2046
