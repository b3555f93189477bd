"""The inbox and notification settings pages.

``browser`` is signed in as the volunteer ``ME``; ``visitor(app, id)`` opens a browser for somebody
else. ``KINDS`` holds the pages' label for each kind of message, and ``TOLD`` the kinds that the
service can write. 未读 means unread.
"""

import re
from collections.abc import Callable
from typing import Any

import pytest
from flask.testing import FlaskClient

from services.notifications import wsgi
from services.notifications.channels.domain.channels import ALERT_KINDS
from services.notifications.inbox.pages.kinds import KINDS, related_link
from services.notifications.messages.domain.catalogue import KINDS as TOLD
from services.notifications.settings import NotificationSettings, Sms
from services.notifications.store import Store
from shared.contracts import activities_sign_ups, hours, hours_imports
from shared.settings import Settings
from tests.access.matrix import TABLE
from tests.support.settable_clock import SettableClock
from tests.unit.notifications.events import event

ME, OTHER = "a1" * 12, "b2" * 12
PLACEHOLDER = re.compile(r"\{\w+\}")


@pytest.fixture
def browser(client: FlaskClient, visitor: Callable[..., Any]) -> Any:
    return visitor(client.application, ME)


@pytest.fixture
def add_messages(notify: Callable[..., Any], clock: SettableClock) -> Callable[[int], None]:
    """Return a function that delivers ``count`` messages, a minute apart."""

    def deliver(count: int, volunteer_id: str = ME) -> None:
        for number in range(count):
            credited = event(
                hours.HoursCredited, event_id=f"{volunteer_id[:2]}{number:022x}", at=clock.now,
                volunteer_id=volunteer_id, activity_title=f"活动{number}<b>",
            )  # fmt: skip
            notify(credited)
            clock.advance(minutes=1)

    return deliver


def titles(page: Any) -> list[str]:
    return [link.text for link in page.html.select("a.item-title")]


def test_every_message_kind_has_a_label_and_a_link() -> None:
    assert set(KINDS) == set(TOLD)
    everything = dict.fromkeys(("activity_id", "shift_id", "sign_up_id", "case_url"), "x")
    assert all(related_link(kind, everything) for kind in KINDS)
    assert KINDS["transfer_decided"].href == "/hours/transfer"
    routes = re.findall(r" GET (/\S*)", TABLE.read_text(encoding="utf-8"))
    served = {PLACEHOLDER.sub("*", route) for route in routes}
    linked = {PLACEHOLDER.sub("*", kind.href.partition("?")[0]) for kind in KINDS.values()}
    assert linked - served == {"*"}  # a case's URL comes with its event


def test_a_reversal_of_no_time_says_that_her_hours_are_unchanged(browser: Any, notify: Any) -> None:
    notify(event(hours_imports.EarlierHoursReversed, volunteer_id=ME, minutes=0))
    page = browser.get("/messages")
    assert "导入的记录已取消，服务时长不变" in page.text
    assert "0分钟" not in page.text


def test_empty_inbox_shows_an_empty_state(browser: Any) -> None:
    page = browser.get("/messages")
    assert "暂无消息" in page.text
    assert "没有未读消息" in browser.get("/messages?unread=true").text
    assert browser.get("/notifications/parts/unread").text.strip() == ""


def test_opening_a_message_marks_it_as_read(browser: Any, add_messages: Any, store: Store) -> None:
    add_messages(2)
    page = browser.get("/messages")
    assert [title[-4:] for title in titles(page)] == ["活动1<b>"[-4:], "活动0<b>"[-4:]]
    assert "<b>" not in page.text.replace("<body>", "")
    assert page.text.count("未读</span>") == 2
    opened = page.click("活动1")
    assert "活动1" in opened.html.h1.text
    assert opened.html.find("a", href="/hours", class_="btn")
    assert browser.get("/messages").text.count("未读</span>") == 1
    assert "未读 1" in browser.get("/messages?unread=true").text
    assert len(titles(browser.get("/messages?unread=true"))) == 1


def test_all_messages_are_marked_read_at_once(browser: Any, add_messages: Any) -> None:
    add_messages(3)
    page = browser.get("/messages").forms[0].submit().follow()
    assert "3条消息已标为已读。" in page.text
    assert "未读 0" in page.text


def test_inbox_is_paginated_by_twenty(browser: Any, add_messages: Any) -> None:
    add_messages(25)
    page = browser.get("/messages?unread=true")
    second = page.click("下一页")
    assert len(titles(page)) == 20
    assert len(titles(second)) == 5
    assert titles(second.click("回到第一页")) == titles(page)
    browser.get("/messages?cursor=nonsense", status=422)


def test_the_badge_counts_to_99(browser: Any, add_messages: Any, store: Store) -> None:
    add_messages(99)
    badge = browser.get("/notifications/parts/unread")
    assert badge.html.span.text == "99 条未读"
    add_messages(101)
    assert browser.get("/notifications/parts/unread").html.span.text.startswith("99+")
    store.database["messages"].drop_index("unread")  # as before a worker has ever run
    try:
        assert "99+" in browser.get("/notifications/parts/unread").text
    finally:
        store.prepare()


def test_nobody_reads_the_messages_of_others(
    browser: Any, add_messages: Any, client: FlaskClient, visitor: Any
) -> None:
    add_messages(1, OTHER)
    other_link = (
        visitor(client.application, OTHER).get("/messages").html.select("a.item-title")[0]["href"]
    )
    browser.get(other_link, status=404)
    assert titles(browser.get("/messages")) == []
    stranger = visitor(client.application)
    assert stranger.get("/messages").location.endswith("/sign-in?next=/messages")
    assert stranger.get("/notifications/parts/unread").body == b""


def test_inbox_uses_the_readers_language(browser: Any, add_messages: Any) -> None:
    add_messages(1)
    page = browser.get("/messages?lang=en")
    assert "credited" in titles(page)[0]
    assert "View my hours" in page.click("credited").text


def test_message_about_a_shift_links_to_it(browser: Any, notify: Any, clock: Any) -> None:
    notify(
        event(
            activities_sign_ups.SignUpAccepted, at=clock.now, volunteer_id=ME, sign_up_id="5" * 24
        )
    )
    page = browser.get("/messages").click("报名成功")
    assert page.html.find("a", href=f"/my/shifts/{'5' * 24}")


def test_email_preferences_are_saved_per_kind(
    browser: Any, add_recipient: Any, store: Store
) -> None:
    add_recipient(ME)
    page = browser.get("/messages/preferences")
    assert f"{ME}@example.org" in page.text
    form = page.forms[0]
    boxes = form.fields["email"]
    assert len(boxes) == len(KINDS.keys() - ALERT_KINDS)
    assert all(box.checked for box in boxes)
    next(box for box in boxes if box._value == "hours_credited").checked = False
    form["language"] = "en"
    page = form.submit().follow()
    assert "设置已保存。" in page.text
    summaries = [row.text.split() for row in page.html.select("summary")]
    assert ["时长和时间币", "已选12/13项"] in summaries
    preferences = store.people.look_up([ME])[ME][1]
    assert (preferences.language, dict(preferences.email)) == ("en", {"hours_credited": False})
    assert not next(
        box for box in page.forms[0].fields["email"] if box._value == "hours_credited"
    ).checked


def test_explicit_choice_is_stored_even_when_it_equals_the_default(
    browser: Any, add_recipient: Any, store: Store
) -> None:
    add_recipient(ME, wants_email=False)
    form = browser.get("/messages/preferences").forms[0]
    assert not any(box.checked for box in form.fields["email"])
    next(box for box in form.fields["email"] if box._value == "star_reached").checked = True
    page = form.submit().follow()
    next(
        box for box in page.forms[0].fields["email"] if box._value == "star_reached"
    ).checked = False
    page.forms[0].submit()
    assert dict(store.people.look_up([ME])[ME][1].email) == {"star_reached": False}


def test_unsupported_language_is_refused(browser: Any) -> None:
    form = browser.get("/messages/preferences").forms[0]
    form["language"].force_value("fr")
    page = form.submit(status=422)
    assert page.html.find(id="e-language")


def test_sms_option_appears_when_sms_is_configured(
    store: Store, settings: Settings, visitor: Any
) -> None:
    service_settings = NotificationSettings(sms=Sms("i", "k", "1", "s", "t", "127.0.0.1"))
    browser = visitor(wsgi.create(settings, own=service_settings), ME)
    page = browser.get("/messages/preferences")
    assert page.forms[0]["sms"].checked
    page.forms[0]["sms"].checked = False
    page.forms[0].submit().follow()
    assert not browser.get("/messages/preferences").forms[0]["sms"].checked
