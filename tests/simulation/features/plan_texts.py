"""The texts of plans: imported, replaced and edited.

Not lost: a plan holds exactly the paragraphs that were saved and not removed, and places each item.
"""

from tests.simulation.feature import Feature
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import pick_office
from tests.simulation.violations import Violation

feature = Feature()
_KIND = "plan"


def _url(plan, part=""):
    end = f"&end_year={plan.facts['end_year']}" if plan.facts["end_year"] else ""
    return f"plans/{plan.facts['year']}{part}?organisation_id={plan.facts['home_id']}{end}"


def _pick_plan(county, turn):
    plan = turn.pick("plan", county.things(_KIND))
    return plan, turn.pick("coordinator", county.staff("coordinator", plan.facts["home_id"]))


def _characters(texts):
    """Sort the characters, because moving a paragraph changes their order."""
    return sorted("".join("".join(texts).split()))


def _repair(county, coordinator, draft):
    """Join two items and undo that, then split one."""
    request = f"POST plans/drafts/{draft['draft_id']}/repairs"
    first, second, *_ = draft["items"]
    county.call(coordinator, request, action="join_items", item=second, to_item=first)
    undone = county.call(coordinator, request, action="undo")
    if any(undone[name] != draft[name] for name in ("blocks", "items", "targets")):
        county.report(Violation("Not lost", "undoing a repair did not restore the review"))
    block_id = next(row["block_id"] for row in draft["blocks"] if "挂牌" in row["text"])
    return county.call(
        coordinator, request, action="split_item", block_id=block_id, words="为100户"
    )


@feature.action(weight=3)
def import_plan(county, turn):
    coordinator, organisation = pick_office(county, turn)
    year = int(today(county)[:4])
    end_year = year + 4 if turn.chance("five years", 0.3) else None
    is_confirmed = turn.chance("with its items", 0.7)
    turn.say(f"{coordinator} imports a {'five-year ' * bool(end_year)}plan for {organisation}")
    lines = [
        f"妇联{year}{f'—{end_year}' if end_year else ''}年工作计划",
        f"这是第{county.step_number}稿的前言。",
        "一、家庭建设",
        "1、3月至5月，举办家教讲座6场。",
        "2、开展美丽庭院评比，为100户挂牌。",
        "时间\t任务",
        "6月\t走访家庭",
    ]
    years = {"year": year, "end_year": end_year}
    body = {"organisation_id": organisation.id, "text": "\n".join(lines), **years}
    draft = county.call(coordinator, "POST plans/drafts", **body)
    if turn.chance("repaired", 0.5):
        draft = _repair(county, coordinator, draft)
    decisions = {"replace": True, "whole_year": True, **years}
    if is_confirmed:
        decisions["items"] = {key: {"title": row["title"]} for key, row in draft["items"].items()}
        decisions["targets"] = {
            key: {"amount": row["amount"], "measure": row["measure"] or "womens_groups"}
            for key, row in draft["targets"].items()
        }
    county.call(coordinator, f"POST plans/drafts/{draft['draft_id']}/save", **decisions)
    key = f"{organisation.id} {year} {end_year}"
    if key not in county.memory.labels:
        county.add(_KIND, key, home_id=organisation.id, texts=[], **years)
    [plan] = (row for row in county.things(_KIND) if row.id == key)
    plan.facts["texts"].append(lines)


@feature.action(weight=3)
def edit_plan(county, turn):
    plan, coordinator = _pick_plan(county, turn)
    actions = ("add", "move", "remove and restore", "make an item", "insert a table row")
    action = turn.pick("action", actions)
    turn.say(f"{coordinator} edits {plan}: {action}")
    blocks = county.call(coordinator, f"GET {_url(plan, '/text')}")["blocks"]
    block = "/blocks/" + next(row["block_id"] for row in blocks[::-1] if row["kind"] == "prose")
    if action == "add":
        text = f"第{county.step_number}段补充说明。"
        county.call(coordinator, f"POST {_url(plan, '/blocks')}", text=text)
        plan.facts["texts"][-1].append(text)
    elif action == "move":
        county.call(coordinator, f"PATCH {_url(plan, block)}", move="up")
    elif action == "insert a table row":
        table = next(row["block_id"] for row in blocks if row["rows"])
        county.call(coordinator, f"PATCH {_url(plan, f'/blocks/{table}')}", add_row=0)
    elif action == "make an item":
        item = {"title": f"工作{county.step_number}", "first_month": 1, "last_month": 12}
        county.call(coordinator, f"POST {_url(plan, block + '/items')}", **item)
    else:
        county.call(coordinator, f"DELETE {_url(plan, block)}")
        county.call(coordinator, f"POST {_url(plan, block + '/restore')}")


@feature.action()
def restore_earlier_text(county, turn):
    plan = turn.pick("plan", [row for row in county.things(_KIND) if row.facts["texts"][1:]])
    coordinator = turn.pick("coordinator", county.staff("coordinator", plan.facts["home_id"]))
    turn.say(f"{coordinator} restores the earlier text of {plan}")
    county.call(coordinator, f"POST {_url(plan, '/text/restore')}")
    texts = plan.facts["texts"]
    texts[-2:] = texts[-1], texts[-2]


@feature.action(weight=3)
def read_plan_text(county, turn):
    plan, coordinator = _pick_plan(county, turn)
    turn.say(f"{coordinator} reads {plan}")
    blocks = county.call(coordinator, f"GET {_url(plan, '/text')}")["blocks"]
    items = county.call(coordinator, f"GET {_url(plan)}")["items"]
    # A heading without a marker was generated for an item that has no paragraph.
    own = (row for row in blocks if row["marker"] or row["kind"] != "heading")
    texts = [row["marker"] + row["text"] for row in own]
    texts += [cell["text"] for block in blocks for row in block["rows"] for cell in row]
    if _characters(texts) != _characters(plan.facts["texts"][-1]):
        county.report(Violation("Not lost", "a plan's text differs from what was saved"))
    placed = sorted(key for row in blocks for key in row["task_ids"])
    if placed != sorted(item["task_id"] for item in items):
        county.report(Violation("Not lost", "a plan's text does not place each item once"))
