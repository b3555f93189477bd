"""The plan of a year: progress by itself, last year's copied, items handed down, its sheets."""

import io
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

import pytest
from docx import Document
from flask import Flask
from flask.testing import FlaskClient

from services.registers.plans.store import copy_id
from services.registers.plans.views import plan_of
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from shared.settings import Settings
from shared.tables import read_sheets
from tests.conftest import SettableClock
from tests.contexts import context_of
from tests.database_commands import counted
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import HER, TASK, tree
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE

__all__ = ["tree"]
MARCH, LATER = datetime(2026, 3, 5, 1, tzinfo=UTC), datetime(2026, 12, 30, 1, tzinfo=UTC)
COORDINATOR = [("coordinator", ABOVE)]
Send = Callable[..., Any]


@pytest.fixture
def send(client: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Send:
    def post(path: str, body: Any, grants: Any = tuple(COORDINATOR), **more: str) -> Any:
        headers = bearer(HER, list(grants), "en") | more
        return client.post(f"/api/v1/tasks{path}", json=body, headers=headers)

    return post


@pytest.fixture
def item(send: Send) -> str:
    """An item of the town: 40 talks for 10,000 people."""
    key: str = send("", {**TASK, "organisation_id": TOWN, "weight": 20}).json["task_id"]
    return key


def talk(name: str, start: datetime, *belongs_to: str, guests: int = 0) -> Any:
    results = {"guests": guests, "goods": {}, "fen": 0}
    return sample_events.activity(name, start, belongs_to=[*belongs_to], results=results)


def test_it_fills_itself_also_from_below(
    app: Flask, visitor: Any, send: Send, item: str, deliver: Deliver, clock: SettableClock
) -> None:
    """What lies ahead is arranged, not reached."""
    clock.now = datetime(2026, 6, 1, tzinfo=UTC)
    handed = send(f"/{item}/hand-down", {"organisation_ids": [VILLAGE]}).json["items"]
    deliver([talk("one", MARCH, item, guests=250), talk("two", MARCH, handed[0]["task_id"])])
    deliver([talk("three", LATER, item), talk("other", MARCH)])
    page = visitor(app, HER, COORDINATOR, language="en").get(
        f"/desk/plan/2026?organisation_id={TOWN}"
    )
    assert (
        "Sessions held: 2 of 40, 5% complete, 38 to go, 3 including scheduled, 11 behind schedule"
        in page.text
    )
    assert "People reached: 250 of 10000, 2.5% complete, 9750 to go, 3095 behind" in page.text
    facts = page.click("家教巡回报告").html.select("dl")[1].text
    assert "2 / 40" in facts


def test_its_chapters_stand_in_their_order(app: Flask, visitor: Any, send: Send) -> None:
    for chapter in ("三、维权", "一、思想引领", "二、家庭建设", "十一、其他", "十、宣传"):
        send("", {**TASK, "organisation_id": TOWN, "chapter": chapter})
    page = visitor(app, HER, COORDINATOR).get("/desk/plan/2026")
    assert "".join(one.text[0] for one in page.html.select("main h2")) == "一二三十十"
    assert [one.text for one in page.html.select("main h2")][3:] == ["十、宣传", "十一、其他"]


def test_programs_read_the_plan_with_its_progress(
    client: FlaskClient, bearer: Callable[..., dict[str, str]], item: str, deliver: Deliver
) -> None:
    deliver([talk("one", MARCH, item, guests=250)])
    who = bearer(HER, COORDINATOR, "en")
    [found] = client.get("/api/v1/plans/2026", headers=who).json["items"]
    assert (found["task_id"], found["unit"], found["weight"]) == (item, "湖镇", 20)
    assert [(one["name"], one["reached"]) for one in found["targets"]] == [
        ("sessions", 1), ("people", 250)
    ]  # fmt: skip
    assert found["points"] == 0.5
    lines = client.get(found["targets"][1]["lines"], headers=who).json
    assert lines["value"] == 250
    assert client.get("/api/v1/plans/26", headers=who).status_code == 404


def test_last_years_is_copied_once(send: Send, item: str, store: Store) -> None:
    wanted = {"organisation_id": TOWN, "year": 2027}
    first = send("/copies", wanted, **{"Idempotency-Key": "copy"})
    assert first.status_code == 201, first.text
    [copy] = first.json["items"]
    assert (copy["year"], copy["title"]) == (2027, TASK["title"])
    store.database["idempotency"].delete_many({})
    again = send("/copies", wanted, **{"Idempotency-Key": "copy"})
    assert [one["task_id"] for one in again.json["items"]] == [copy["task_id"]]
    refused = send("/copies", wanted)
    assert (refused.status_code, refused.json["type"]) == (409, "/problems/nothing-to-copy")
    assert "2026" in refused.json["detail"]
    assert store.database["tasks"].count_documents({}) == 2


def test_an_item_is_handed_down_once(send: Send, item: str, store: Store) -> None:
    path, wanted = f"/{item}/hand-down", {"organisation_ids": [VILLAGE]}
    first = send(path, wanted, **{"Idempotency-Key": "hand"})
    assert first.status_code == 201, first.text
    [own] = first.json["items"]
    [row] = store.database["tasks"].find({"_id": own["task_id"]})
    assert (own["organisation_id"], row["sessions"]) == (VILLAGE, 40)
    store.database["idempotency"].delete_many({})
    again = send(path, wanted, **{"Idempotency-Key": "hand"})
    assert [one["task_id"] for one in again.json["items"]] == [own["task_id"]]
    refused = send(path, wanted)
    assert (refused.status_code, refused.json["type"]) == (409, "/problems/handed-down")
    assert "already assigned to 青禾村" in refused.json["detail"]
    assert store.database["tasks"].count_documents({}) == 2


def test_who_dropped_an_item_can_get_it_again(send: Send, item: str) -> None:
    """The page offers it to them."""
    wanted = {"organisation_ids": [VILLAGE]}
    for _ in range(3):
        [own] = send(f"/{item}/hand-down", wanted).json["items"]
        assert send(f"/{item}/hand-down", wanted).status_code == 409
        assert send(f"/{own['task_id']}/drop", {}).status_code == 200


@pytest.mark.parametrize(
    ("path", "body", "grants", "status"),
    [
        ("hand-down", {"organisation_ids": [TOWN]}, COORDINATOR, 422),
        ("hand-down", {"organisation_ids": [id_from("nowhere")]}, COORDINATOR, 404),
        ("hand-down", {"organisation_ids": []}, COORDINATOR, 422),
        ("hand-down", {"organisation_ids": [VILLAGE]}, [("coordinator", PATH)], 403),
        ("hand-down", {"organisation_ids": [VILLAGE]}, [("organiser", ABOVE)], 403),
        ("copies", {"organisation_id": TOWN, "year": 2027}, [("coordinator", PATH)], 403),
        ("copies", {"organisation_id": TOWN, "year": 2027}, [("organiser", ABOVE)], 403),
        ("copies", {"organisation_id": TOWN, "year": 27}, COORDINATOR, 422),
        ("copies", {"organisation_id": id_from("nowhere"), "year": 2027}, COORDINATOR, 404),
    ],
)
def test_what_is_refused(
    send: Send, item: str, path: str, body: Any, grants: Any, status: int
) -> None:
    where = f"/{item}/{path}" if path == "hand-down" else f"/{path}"
    assert send(where, body, grants).status_code == status


def test_its_pages(app: Flask, visitor: Any, item: str, deliver: Deliver) -> None:
    """Copied in two taps, handed down, and made into sheets."""
    deliver([talk("one", MARCH, item, guests=250)])
    mine = visitor(app, HER, COORDINATOR, language="en")
    page = mine.get(f"/desk/plan/2027?organisation_id={TOWN}").forms[1].submit().follow()
    assert "1 item copied." in page.text
    assert TASK["title"] in page.text
    form = mine.get(f"/desk/tasks/{item}").click("Assign item").forms[0]
    assert "Select at least one organisation" in form.submit(status=422).text
    form["organisation_ids"] = [VILLAGE]
    done = form.submit().follow()
    assert "Assigned to 1 organisation." in done.text
    assert "Sessions held: 0 / 40, People reached: 0 / 10,000" in done.text
    assert "青禾村" not in done.click("Assign item").text
    plan = mine.get(f"/desk/plan/2026?organisation_id={TOWN}")
    table = plan.click("View as table")
    paper = Document(io.BytesIO(table.click("Word").body))
    cells = [cell.text for cell in paper.tables[0].rows[1].cells]
    assert cells[1:3] == [TASK["title"], "sessions held: 40, people reached: 10000"]
    assert table.click("Excel").body.startswith(b"PK")
    sheet = plan.click("Assessment")
    assert "Proposed points" in sheet.text
    together = [cell.text for cell in sheet.html.select("tfoot td")]
    assert together == ["", "Total", "20", *[""] * 4, "0.5", *[""] * 3]
    assert [head.text for head in sheet.html.select("th")][1:3] == ["Task", "Points available"]
    [export] = read_sheets("x.xlsx", sheet.click("Excel").body)
    assert [*export.lines[0].cells[1:5]] == ["What is to be done", "Weight", "Target", "Reached"]
    assert export.lines[2].cells[1] == "Together"
    headings = [cell.text for cell in paper.tables[0].rows[0].cells]
    assert headings[1:5] == ["What is to be done", "Target", "Who does it", "Until"]


def test_a_village_sees_its_own_plan_only(app: Flask, visitor: Any, item: str) -> None:
    village = visitor(app, HER, [("organiser", PATH)], language="en")
    for sheet in ("", "/table", "/assessment"):
        page = village.get(f"/desk/plan/2026{sheet}?organisation_id={TOWN}")
        assert TASK["title"] not in page.text
    village.get(f"/desk/tasks/{item}", status=403)


def test_many_items_take_no_more_questions_than_one(
    settings: Settings, store: Store, send: Send, item: str, deliver: Deliver
) -> None:
    """A county's plan has forty items, its page a handful of questions to ask."""
    others = [
        send("", {**TASK, "title": f"{number}", "organisation_id": TOWN, "volunteers": 5})
        for number in range(3)
    ]
    keys = [item, *(one.json["task_id"] for one in others)]
    deliver([talk(f"of {key}", MARCH, key, guests=10 + at) for at, key in enumerate(keys)])
    by = Identity(HER, "V1", (Grant("coordinator", ABOVE),))
    home = store.copies.known_organisation(TOWN)
    with counted(settings.mongo_uri, settings.mongo_database) as (database, commands):
        context = context_of(Store(database), settings=RegistersSettings())
        found = plan_of(home, 2026, by=by, context=context)
        assert len(commands.names) <= 8, commands.names
    people = {row["_id"]: progress[1].reached for row, progress in found}
    assert people == {key: 10 + at for at, key in enumerate(keys)}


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
        return client.get(url, headers=bearer(HER, COORDINATOR)).json["items"]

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


def test_a_merged_village_counts_the_activities_it_handed_over(send, deliver, client, bearer):
    key = send("", {**TASK, "organisation_id": VILLAGE}).json["task_id"]
    merged = {
        "organisation_id": VILLAGE,
        "path": sample_events.PATH,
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
    deliver([sample_events.activity("talk", MARCH, belongs_to=[key], organisation_path=ABOVE)])
    plan = client.get(
        f"/api/v1/plans/2026?organisation_id={VILLAGE}", headers=bearer(HER, COORDINATOR)
    )
    assert plan.json["items"][0]["targets"][0]["reached"] == 1
