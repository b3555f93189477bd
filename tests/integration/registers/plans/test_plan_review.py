"""Repairs through the review's plain forms and the API, and saving a long plan all or nothing."""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest
from pymongo.client_session import ClientSession

from services.registers.planning.plans.domain.item_text import text_of_item
from services.registers.planning.plans.domain.review import unrepaired
from services.registers.planning.plans.store import Plans
from services.registers.store.shape_migrations import complete_plan_drafts
from shared.cases.batches import CaseBatch
from shared.cases.indexes import HISTORY
from tests.integration.registers.office_records import USER_ID, organisation_tree
from tests.integration.registers.plans.plan_text_helpers import (
    TEXT,
    block_with,
    call,
    office,
    review_of,
    words,
)
from tests.integration.registers.plans.plans_helpers import COORDINATOR
from tests.support.migrations import run_migration
from tests.unit.registers.sample_events import TOWN, VILLAGE_PATH

__all__ = ["call", "office", "organisation_tree"]


def press(page, label, within="#review", status=200):
    button = next(
        row
        for row in page.html.select(f"{within} button")
        if label in row.get("aria-label", row.text)
    )
    return page.forms["review"].submit(button["name"], value=button["value"], status=status)


def long_plan(count):
    return "\n".join(
        ["2026年工作计划", *(f"{n}、举办家教讲座{n}场。" for n in range(1, count + 1))]
    )


def prepare_save(call, count, amount=5):
    """Return the URL and body that save a plan, with a new indicator for every tenth item."""
    draft = call("POST", "plans/drafts", {"year": 2026, "text": long_plan(count)}).json
    body = {"year": 2026, "whole_year": True, "replace": True}
    body["items"] = {key: {"title": item["title"]} for key, item in draft["items"].items()}
    body["targets"] = {key: {"amount": amount, "measure": "sessions"} for key in draft["targets"]}
    for key in range(0, count, 10):
        indicator = {"name": f"讲座{key}", "unit": "场", "kind": "amount"}
        body["targets"][str(key)] = {"amount": amount, "new_indicator": indicator}
    return f"plans/drafts/{draft['draft_id']}/save", body


def counts(store):
    return [store.database[name].count_documents({}) for name in ("plans", "tasks", "indicators")]


def test_repairs_without_a_script_keep_the_entries_and_the_text(office, call):
    text = TEXT.replace("5场。", "5场。印发手册。走访家庭。")
    page = press(review_of(office, text), "Tick all")
    form = page.forms["review"]
    form["items.0.title"], form["items.1.tick"], form["whole_year"] = "家政培训", False, True
    form["targets.1.define"] = False
    page = press(page, "印发手册", ".plan-row")
    page.forms["review"]["words"] = "走访群众"
    page = press(page, "Make an item", "#tools", 422)
    assert "not in this paragraph" in page.html.select_one("[autofocus]").text
    page.forms["review"]["words"] = "走访家庭"
    page = press(page, "Make an item", "#tools")
    page = press(press(page, "Move", "#item-2"), "走访家庭", "#tools")
    page = press(press(page, "Join or split", "#item-2"), "印发手册", "#tools")
    page = press(press(page, "Join or split", "#item-2"), "美丽庭院", "#tools")
    page = press(page, "Undo")
    page = press(press(page, "Heading 1: 二"), "The plan starts here", "#tools")
    assert "items.0.title" not in page.forms["review"].fields
    page = office.get(press(page, "Undo").request.path)
    page.forms["review"].submit().follow()
    first, _, leaflets, visits = call("GET", "plans/2026").json["items"]
    assert [row["title"] for row in (first, leaflets, visits)] == [
        "家政培训",
        "印发手册",
        "走访家庭",
    ]
    assert visits["targets"][0]["wanted"] == 5
    assert words(call) == text.replace("\n", "")
    blocks = call("GET", "plans/2026/text").json["blocks"]
    assert [row["text"] for row in blocks if visits["task_id"] in row["task_ids"]] == ["走访家庭。"]


def test_chosen_months_follow_a_split_and_a_join(office):
    page = review_of(office, TEXT)
    page.forms["review"]["items.1.last_month"] = "11"
    page = press(press(page, "Join or split", "#item-1"), "为100户", "#tools")
    page = press(press(page, "Join or split", "#item-1"), "家政", "#tools")
    months = page.html.select("[name$=last_month] [selected]")
    assert [option["value"] for option in months] == ["11", "11", "6"]


def test_the_page_asks_which_of_several_plans_is_meant(office, call):
    second = "河镇妇联2027年工作计划\n1、3月，举办宣讲9场。"
    page = review_of(office, f"{TEXT}\n{second}").forms["review"].submit(status=422)
    form = press(page, "河镇", "#f-part").forms["review"]
    form["only_part"] = True
    form.submit().follow()
    assert words(call, 2027) == second.replace("\n", "")


def test_a_repair_applies_once_and_not_over_a_colleagues(office):
    page = review_of(office, TEXT)
    mine, hers = (press(page, "Heading 1: 一") for _ in range(2))
    for _ in range(2):
        changed = press(hers, "Heading 2", "#tools")
    assert changed.forms["review"]["revision"].value == "1"
    assert len(press(changed, "Do the same for 1").html.select(".heading2")) >= 2
    mine.forms["review"]["items.0.title"] = "我的标题"
    refused = press(mine, "Heading 3", "#tools", 409)
    assert refused.forms["review"]["items.0.title"].value == "我的标题"
    mine.forms["review"].submit(status=409)


def test_the_api_repairs_a_draft_of_release_0_4(call, store):
    draft = call("POST", "plans/drafts", {"year": 2026, "text": TEXT}).json
    added = [*unrepaired(0)] + [
        f"{group}.{key}.{name}"
        for group in ("items", "targets")
        for key in draft[group]
        for name in ("position", "length", "is_added")
    ]
    store.database["plan_drafts"].update_many({}, {"$unset": dict.fromkeys(added, "")})
    run_migration(store.database, complete_plan_drafts)
    url = f"plans/drafts/{draft['draft_id']}/repairs"
    body = {"action": "add_item", "block_id": block_with(draft["blocks"], "挂牌")}
    assert call("POST", url, body).status_code == 422
    body["words"] = "为100户挂牌"
    assert call("POST", url, body, [("coordinator", VILLAGE_PATH)]).status_code == 403
    for _ in range(2):
        store.database["idempotency"].delete_many({})
        repaired = call("POST", url, body, **{"Idempotency-Key": "repair"}).json
    assert repaired["items"][repaired["targets"]["1"]["item"]]["title"] == "为100户挂牌"
    assert call("POST", url, {"action": "undo"}).json == draft | {"revision": 2}
    assert call("POST", url, {"action": "undo"}).status_code == 409


def test_a_long_review_lists_all_options_only_for_the_open_item(office):
    page = press(review_of(office, long_plan(40)), "Join or split", "#item-7")
    form = page.forms["review"]
    assert [len(form[f"items.{key}.first_month"].options) for key in (7, 8)] == [13, 1]
    assert form["targets.8.measure"].value == "sessions"


def test_the_script_is_sent_only_the_passages_that_a_repair_changed(office):
    page = review_of(office, long_plan(40))
    shown = " ".join(row["data-digest"] for row in page.html.select(".plan-passage"))
    fields = [("shown", shown), ("repair", "action=move_target&target=3&to_item=9")]
    page = office.post(page.request.path, page.forms["review"].submit_fields() + fields)
    assert [row["id"] for row in page.html.select(".plan-item")] == ["item-3", "item-9"]


def test_no_transaction_grows_with_a_plan_that_is_saved_replaced_or_copied(
    call, store, monkeypatch
):
    commands, apply_to = Counter(), ClientSession._apply_to

    def count(session, command, *arguments):
        apply_to(session, command, *arguments)
        if session.in_transaction:
            commands[command["lsid"]["id"], command["txnNumber"]] += 1

    monkeypatch.setattr(ClientSession, "_apply_to", count)
    for amount in (5, 6):
        assert call("POST", *prepare_save(call, 120, amount)).status_code == 200
    copies = call("POST", "tasks/copies", {"organisation_id": TOWN, "year": 2027}).json["items"]
    assert max(commands.values()) < len(copies) == 120
    item = store.database["tasks"].find_one({"year": 2026, "line": 119})
    assert (item["sessions"], len(item["outbox"])) == (6, 2)
    [edit] = store.database[HISTORY].find({"_id": {"$regex": item["_id"]}})
    assert edit["previous"] == {"sessions": 5}
    assert store.database["indicators"].count_documents({"is_used": True}) == 12


@pytest.mark.parametrize(("owner", "step"), [(CaseBatch, "commit"), (Plans, "save")])
def test_an_interrupted_save_leaves_nothing_and_can_be_repeated(
    call, store, monkeypatch, owner, step
):
    def stop(*_):
        raise SystemExit

    request = prepare_save(call, 25)
    with monkeypatch.context() as patch:
        patch.setattr(owner, step, stop)
        with pytest.raises(SystemExit):
            call("POST", *request)
    assert counts(store) == [0, 0, 0]
    assert call("POST", *request).status_code == 200
    assert counts(store) == [1, 25, 3]


@pytest.mark.parametrize(("is_same_draft", "statuses"), [(True, [200, 409]), (False, [200, 200])])
def test_two_saves_at_once_create_each_item_once(app, bearer, call, store, is_same_draft, statuses):
    first, headers = prepare_save(call, 25), bearer(USER_ID, COORDINATOR)

    def save(request):
        url, body = request
        return app.test_client().post(f"/api/v1/{url}", json=body, headers=headers).status_code

    with ThreadPoolExecutor() as pool:
        results = pool.map(save, [first, first if is_same_draft else prepare_save(call, 25)])
    assert (sorted(results), counts(store)) == (statuses, [1, 25, 3])


def test_two_new_indicators_of_one_name_are_refused_however_far_apart(call, store):
    url, body = prepare_save(call, 15)
    for key in range(15):
        indicator = {
            "name": f"讲座{0 if key == 9 else key}",
            "unit": "场" if key else "期",
            "kind": "amount",
        }
        body["targets"][str(key)] = {"amount": 1, "new_indicator": indicator}
    assert call("POST", url, body).json["type"] == "/problems/indicator-name-taken"
    assert counts(store) == [0, 0, 0]


def test_tick_all_tracks_the_named_targets_and_counts_the_rest(office):
    text = "2026年工作计划\n1、3月，招募爱心妈妈20名。\n2、4月，每村举办讲座2场。"
    page = press(review_of(office, text), "Tick all")
    counted = "Targets tracked: 1. Left as text: 1."
    page.forms["review"].submit().follow().mustcontain(counted)
    assert counted in page.html.select_one("#ticked").text


@pytest.mark.parametrize(("phrase", "status"), [("绿化村道12公里", 303), ("每村举办讲座2场", 422)])
def test_a_target_made_by_hand_is_tracked_or_refused(office, store, phrase, status):
    page = press(review_of(office, f"2026年工作计划\n1、3月，{phrase}。"), phrase, ".plan-row")
    page.forms["review"]["words"] = phrase
    page = press(page, "Make a target", "#tools").forms["review"].submit(status=status)
    assert counts(store) == [int(status == 303)] * 3
    assert ("or untick it" in page.text) == (status == 422)


@pytest.mark.parametrize(
    "body",
    [
        "1、3月，走访家庭。\n2、4月，慰问儿童。\n3、5月，植树。",
        "时间\t任务\n3月\t走访家庭\n4月\t慰问儿童\n5月\t植树",
    ],
)
def test_a_joined_item_quotes_all_its_parts(office, store, body):
    page = press(review_of(office, f"2026年工作计划\n{body}"), "Tick all")
    page = press(press(page, "走访家庭", "#item-0"), "慰问儿童", "#tools")
    page.forms["review"].submit().follow()
    item = store.database["tasks"].find_one({"first_month": 3})
    quoted = text_of_item(store.database["plans"].find_one()["blocks"], item)
    assert quoted == body.rpartition("\n")[0]
