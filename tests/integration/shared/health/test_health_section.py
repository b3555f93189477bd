"""A service's section of /office/health, tested on the notifications service.

The section shows the worker's last heartbeat and snapshot of its queues, which ``save_snapshot``
stores by hand. A dead letter (LETTER) is an event that its handler could not process. An
administrator's ``wish`` is "again" (retry it) or "aside" (set it aside). ``coordinator`` and
``administrator`` are signed-in browsers; the latter's number is Vdddddd.
"""

from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from deploy.health.probes import Installation
from deploy.health.watcher import check_health, wait_for_workers
from services.activities import routes as activities
from services.hours.workspace.health import pages as hours
from services.notifications import routes as notifications
from services.notifications.wsgi import create
from shared.contracts.catalogue import handlers_of
from shared.health import bus_store
from shared.health.monitor import QueueMonitor
from shared.health.services import check_service
from shared.health.store import load
from shared.storage import kernel
from shared.storage.mongo import Db
from shared.time.clock import system_clock
from tests.integration.notifications.conftest import SERVICE_SETTINGS

HANDLER = "notifications.tell_volunteer"
SECTION_URL = "/notifications/parts/health"
LETTER = {
    "key": "5" * 24,
    "reason": "breaks its contract: <b>",
    "type": "hours.star_reached",
    "died_at": datetime(2026, 11, 21, 1, tzinfo=UTC),
}


@pytest.fixture
def app(make_settings: Callable[..., Any], clock: Any) -> Iterator[Any]:
    application = create(make_settings("notifications"), own=SERVICE_SETTINGS, clock=clock)
    yield application
    application.extensions["kindhours"].database.client.close()


@pytest.fixture
def database(app: Any) -> Db:
    db: Db = app.extensions["kindhours"].database
    return db


@pytest.fixture
def coordinator(app: Any, visitor: Callable[..., Any]) -> Any:
    return visitor(app, "c" * 24, [("coordinator", "/a/")])


@pytest.fixture
def administrator(app: Any, visitor: Callable[..., Any]) -> Any:
    browser = visitor(app, "d" * 24, [("administrator", "/")])
    browser.get("/messages")  # any page sets the CSRF cookie
    return browser


def save_snapshot(database: Db, **more: Any) -> None:
    """Store a live worker's heartbeat and bus snapshot."""
    queue = {"handler": HANDLER, "waiting": 0, "dead": 0, "letters": []} | more.pop("queue", {})
    kernel.record_heartbeat(
        database, "w", {"broker": True, "stopped": [], "relayed_at": None} | more
    )
    snapshot = {"trouble": None, "unsent": 0, "queues": [queue]}
    bus_store.save_snapshot(database, snapshot, system_clock())


@pytest.mark.parametrize(
    "contracts", [activities, hours, notifications], ids=lambda module: module.__name__
)
def test_every_handler_has_a_label(contracts: Any) -> None:
    service = contracts.__name__.split(".")[1]
    assert set(contracts._HANDLER_LABELS) == set(handlers_of(service))


def test_late_events_are_a_fault_and_a_slow_backlog_a_warning(
    coordinator: Any, database: Db
) -> None:
    def status() -> str:
        return check_service("notifications", database, system_clock()).status

    save_snapshot(database, delay_seconds=59)
    assert status() == "ok"
    save_snapshot(database, delay_seconds=61)
    assert status() == "warning"
    save_snapshot(database, delay_seconds=31, late=[HANDLER])
    assert status() == "failing"
    page = coordinator.get(SECTION_URL).text
    assert "31 秒" in page
    assert "有延误" in page
    assert "请电话通知值班人员" in page


def test_each_bus_state_has_its_message(coordinator: Any, database: Db) -> None:
    assert "后台程序无响应" in coordinator.get(SECTION_URL).text
    save_snapshot(database)
    assert "运行正常" in coordinator.get(SECTION_URL).text
    save_snapshot(database, queue={"waiting": 1})
    assert "正常" not in coordinator.get(SECTION_URL).text
    save_snapshot(database, stuck=[HANDLER])
    assert "没有进展" in coordinator.get(SECTION_URL).text
    save_snapshot(database, stuck=[], queue={"waiting": 5000})
    assert "待处理的数据较多" in coordinator.get(SECTION_URL).text
    save_snapshot(database, queue={"dead": 1, "letters": [LETTER]})
    assert "需人工处理" in coordinator.get(SECTION_URL).text
    save_snapshot(database, held=[HANDLER])
    page = coordinator.get(SECTION_URL)
    assert "后台任务正在重试" in page.text
    assert "重试中" in page.text
    save_snapshot(database, stopped=[HANDLER])
    page = coordinator.get(SECTION_URL)
    assert "因连续出错已停止" in page.text
    assert "已停止" in page.text
    save_snapshot(database, broker=False)
    assert "消息队列暂时无法连接" in coordinator.get(SECTION_URL).text
    long_ago = system_clock() - timedelta(minutes=5)
    database["bus_seen"].update_one({}, {"$set": {"at": long_ago}})
    assert "后台程序无响应" in coordinator.get(SECTION_URL).text


def test_a_dead_letter_is_explained_in_plain_words(administrator: Any, database: Db) -> None:
    save_snapshot(database, queue={"dead": 1, "letters": [LETTER]}, relayed_at=system_clock())
    page = administrator.get(SECTION_URL)
    assert "发送志愿者通知：1 条处理失败" in page.text
    assert "消息格式不符" in page.text
    assert "11月21日 周六 09:00" in page.text
    assert "&lt;b&gt;" in page.text
    assert "最近一次发出消息" in page.text


def test_an_unreadable_letter_can_only_be_set_aside(administrator: Any, database: Db) -> None:
    """Retrying it would fail again."""
    unreadable = LETTER | {"type": None, "reason": "not JSON: nests too deep"}
    save_snapshot(database, queue={"dead": 1, "letters": [unreadable]})
    page = administrator.get(SECTION_URL)
    assert "无法解析，不能重试" in page.text
    [only] = page.forms.values()
    only.submit()
    assert [request["wish"] for request in bus_store.pending_requests(database)] == ["aside"]


def test_a_coordinator_sees_dead_letter_counts_but_not_reasons(
    coordinator: Any, database: Db
) -> None:
    """A reason may name people of any organisation."""
    save_snapshot(database, queue={"dead": 1, "letters": [LETTER]})
    bus_store.set_aside(database, LETTER | {"handler": HANDLER, "body": "{}"}, system_clock())
    page = coordinator.get(SECTION_URL)
    assert "发送志愿者通知：1 条处理失败" in page.text
    assert "由最上级组织的系统管理员查看并处理" in page.text
    for secret in (LETTER["key"], "breaks its contract", LETTER["type"], "已搁置"):
        assert str(secret) not in page.text
    assert not page.forms


def test_an_administrator_retries_or_sets_aside_a_letter(administrator: Any, database: Db) -> None:
    save_snapshot(database, queue={"dead": 2, "letters": [LETTER]})
    page = administrator.get(SECTION_URL)
    again, aside, everything = (page.forms[number] for number in range(3))
    assert again.submit().location.endswith("/office/health")
    aside.submit()
    everything.submit()
    stored = [
        (request["wish"], request["key"], request["number"])
        for request in bus_store.pending_requests(database)
    ]
    assert sorted(stored, key=str) == [
        ("again", LETTER["key"], "Vdddddd"),
        ("again", None, "Vdddddd"),
        ("aside", LETTER["key"], "Vdddddd"),
    ]
    again.submit()
    assert len(bus_store.pending_requests(database)) == 3
    assert "正在处理" in administrator.get(SECTION_URL).text


def test_other_users_cannot_act_on_dead_letters(
    app: Any, database: Db, coordinator: Any, administrator: Any, visitor: Any
) -> None:
    coordinator.get("/messages")
    wish = {"wish": "again", "handler": HANDLER, "csrf": coordinator.cookies["csrf"]}
    coordinator.post("/notifications/dead-letters", wish, status=403)
    local_administrator = visitor(app, "f" * 24, [("administrator", "/a/b/")])
    local_administrator.get("/messages")
    save_snapshot(database, queue={"dead": 1, "letters": [LETTER]})
    assert not local_administrator.get(SECTION_URL).forms, "only a top-level administrator may act"
    mine = {**wish, "csrf": local_administrator.cookies["csrf"]}
    local_administrator.post("/notifications/dead-letters", mine, status=403)
    assert not bus_store.pending_requests(database)
    wish["csrf"] = administrator.cookies["csrf"]
    for wrong in ({"handler": "hours.keep_team"}, {"wish": "burn"}, {"handler": "<script>"}):
        page = administrator.post("/notifications/dead-letters", wish | wrong, status=422)
        assert "<script>" not in page.text
    assert visitor(app, "e" * 24).get(SECTION_URL).body == b""
    assert visitor(app).get(SECTION_URL).body == b""


def test_a_letter_set_aside_is_listed_and_its_retry_is_shown(
    administrator: Any, database: Db
) -> None:
    save_snapshot(database)
    bus_store.set_aside(database, LETTER | {"handler": HANDLER, "body": "{}"}, system_clock())
    page = administrator.get(f"{SECTION_URL}?lang=en")
    assert "Set aside (1)" in page.text
    page.forms[0].submit()
    [request] = bus_store.pending_requests(database)
    bus_store.finish_request(database, request, "done", 1, system_clock())
    action = administrator.get(f"{SECTION_URL}?lang=en").html.select(".item")[-1]
    assert action.select_one(".item-title").text == "Notifying volunteers"
    assert "retried" in action.text
    assert "1 completed" in action.text


def test_coordinator_is_warned_of_an_event_that_stays_unsent(
    app: Any, coordinator: Any, database: Db
) -> None:
    database["data_replies"].create_indexes(kernel.INDEXES["data_replies"])
    database["data_replies"].insert_one({"_id": "r", "outbox": [{"id": "e"}]})
    save_snapshot(database)
    QueueMonitor(database, (), ("data_replies",), "")()
    assert coordinator.get(SECTION_URL + "?banner=1").text == ""
    earlier = system_clock() - timedelta(minutes=2)
    database["bus_seen"].update_one({"oldest.id": "e"}, {"$set": {"oldest.since": earlier}})
    QueueMonitor(database, (), ("data_replies",), "")()
    assert "未能发出" in coordinator.get(SECTION_URL).text
    assert "系统出现故障" in coordinator.get(SECTION_URL + "?banner=1").text
    ready = app.test_client().get("/notifications/readyz")
    assert (ready.status_code, ready.json["publishing_stalled"]) == (200, True)
    database["data_replies"].delete_many({})
    QueueMonitor(database, (), ("data_replies",), "")()
    assert "运行正常" in coordinator.get(SECTION_URL).text


def test_coordinator_is_warned_until_a_failed_sms_is_sent(coordinator: Any, database: Db) -> None:
    save_snapshot(database)
    now = system_clock()
    failed = {"kind": "danger_reported", "state": "waiting", "error": "no balance"}
    database["deliveries_sms"].insert_one(failed | {"at": now, "due_at": now})
    assert "短信余额" in coordinator.get(SECTION_URL).text
    database["deliveries_sms"].update_one({}, {"$set": {"state": "sent", "settled_at": now}})
    assert "运行正常" in coordinator.get(SECTION_URL).text


def test_results_of_a_silent_watcher_become_unknown(database: Db) -> None:
    save_snapshot(database)
    now = system_clock()
    check_health(Installation(lambda _: database, now))
    assert {check.name: check.status for check in load(database, now)}["hours"] == "ok"
    assert all(check.is_fault for check in load(database, now + timedelta(minutes=6)))


def test_the_first_round_waits_for_workers_that_are_still_starting(database: Db) -> None:
    wait_for_workers(lambda _: database, sleep=lambda _: save_snapshot(database))
    now = system_clock()
    check_health(Installation(lambda _: database, now))
    assert {check.name: check.status for check in load(database, now)}["hours"] == "ok"


def test_workers_that_never_start_are_reported_after_a_short_wait(database: Db) -> None:
    pauses = []
    wait_for_workers(lambda _: database, sleep=pauses.append)
    now = system_clock()
    check_health(Installation(lambda _: database, now))
    assert sum(pauses) == 20
    assert {check.name: check.status for check in load(database, now)}["hours"] == "failing"
