"""The annual plan: progress, copying last year's items, assignment and exports.

A plan item ("task" in the API) sets a year's targets, and activities that belong to it count as
progress. The town assigns an item to its village with "hand-down". ``send(path, body, grants)``
posts below /api/v1/tasks, by default as the town's coordinator. Deleting the "idempotency"
collection makes a retry run again instead of getting the stored response.

``visitor(app, user_id, grants)`` opens a signed-in browser; grants are (role, organisation path).
"""

import io
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

import pytest
from docx import Document
from flask import Flask
from flask.testing import FlaskClient

from services.registers.planning.plans.store import copy_id
from services.registers.planning.plans.views.progress import plan_of
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.settings import Settings
from shared.spreadsheets import read_sheets
from shared.storage.read_cache import cached_reads
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import TASK, USER_ID, organisation_tree
from tests.integration.registers.plans.plans_helpers import COORDINATOR, LATER, MARCH, talk
from tests.support.contexts import make_context
from tests.support.database_commands import record_commands
from tests.support.settable_clock import SettableClock
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH

__all__ = ["organisation_tree"]
Send = Callable[..., Any]


@pytest.fixture
def send(client: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Send:
    def post(path: str, body: Any, grants: Any = tuple(COORDINATOR), **extra_headers: str) -> Any:
        headers = bearer(USER_ID, list(grants), "en") | extra_headers
        return client.post(f"/api/v1/tasks{path}", json=body, headers=headers)

    return post


@pytest.fixture
def item(send: Send) -> str:
    """Create a plan item of the town: 40 talks for 10,000 people."""
    key: str = send("", {**TASK, "organisation_id": TOWN, "weight": 20}).json["task_id"]
    return key


def test_progress_includes_the_activities_of_assigned_items(
    app: Flask, visitor: Any, send: Send, item: str, deliver: Deliver, clock: SettableClock
) -> None:
    """Future sessions count as scheduled, not as held."""
    clock.now = datetime(2026, 6, 1, tzinfo=UTC)
    assigned = send(f"/{item}/hand-down", {"organisation_ids": [VILLAGE]}).json["items"]
    deliver([talk("one", MARCH, item, guests=250), talk("two", MARCH, assigned[0]["task_id"])])
    deliver([talk("three", LATER, item), talk("other", MARCH, outside_plan=True)])
    page = visitor(app, USER_ID, COORDINATOR, language="en").get(
        f"/desk/plan/2026?organisation_id={TOWN}"
    )
    rows = [" ".join(row.text.split()) for row in page.html.select(".plan-target")]
    assert rows[:2] == [
        "Sessions held 2 of 40 5% 38 to go 1 scheduled 11 behind schedule",
        "People reached 250 of 10,000 2.5% 9750 to go 3095 behind schedule",
    ]
    assert "2 of 40" in page.click("家教巡回报告").html.find(id="progress").text


def test_an_items_page_accounts_for_the_results_that_no_assignee_shows(
    app: Flask, visitor: Any, send: Send, item: str, deliver: Deliver
) -> None:
    [assigned] = send(f"/{item}/hand-down", {"organisation_ids": [VILLAGE]}).json["items"]
    deliver([talk("one", MARCH, item, guests=250), talk("later", LATER, item)])
    deliver([talk("two", MARCH, assigned["task_id"], guests=30), talk("unlinked", MARCH)])
    page = visitor(app, USER_ID, COORDINATOR, language="en").get(f"/desk/tasks/{item}").html
    village, own, overall = (
        [*row.stripped_strings] for row in page.select("#assignments tbody tr")
    )
    assert village[-2:] == ["1 / 40", "30 / 10,000"]
    assert own == ["Own and other work", "1", "250"]
    assert overall == ["Overall", "2 / 40", "280 / 10,000"]
    activities = "#history a[href^='/organise/']"
    assert len(page.select(activities)) == 2
    organiser = visitor(app, USER_ID, [("organiser", TOWN_PATH)])
    assert not organiser.get(f"/desk/tasks/{item}").html.select(activities)


def test_an_item_is_not_in_progress_before_its_first_month(
    app: Flask, visitor: Any, send: Send, clock: SettableClock
) -> None:
    unused = visitor(app, USER_ID, COORDINATOR, language="en")
    assert "No plan items yet" in unused.get(f"/desk/tasks?organisation_id={TOWN}").text
    body = {**TASK, "organisation_id": TOWN, "year": 2027, "first_month": 3, "last_month": 6}
    key = send("", body).json["task_id"]
    for month, state in ((2, "Not started"), (3, "In progress")):
        clock.now = datetime(2027, month, 1, tzinfo=UTC)
        browser = visitor(app, USER_ID, COORDINATOR, language="en")
        for url in ("/desk/tasks", f"/desk/tasks/{key}"):
            assert state in [badge.text.strip() for badge in browser.get(url).html.select(".badge")]


def test_chapters_are_sorted_by_their_chinese_numerals(
    app: Flask, visitor: Any, send: Send
) -> None:
    for chapter in ("三、维权", "一、思想引领", "二、家庭建设", "十一、其他", "十、宣传"):
        send("", {**TASK, "organisation_id": TOWN, "chapter": chapter})
    page = visitor(app, USER_ID, COORDINATOR).get("/desk/plan/2026")
    assert "".join(heading.text[0] for heading in page.html.select("main h2")) == "一二三十十"
    assert [heading.text for heading in page.html.select("main h2")][3:] == [
        "十、宣传",
        "十一、其他",
    ]


def test_api_returns_the_plan_with_its_progress(
    client: FlaskClient, bearer: Callable[..., dict[str, str]], item: str, deliver: Deliver
) -> None:
    deliver([talk("one", MARCH, item, guests=250)])
    headers = bearer(USER_ID, COORDINATOR, "en")
    [plan_item] = client.get("/api/v1/plans/2026", headers=headers).json["items"]
    assert (plan_item["task_id"], plan_item["unit"], plan_item["weight"]) == (item, "湖镇", 20)
    assert [(target["name"], target["reached"]) for target in plan_item["targets"]] == [
        ("sessions", 1), ("people", 250)
    ]  # fmt: skip
    assert plan_item["points"] == 0.5
    figure = client.get(plan_item["targets"][1]["lines"], headers=headers).json
    assert figure["value"] == 250
    assert client.get("/api/v1/plans/26", headers=headers).status_code == 404


def test_last_years_plan_is_copied_once(send: Send, item: str, store: Store) -> None:
    body = {"organisation_id": TOWN, "year": 2027}
    first = send("/copies", body, **{"Idempotency-Key": "copy"})
    assert first.status_code == 201, first.text
    [copy] = first.json["items"]
    assert (copy["year"], copy["title"]) == (2027, TASK["title"])
    store.database["idempotency"].delete_many({})
    again = send("/copies", body, **{"Idempotency-Key": "copy"})
    assert [task["task_id"] for task in again.json["items"]] == [copy["task_id"]]
    refused = send("/copies", body)
    assert (refused.status_code, refused.json["type"]) == (409, "/problems/nothing-to-copy")
    assert "2026" in refused.json["detail"]
    assert store.database["tasks"].count_documents({}) == 2


def test_an_item_is_assigned_to_a_village_once(send: Send, item: str, store: Store) -> None:
    path, body = f"/{item}/hand-down", {"organisation_ids": [VILLAGE]}
    first = send(path, body, **{"Idempotency-Key": "hand"})
    assert first.status_code == 201, first.text
    [assignment] = first.json["items"]
    [row] = store.database["tasks"].find({"_id": assignment["task_id"]})
    assert (assignment["organisation_id"], row["sessions"]) == (VILLAGE, 40)
    store.database["idempotency"].delete_many({})
    again = send(path, body, **{"Idempotency-Key": "hand"})
    assert [task["task_id"] for task in again.json["items"]] == [assignment["task_id"]]
    refused = send(path, body)
    assert (refused.status_code, refused.json["type"]) == (409, "/problems/handed-down")
    assert "already assigned to 青禾村" in refused.json["detail"]
    assert store.database["tasks"].count_documents({}) == 2


def test_a_dropped_assignment_can_be_assigned_again(send: Send, item: str) -> None:
    body = {"organisation_ids": [VILLAGE]}
    for _ in range(3):
        [assignment] = send(f"/{item}/hand-down", body).json["items"]
        assert send(f"/{item}/hand-down", body).status_code == 409
        assert send(f"/{assignment['task_id']}/drop", {}).status_code == 200


@pytest.mark.parametrize(
    ("path", "body", "grants", "status"),
    [
        ("hand-down", {"organisation_ids": [TOWN]}, COORDINATOR, 422),
        ("hand-down", {"organisation_ids": [id_from("nowhere")]}, COORDINATOR, 404),
        ("hand-down", {"organisation_ids": []}, COORDINATOR, 422),
        ("hand-down", {"organisation_ids": [VILLAGE]}, [("coordinator", VILLAGE_PATH)], 403),
        ("hand-down", {"organisation_ids": [VILLAGE]}, [("organiser", TOWN_PATH)], 403),
        ("copies", {"organisation_id": TOWN, "year": 2027}, [("coordinator", VILLAGE_PATH)], 403),
        ("copies", {"organisation_id": TOWN, "year": 2027}, [("organiser", TOWN_PATH)], 403),
        ("copies", {"organisation_id": TOWN, "year": 27}, COORDINATOR, 422),
        ("copies", {"organisation_id": id_from("nowhere"), "year": 2027}, COORDINATOR, 404),
    ],
)
def test_invalid_or_unauthorised_assignment_and_copy_are_refused(
    send: Send, item: str, path: str, body: Any, grants: Any, status: int
) -> None:
    url = f"/{item}/{path}" if path == "hand-down" else f"/{path}"
    assert send(url, body, grants).status_code == status


def test_coordinator_copies_assigns_and_exports_the_plan_on_its_pages(
    app: Flask, visitor: Any, item: str, deliver: Deliver
) -> None:
    deliver([talk("one", MARCH, item, guests=250)])
    browser = visitor(app, USER_ID, COORDINATOR, language="en")
    page = browser.get(f"/desk/plan/2027?organisation_id={TOWN}").forms[0].submit().follow()
    assert "1 item copied." in page.text
    assert TASK["title"] in page.text
    form = browser.get(f"/desk/tasks/{item}").click("Assign item").forms[0]
    assert "Select at least one organisation" in form.submit(status=422).text
    form["organisation_ids"] = [VILLAGE]
    done = form.submit().follow()
    assert "Assigned to 1 organisation." in done.text
    assert [cell.text for cell in done.html.select("#assignments td")][1:3] == [
        "0 / 40",
        "0 / 10,000",
    ]
    assert "青禾村" not in done.click("Assign item").text
    plan = browser.get(f"/desk/plan/2026?organisation_id={TOWN}")
    table = plan.click("View as table")
    document = Document(io.BytesIO(table.click("Word").body))
    cells = [cell.text for cell in document.tables[0].rows[1].cells]
    assert cells[1:3] == [TASK["title"], "sessions held: 40, people reached: 10000"]
    assert table.click("Excel").body.startswith(b"PK")
    sheet = plan.click("Assessment")
    assert "Proposed points" in sheet.text
    total_row = [cell.text for cell in sheet.html.select("tfoot tr > *")]
    assert total_row == ["", "Total", "20", *[""] * 4, "0.5", *[""] * 3]
    assert [head.text for head in sheet.html.select("th")][1:3] == ["Task", "Points available"]
    [export] = read_sheets("x.xlsx", sheet.click("Excel").body)
    assert [*export.lines[0].cells[1:5]] == ["What is to be done", "Weight", "Target", "Reached"]
    assert export.lines[2].cells[1] == "Together"
    headings = [cell.text for cell in document.tables[0].rows[0].cells]
    assert headings[1:5] == ["What is to be done", "Target", "Who does it", "Until"]


def test_an_item_without_a_target_earns_its_points_once_completed(
    visitor: Any, app: Flask, client: FlaskClient, bearer: Callable[..., dict[str, str]], send: Send
) -> None:
    item = {"organisation_id": TOWN, "year": 2026, "first_month": 1, "weight": 5}
    key = send("", {**item, "title": "补选执委", "last_month": 3}).json["task_id"]
    send("", {**item, "title": "修订制度", "last_month": 9})
    send(f"/{key}/finish", {})
    plan = client.get("/api/v1/plans/2026", headers=bearer(USER_ID, COORDINATOR, "en")).json
    points = {row["title"]: (row["points"], row.get("is_scored")) for row in plan["items"]}
    assert points == {"补选执委": (5, True), "修订制度": (0, False)}
    sheet = visitor(app, USER_ID, COORDINATOR, language="en").get("/desk/plan/2026/assessment")
    done, unfinished, total = (
        [cell.text.strip() for cell in row.select("th, td")]
        for row in sheet.html.select("tbody tr, tfoot tr")
    )
    assert (done[4], float(done[7]), float(total[7])) == ("Completed", 5, 5)
    assert (unfinished[4], unfinished[7]) == ("Not yet completed", "")


def test_a_village_sees_its_own_plan_only(app: Flask, visitor: Any, item: str) -> None:
    village = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)], language="en")
    for sheet in ("", "/table", "/assessment"):
        page = village.get(f"/desk/plan/2026{sheet}?organisation_id={TOWN}")
        assert TASK["title"] not in page.text
    village.get(f"/desk/tasks/{item}", status=403)


def test_query_count_does_not_grow_with_the_number_of_items(
    settings: Settings, store: Store, send: Send, item: str, deliver: Deliver
) -> None:
    """A county's plan has about forty items."""
    others = [
        send("", {**TASK, "title": f"{number}", "organisation_id": TOWN, "volunteers": 5})
        for number in range(3)
    ]
    keys = [item, *(response.json["task_id"] for response in others)]
    deliver([talk(f"of {key}", MARCH, key, guests=10 + index) for index, key in enumerate(keys)])
    by = Identity(USER_ID, "V1", (Grant("coordinator", TOWN_PATH),))
    home = store.replicas.known_organisation(TOWN)
    recorded = record_commands(settings.mongo_uri, settings.mongo_database, "registers")
    with recorded as (database, commands):
        context = make_context(Store(database), settings=RegistersSettings())
        for _ in range(2):  # the first request fills the cache
            commands.names.clear()
            with cached_reads():
                plan = plan_of(home, 2026, by=by, context=context)
        assert len(commands.names) <= 8, commands.names
    people = {row["_id"]: progress[1].reached for row, progress in plan}
    assert people == {key: 10 + index for index, key in enumerate(keys)}


@pytest.mark.parametrize(
    "order",
    ["town village assign", "village town", "town assign village", "village unlink town assign"],
)
def test_a_copied_plan_keeps_order_links_and_results(
    send, item, deliver, client, bearer, clock, store, order
):
    for number in range(5):
        send("", {**TASK, "organisation_id": TOWN, "title": f"工作{number}"})
    send(f"/{item}/hand-down", {"organisation_ids": [VILLAGE]})
    deliver([talk(name, MARCH, item) for name in ("first", "second")])
    clock.now = datetime(2027, 6, 1, tzinfo=UTC)

    def plan(organisation_id, year):
        url = f"/api/v1/plans/{year}?organisation_id={organisation_id}"
        return client.get(url, headers=bearer(USER_ID, COORDINATOR)).json["items"]

    steps = {
        "town": lambda: send("/copies", {"organisation_id": TOWN, "year": 2027}),
        "village": lambda: send("/copies", {"organisation_id": VILLAGE, "year": 2027}),
        "assign": lambda: send(f"/{copy_id(item)}/hand-down", {"organisation_ids": [VILLAGE]}),
        # Earlier releases stored copies without their links.
        "unlink": lambda: store.database["tasks"].update_many(
            {"year": 2027}, {"$unset": {"above": ""}}
        ),
    }
    for name in order.split():
        steps[name]()
    [below] = plan(VILLAGE, 2027)
    deliver([talk("third", MARCH.replace(year=2027), below["task_id"])])
    copies = plan(TOWN, 2027)
    assert [row["title"] for row in copies] == [row["title"] for row in plan(TOWN, 2026)]
    assert copies[0]["targets"][0].items() >= {"reached": 1, "last_year": 2}.items()


def test_a_merged_villages_plan_counts_activities_held_by_its_successor(
    send, deliver, client, bearer
):
    task_id = send("", {**TASK, "organisation_id": VILLAGE}).json["task_id"]
    merged = {
        "organisation_id": VILLAGE,
        "path": sample_events.VILLAGE_PATH,
        "successor_id": TOWN,
        "revision": 9,
    }
    deliver(
        [
            sample_events.event(
                sample_events.volunteers.OrganisationChanged, **merged, status="closed"
            )
        ]
    )
    deliver(
        [sample_events.activity("talk", MARCH, belongs_to=[task_id], organisation_path=TOWN_PATH)]
    )
    plan = client.get(
        f"/api/v1/plans/2026?organisation_id={VILLAGE}", headers=bearer(USER_ID, COORDINATOR)
    )
    assert plan.json["items"][0]["targets"][0]["reached"] == 1
