"""WeChat template messages and their settings, against the imitation in tests/support/wechat.py.

The volunteer v1 has linked the WeChat user "mei", who follows the account. SMS is on as well.
``office.sms_kinds`` lists what was queued for SMS, and ``office.send`` runs a new worker's job.
"""

from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any

import pytest
from structlog.testing import capture_logs

from deploy.health import probes
from services.notifications.channels.domain.channels import SMS, Preferences
from services.notifications.channels.domain.wechat import TOPICS
from services.notifications.channels.domain.wechat_pushes import PUSH_PATH
from services.notifications.channels.operations.confirm_live import confirm_live
from services.notifications.channels.operations.send_wechat import WeChatSender
from services.notifications.channels.store.wechat import has_failing_template
from services.notifications.settings import Sms
from services.notifications.store import Store
from shared.contracts import activities_sign_ups as sign_ups
from shared.contracts import hours, volunteers
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.storage import restore_hold
from tests.integration.notifications.conftest import SERVICE_SETTINGS, URL
from tests.integration.shared.retries import retry_after_crash, state
from tests.support import wechat as mock
from tests.support.contexts import make_context
from tests.support.shared_apps import SharedApp
from tests.unit.notifications.events import KINDS, event

API, PAGE = "/api/v1/messages/wechat", "/office/settings/sending"
BLOCKED = "failed:user block"
ROOT = [("administrator", "/a/")]


@dataclass
class Office:
    store: Store
    wechat: mock.WeChat
    clock: Any
    notify: Any
    call: Any
    app: Any
    number: int = 0

    def publish(self, contract, **data):
        self.number += 1
        published = event(contract, event_id=f"{self.number:024x}", at=self.clock.now, **data)
        self.notify(published, published, by=(SMS,))
        return published

    def link(self, user, volunteer_id="v1"):
        self.number += 1
        data = {"open_id": user and mock.open_id(user), "revision": self.number}
        data["account_id"] = user and f"{mock.APP_ID}/1"
        changed = event(volunteers.WechatLinkChanged, volunteer_id=volunteer_id, **data)
        self.notify(changed, name="notifications.keep_wechat_link")

    def worker(self):
        return WeChatSender(make_context(self.store, self.clock, url=URL))

    def send(self):
        self.worker().send_due()

    @property
    def sms_kinds(self):
        return [row["kind"] for row in self.store.database["deliveries_sms"].find()]


@pytest.fixture
def office(shared_app: SharedApp, store, clock, notify, add_recipient, bearer):
    clock.now = datetime(2026, 11, 20, 2, 0, tzinfo=UTC)  # 10:00 in China
    with mock.wechat_server(clock) as wechat:
        sms = Sms("id", "key", "1", "sign", "1", wechat.address)
        own = replace(SERVICE_SETTINGS, wechat_address=wechat.address, wechat_seconds=1, sms=sms)
        store = Store(store.database, own)
        app = shared_app.on(store, clock)

        def call(method, path="", **body):
            headers = bearer("v1", ROOT) | {"Accept-Language": "zh"}
            return app.test_client().open(API + path, method=method, json=body, headers=headers)

        assert call("PUT", **mock.SETTINGS).status_code == 200
        add_recipient("v1")
        wechat.followers.add("mei")
        office = Office(store, wechat, clock, notify, call, app)
        office.link("mei")
        yield office


def test_only_five_kinds_reach_wechat_and_never_a_case_or_a_home_visit(office):
    office.publish(hours.HoursCredited, activity_id=VISIT_ACTIVITY_ID)
    office.send()
    assert office.wechat.messages == []
    for contract in KINDS:
        office.publish(contract, volunteer_id="v1")
    office.send()
    kinds = [row["kind"] for row in office.store.database["deliveries_wechat"].find()]
    assert sorted(kinds) == sorted(TOPICS)
    assert sorted(TOPICS) == [
        *("hours_credited", "sign_up_cancelled", "sign_up_moved_up", "sign_up_reminded"),
        "sign_up_rescheduled",
    ]
    assert len(office.wechat.messages) == 5
    assert not set(office.sms_kinds) & set(TOPICS)


def test_long_title_is_cut_to_the_field_and_an_ended_token_is_replaced(office):
    worker = office.worker()
    for _ in range(2):
        start = "2026-11-21T01:00:00+00:00"
        office.publish(sign_ups.SignUpMovedUp, activity_title="重阳🌼\n" + "敬" * 30, start=start)
        worker.send_due()
        office.wechat.tokens.clear()
    first, _ = office.wechat.messages
    assert first["data"]["thing1"]["value"] == "重阳 " + "敬" * 16 + "…"
    assert (first["data"]["time2"]["value"], first["url"]) == (
        "2026-11-21 09:00",
        f"{URL}/my/shifts",
    )


@pytest.mark.parametrize("cause", ["no follower", "opted out", "unlinked", "quota", "new app ID"])
def test_volunteer_gets_one_sms_when_wechat_cannot_tell_her(office, cause):
    cancelled = office.publish(sign_ups.SignUpCancelled)
    {
        "no follower": office.wechat.followers.clear,
        "opted out": lambda: office.store.people.save_preferences("v1", Preferences(wechat=False)),
        "unlinked": lambda: office.link(None),
        "quota": lambda: setattr(office.wechat, "daily_quota", 0),
        "new app ID": lambda: office.call("PUT", **mock.SETTINGS | {"app_id": "wx" + "0" * 16}),
    }[cause]()
    office.send()
    office.notify(cancelled, by=(SMS,))
    assert (office.wechat.messages, office.sms_kinds) == ([], ["sign_up_cancelled"])
    assert has_failing_template(office.store.database, office.clock.now) == (cause == "quota")


def test_repeated_event_stays_with_sms_after_she_links(office):
    office.link(None)
    cancelled = office.publish(sign_ups.SignUpCancelled)
    office.link("mei")
    office.notify(cancelled, by=(SMS,))
    office.send()
    assert (office.wechat.messages, office.sms_kinds) == ([], ["sign_up_cancelled"])


@pytest.mark.parametrize(("minutes", "sms_count"), [(1, 0), (11, 1)])
def test_message_whose_answer_was_lost_is_not_shown_twice(office, minutes, sms_count):
    worker = office.worker()
    office.publish(hours.HoursCredited)
    worker.send_due()  # fetches the token
    office.wechat.is_slow = True
    office.publish(sign_ups.SignUpCancelled)
    with capture_logs() as logs:
        worker.send_due()
    office.wechat.is_slow = False
    office.clock.advance(minutes=minutes)
    office.send()
    assert (len(office.wechat.messages), len(office.sms_kinds)) == (2, sms_count)
    assert "errcode -1" in str(logs)
    assert "access_token" not in str(logs)


def test_night_messages_wait_for_morning_unless_the_shift_is_early_or_was_cancelled(office):
    office.clock.advance(hours=12)  # 22:00
    early, late = ((office.clock.now + timedelta(hours=n)).isoformat() for n in (10, 17))
    office.publish(sign_ups.SignUpReminded, sign_up_id="early", start=early)
    office.publish(sign_ups.SignUpReminded, sign_up_id="late", start=late)
    office.publish(hours.HoursCredited)
    office.send()
    office.clock.advance(hours=8)
    office.publish(sign_ups.SignUpWithdrawn, sign_up_id="late")
    office.send()
    assert [row["template_id"] for row in office.wechat.messages] == ["shift"]
    office.clock.advance(hours=1)
    office.send()
    assert [row["template_id"] for row in office.wechat.messages] == ["shift", "hours"]


def test_a_duty_change_withdraws_the_waiting_reminders_of_its_shifts(office):
    office.clock.advance(hours=12)  # 22:00
    start = (office.clock.now + timedelta(hours=17)).isoformat()
    effects = ("removed", "changed", "ineligible")
    for effect in effects:
        office.publish(sign_ups.SignUpReminded, sign_up_id=effect, start=start)
    office.send()
    office.clock.advance(hours=1)
    shifts = {key: [{"sign_up_id": key, "start": start, "end": start}] for key in effects}
    office.publish(sign_ups.DutyRosterChanged, **shifts)
    office.clock.advance(hours=8)
    office.send()
    rows = office.store.database["deliveries_wechat"].find()
    states = {row["details"]["sign_up_id"]: row["state"] for row in rows}
    assert states == {"removed": "cancelled", "changed": "cancelled", "ineligible": "sent"}


def test_a_port_other_than_443_gets_a_warning(office, visitor, monkeypatch):
    [probe] = (probe for probe in probes.PROBES if probe.name == "wechat")
    site = probes.Installation(lambda _: office.store.database, office.clock.now)
    monkeypatch.setenv("PUBLIC_URL", "https://hours.test")
    assert probe.examine(site) is None
    monkeypatch.setenv("PUBLIC_URL", "https://hours.test:8443")
    assert "uses port 8443" in probe.examine(site)[1].en
    office.call("DELETE")
    assert probe.examine(site) is None
    assert "本站使用 80 端口" in visitor(office.app, "v1", ROOT).get(PAGE).text


def test_administrator_tests_the_settings_and_reads_errors_in_plain_words(office, visitor):
    def send_test():
        page = visitor(office.app, "v1", ROOT).get(PAGE)
        assert mock.SECRET not in page.text
        form = next(row for row in page.forms.values() if row.action == f"{PAGE}/wechat")
        return form.submit(expect_errors=True).maybe_follow().text

    assert "已提交，请在您的微信中查收" in send_test()
    assert len(office.wechat.messages) == 5
    office.call("PUT", **mock.SETTINGS | {"secret": "", "hours_hours": "thing9"})
    assert "【时长到账】字段名与模板不符" in send_test()
    office.wechat.followers.clear()
    assert "还没有关注" in send_test()
    office.wechat.allowed_addresses.clear()
    assert "IP 地址 127.0.0.1 加入" in send_test()
    office.call("PUT", **mock.SETTINGS | {"secret": "wrong"})
    assert "AppSecret 不正确" in send_test()


def test_page_saves_the_domain_file_and_keeps_the_secret_hidden(office, visitor):
    page = visitor(office.app, "v1", ROOT).get(PAGE)
    form = next(row for row in page.forms.values() if "file_name" in row.fields)
    form["file_name"], form["file_content"] = "MP_verify_AbC1.txt", "AbC1x"
    form["reminder_time"] = "phrase2"
    assert "应类似 time1" in form.submit(status=422).text
    form["reminder_time"] = "time2"
    form.submit(status=303)
    assert office.app.test_client().get("/MP_verify_AbC1.txt").text == "AbC1x"
    assert office.app.test_client().get("/MP_verify_other.txt").status_code == 404
    assert office.store.sending.get_wechat().secret == mock.SECRET
    stored = str(office.store.database["sending"].find_one()) + office.call("GET").text
    assert mock.SECRET not in stored
    assert office.call("PUT", app_id="wx" + "0" * 16).status_code == 422, "needs its own secret"


@pytest.mark.parametrize(("method", "path"), [("PUT", ""), ("DELETE", ""), ("POST", "/test")])
def test_retry_gets_the_original_response_and_sends_nothing_twice(office, bearer, method, path):
    def send(key):
        headers, client = bearer("v1", ROOT) | key, office.app.test_client()
        return client.open(API + path, method=method, json=mock.SETTINGS, headers=headers)

    first, retried = retry_after_crash(send, office.store.database, office.clock)
    assert retried == first
    assert len(office.wechat.messages) == (5 if path else 0)


def receive_results(office, mode):
    """Turn pushes on, and return the key with which WeChat then encrypts them."""
    key = mock.PUSH_KEY if mode == "safe" else ""
    values = {"push_mode": mode, "push_token": mock.PUSH_TOKEN, "push_key": key}
    assert office.call("PUT", **mock.SETTINGS | values).status_code == 200
    return key


def push(office, query, body):
    """Post to the server address, let a new worker act, and return the response's status."""
    client = office.app.test_client()
    response = client.post(PUSH_PATH, query_string=query, data=body, content_type="text/xml")
    office.worker().hand_over_undelivered()
    return response.status_code


@pytest.mark.parametrize("mode", ["plain", "safe"])
@pytest.mark.parametrize("status", ["success", BLOCKED, "failed: system failed"])
def test_first_pushed_result_decides_whether_one_sms_follows(office, mode, status):
    key = receive_results(office, mode)
    office.publish(sign_ups.SignUpCancelled)
    office.send()
    first = mock.sign_push(mock.result_xml("mei", 1, status), key=key)
    contrary = mock.result_xml("mei", 1, BLOCKED if status == "success" else "success")
    pushes = (first, first, mock.sign_push(contrary, key=key))
    assert [push(office, *signed) for signed in pushes] == [200] * 3
    assert office.sms_kinds == ([] if status == "success" else ["sign_up_cancelled"])
    assert has_failing_template(office.store.database, office.clock.now) == ("system" in status)


def test_result_that_arrives_before_the_message_id_is_known_is_not_lost(office):
    key, worker = receive_results(office, "safe"), office.worker()
    office.publish(sign_ups.SignUpCancelled)
    assert push(office, *mock.sign_push(mock.result_xml("mei", 1, BLOCKED), key=key)) == 200
    office.clock.advance(minutes=5)
    worker.send_due()
    assert office.sms_kinds == []
    office.clock.advance(hours=3)  # the worker was down
    worker.hand_over_undelivered()
    assert office.sms_kinds == ["sign_up_cancelled"]


def test_failure_brings_no_sms_for_hours_an_outdated_reminder_or_another_recipient(office):
    receive_results(office, "plain")
    for contract in (hours.HoursCredited, sign_ups.SignUpReminded, sign_ups.SignUpMovedUp):
        data = {} if contract is hours.HoursCredited else {"sign_up_id": contract.type}
        office.publish(contract, **data)
        office.send()
    office.clock.advance(minutes=1)
    office.publish(sign_ups.SignUpWithdrawn, sign_up_id=sign_ups.SignUpReminded.type)
    for user, message_id in (("mei", 1), ("mei", 2), ("lan", 3), ("mei", 4)):
        assert push(office, *mock.sign_push(mock.result_xml(user, message_id, BLOCKED))) == 200
    states = [row["state"] for row in office.store.database["deliveries_wechat"].find()]
    assert (office.sms_kinds, states) == ([], ["refused", "refused", "sent"])


@pytest.mark.parametrize("mode", ["plain", "safe"])
def test_forged_stale_or_malformed_push_changes_nothing(office, mode):
    office.publish(sign_ups.SignUpCancelled)
    office.send()
    xml = mock.result_xml("mei", 1, BLOCKED)
    assert push(office, *mock.sign_push(xml, token="")) == 403, "not set up"
    key = receive_results(office, mode)
    sign = partial(mock.sign_push, key=key)
    seen_query, seen_body = sign(mock.to_xml(MsgType="text", Content="你好"))
    assert push(office, seen_query, seen_body) == 200
    query, body = sign(xml)
    forged = {
        "unsigned": ({}, body),
        "wrong token": sign(xml, token="another"),
        "not ASCII": (query | {"signature": "签", "msg_signature": "签"}, body),
        "stale": sign(xml, age=3600),
        "from the future": sign(xml, age=-3600),
        "another body under a seen URL": (seen_query, body),
        "the other mode": sign(xml, key="" if key else mock.PUSH_KEY),
        "entity": sign('<!DOCTYPE xml [<!ENTITY a "b">]>' + xml),
        "too large": sign(xml + " " * 40_000),
        "cut off": sign(xml[:-3]),
        "empty": (query, ""),
        "unknown status": sign(mock.result_xml("mei", 1, "")),
    }
    if key:
        forged["wrong key"] = sign(xml, key="A" * 43)
        forged["another account"] = sign(xml, app_id="wx" + "0" * 16)
    before = state(office.store.database)
    assert {name: push(office, *signed) for name, signed in forged.items()} == dict.fromkeys(
        forged, 403
    )
    assert state(office.store.database) == before
    assert (push(office, query, body), office.sms_kinds) == (200, ["sign_up_cancelled"])


def test_page_saves_the_token_with_which_wechat_checks_the_server_address(office, visitor):
    def handshake(**options):
        query = mock.sign_push("", **options)[0] | {"echostr": "4375120948"}
        return office.app.test_client().get(PUSH_PATH, query_string=query).text

    page = visitor(office.app, "v1", ROOT).get(PAGE)
    assert PUSH_PATH in page.text
    form = next(row for row in page.forms.values() if "push_token" in row.fields)
    form["push_token"] = "short"
    assert "16–32位" in form.submit(status=422).text
    form["push_token"] = mock.PUSH_TOKEN
    assert "请选择“送达结果的加解密方式”" in form.submit(status=422).text
    form["push_mode"] = "safe"
    form.submit(status=422)
    form["push_key"] = mock.PUSH_KEY
    saved = form.submit(status=303).follow().text
    assert office.call("PUT", **mock.SETTINGS).json["settings"]["push_mode"] == "safe"
    assert (handshake(), handshake(token="another")) == ("4375120948", "rejected")
    stored = str(office.store.database["sending"].find_one()) + office.call("GET").text + saved
    assert not [secret for secret in (mock.PUSH_TOKEN, mock.PUSH_KEY) if secret in stored]
    office.call("PUT", **mock.SETTINGS | {"push_mode": "off"})
    assert handshake() == "rejected"


def test_a_duty_sends_one_message_instead_of_those_of_its_sign_ups(office):
    office.publish(sign_ups.SignUpCancelled, summarised=True)
    office.publish(sign_ups.DutyRosterChanged)
    office.send()
    assert (office.wechat.messages, office.sms_kinds) == ([], ["duty_roster_changed"])
    assert office.store.database["messages"].distinct("kind") == ["duty_roster_changed"]


def test_a_restored_copy_fetches_no_token_until_it_is_live(office):
    restore_hold.start(office.store.database, "r1", office.clock.now)
    office.publish(sign_ups.SignUpCancelled)
    office.send()
    assert office.call("POST", "/test").status_code == 409
    assert (len(office.wechat.tokens), office.sms_kinds) == (0, [])
    confirm_live(office.store, "v1", office.clock.now)
    office.send()
    assert len(office.wechat.messages) == 1
