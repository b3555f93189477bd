"""The parts of a plan's file, and the repairs of its review."""

import random
from collections import Counter
from copy import deepcopy
from itertools import count

import pytest

from services.registers.planning.plans.domain.document import STYLES, compact, full_text, style_of
from services.registers.planning.plans.domain.draft_editor import RepairImpossible
from services.registers.planning.plans.domain.draft_text import (
    WordsNotFound,
    WordsRepeated,
    cut_at_added_items,
)
from services.registers.planning.plans.domain.item_blocks import chapter_at
from services.registers.planning.plans.domain.repairs import ARGUMENTS, apply_repair
from services.registers.planning.plans.domain.review import chosen
from shared.refusal import Refusal
from tests.unit.registers.plans.repairs_helpers import BODY, PAST, read, repair

PLAN = """区妇联2031年工作计划
一、服务家庭
（一）家庭教育
1、3月至5月，举办讲座30场，走访家庭200户。
2、6月，整治庭院，绿化村道12公里，整治河道。
（二）家庭文明
1、寻找最美家庭。开展宣讲8场。印发倡议书。
二、自身建设
（一）队伍建设
1、Train the new chairs. Hold 4 courses.
时间\t任务
9月\t慰问儿童50名
10月\t召开执委会"""


def owners(draft):
    """Return the title of each target's item, by the target's amount."""
    return {
        row["amount"]: draft["items"][row["item"]]["title"]
        for row in chosen(draft)["targets"].values()
    }


@pytest.mark.parametrize(
    ("opening", "heading", "year"),
    [
        ("在执委会上的工作报告\n2030年工作回顾", "2031年工作思路", 2031),
        ("工作报告\n第一部分 2030年工作回顾", "第二部分 2031年工作思路", 2031),
        ("区妇联2030年工作总结及2031年工作计划", "明年工作打算：", 2031),
        ("区妇联2030年工作总结", "下一步工作安排", None),
        ("区妇联2030年工作总结", "区妇联\n2030年12月20日\n区妇联2031年工作要点", 2031),
        (
            "工作报告\n各位代表：\n现在我向大会报告工作。\n过去五年的工作",
            "今后五年的主要任务",
            None,
        ),
        ("工作报告\n2030年主要工作", "2031年主要工作", 2031),
        ("凝心聚力 再谱新篇\n2030年主要工作", "2031年重点任务", 2031),
        ("区妇联2030年工作总结", "明年，我们将重点做好以下工作：", None),
    ],
)
def test_a_review_before_the_plan_gives_no_proposals_and_not_its_year(opening, heading, year):
    draft = read(f"{opening}\n{PAST}\n{heading}\n{BODY}")
    assert [part["kind"] for part in draft["parts"]] == ["review", "plan"]
    assert (owners(draft), len(chosen(draft)["items"])) == ({30: "办好家长课堂"}, 2)
    assert (draft["year"] if draft["is_year_stated"] else None) == year
    assert chapter_at(draft["blocks"], draft["last"]) == "一、做实家庭教育"


def test_a_numbered_review_ends_at_the_first_section_that_looks_ahead():
    draft = read(
        "2031年工作计划\n一、2030年工作回顾\n举办培训18期。\n二、存在的问题\n阵地偏少。\n"
        "三、主要目标\n新建妇女之家6个。\n四、2031年重点任务\n举办讲座30场。"
    )
    assert ([*owners(draft)], draft["parts"][1]["title"]) == ([6, 30], "三、主要目标")


@pytest.mark.parametrize(
    "text",
    [
        PLAN,
        f"2031年工作计划\n{BODY}\n二、2031年工作总结\n1、评选先进。",
        f"2031年工作计划\n{BODY}\n12月\n2031年工作总结\n制定2032年工作计划\n走访慰问。",
        "2031—2035年规划\n一、2031年工作安排\n1、建站。\n二、2032年工作安排\n1、验收。",
        "2031—2035年规划\n2031年工作安排\n1、建站。\n2032年工作安排\n1、验收。",
    ],
)
def test_a_single_plan_has_no_parts(text):
    assert read(text)["parts"] == []


@pytest.mark.parametrize(
    "title", ["河镇妇联2032年工作计划", "2032年妇联工作计划 篇2", "【篇二】2032年工作计划"]
)
def test_one_of_several_plans_is_chosen_with_its_year(title):
    draft = read(f"湖镇妇联2031年工作计划\n{BODY}\n{title}\n围绕中心，服务大局。\n1、举办宣讲9场。")
    assert (draft["is_part_chosen"], [*owners(draft)]) == (False, [30, 9])
    repair(draft, "choose_part", part=1)
    assert (draft["year"], [*owners(draft)], len(chosen(draft)["items"])) == (2032, [9], 1)


def test_the_demands_of_a_covering_notice_are_no_items():
    notice = (
        "关于印发工作计划的通知\n现将计划印发给你们，要求如下：\n一、报送信息2篇。\n二、加强领导。"
    )
    assert [*owners(read(f"{notice}\n区妇联2031年工作计划\n{BODY}"))] == [30]


def test_selected_words_become_an_item_with_their_target():
    draft = read(PLAN)
    repair(draft, "add_item", "，走访家庭")
    assert owners(draft)[200] == "走访家庭" != owners(draft)[30]


@pytest.mark.parametrize("words", ["绿化村道12公里", "12公里，"])
def test_a_quantity_in_any_unit_becomes_a_target_once(words):
    draft = read(PLAN)
    [key] = repair(draft, "add_target", words).targets
    assert (
        draft["targets"][key].items()
        >= {"amount": 12, "unit": "公里", "subject": "绿化村道"}.items()
    )
    assert repair(draft, "add_target", words).targets == (key,)


def test_unclear_selections_are_refused():
    draft = read(PLAN)
    for action, words, error in (
        ("add_target", "6月，整治庭院", RepairImpossible),
        ("add_target", "2公里", RepairImpossible),
        ("add_item", "整治", WordsRepeated),
        ("add_item", "（二）", RepairImpossible),
        ("split_item", "寻找", RepairImpossible),
    ):
        with pytest.raises(error):
            repair(draft, action, words)
    with pytest.raises(WordsNotFound):
        repair(draft, "add_item", "整治", occurrence=3)


def test_a_split_keeps_the_months_and_a_join_spans_them():
    draft = read(PLAN)
    key = repair(draft, "split_item", "走访").item
    assert "走访" in owners(draft)[200]
    assert "走访" not in owners(draft)[30]
    repair(draft, "join_items", item=key, to_item="1")
    assert (draft["items"]["1"]["first_month"], draft["items"]["1"]["last_month"]) == (3, 6)
    assert "整治" in owners(draft)[200]


def test_repairs_outlast_changes_of_the_range():
    draft = read(PLAN)
    repair(draft, "join_items", item="1", to_item="0")
    before = deepcopy(chosen(draft)["items"])
    repair(draft, "start_here", "家庭文明")
    repair(draft, "end_here", "倡议书")
    assert [*owners(draft)] == [8]
    repair(draft, "choose_all")
    assert chosen(draft)["items"] == before


def test_a_new_level_is_offered_for_the_headings_numbered_alike():
    draft = read(PLAN)
    repair(draft, "restyle", "家庭教育", style="heading4")
    repair(draft, "restyle_similar")
    changed = [row["text"] for row in draft["blocks"] if style_of(row) == "heading4"]
    assert changed == ["家庭教育", "家庭文明", "队伍建设"]


def random_repair(draft, chance):
    block = chance.choice(draft["blocks"])
    start = chance.randrange(len(full_text(block)))
    return {
        "action": chance.choice([*ARGUMENTS]),
        "block_id": block["id"],
        "words": full_text(block)[start : start + chance.randint(1, 20)],
        "occurrence": 1,
        "item": chance.choice([*draft["items"]]),
        "to_item": chance.choice([*draft["items"]]),
        "target": chance.choice([*draft["targets"]]),
        "style": chance.choice([*STYLES]),
        "part": chance.randrange(3),
    }


def test_random_repairs_lose_no_character_and_no_target_and_can_all_be_undone():
    text, applied = f"2030年工作总结\n{PAST}\n{PLAN}", Counter()
    original = read(text)
    for seed in range(40):
        chance, draft = random.Random(seed), original
        for _ in range(40):
            changed, request = deepcopy(draft), random_repair(draft, chance)
            try:
                apply_repair(changed, request, [])
            except Refusal:
                continue
            applied[request["action"]] += 1
            assert (
                request["action"] == "undo" or changed["targets"].keys() >= draft["targets"].keys()
            )
            assert all(row["item"] in changed["items"] for row in changed["targets"].values())
            assert all(0 < len(row["title"]) <= 100 for row in changed["items"].values())
            draft = changed
        saved = chosen(deepcopy(draft))
        cut_at_added_items(saved, saved["items"], map(str, count(1000)))
        assert compact("".join(map(full_text, saved["blocks"]))) == compact(text), seed
        inside = {row["id"] for row in saved["blocks"][saved["first"] : saved["last"] + 1]}
        assert {row["block"] for row in saved["items"].values()} <= inside, seed
        while draft["undo"]:
            apply_repair(draft, {"action": "undo"}, [])
        assert draft | {"revision": 0, "next_key": original["next_key"]} == original, seed
    assert applied.keys() == ARGUMENTS.keys()


@pytest.mark.parametrize("action", ["start_here", "end_here"])
def test_a_narrower_range_adds_no_item(action):
    draft = read(PLAN)
    before = deepcopy(draft["items"])
    repair(draft, "restyle", "服务家庭", style="heading2")
    repair(draft, action, "服务家庭" if action == "start_here" else "家庭文明")
    assert draft["items"] == before


@pytest.mark.parametrize(
    ("lines", "months"),
    [
        ("4-5月 植树护绿2次，母亲节插花1场", (4, 5)),
        ("第二季度\n植树护绿2次，母亲节插花1场", (4, 6)),
        ("一、3月植树\n二、敬老，母亲节插花1场", (None, None)),
    ],
)
def test_a_selected_item_takes_the_months_of_its_schedule(lines, months):
    draft = read(f"2031年活动安排\n{lines}")
    item = draft["items"][repair(draft, "add_item", "母亲节插花").item]
    assert (item["first_month"], item["last_month"]) == months


@pytest.mark.parametrize(
    ("schedule", "words", "amount", "kind"),
    [
        ("全年", "议事会每月1次", 12, "amount"),
        ("全年", "议事会每季度搞一次", 4, "amount"),
        ("4-6月", "议事会每月2次", 6, "amount"),
        ("4-5月", "议事会每季度1次", 1, ""),
        ("全年", "议事会每周1次", 1, ""),
    ],
)
def test_a_selected_frequency_is_added_up_or_left_to_the_user(schedule, words, amount, kind):
    draft = read(f"2031年工作计划\n{schedule}：{words}")
    repair(draft, "add_target", words[3:])
    [target] = draft["targets"].values()
    assert words[3:5] in target["words"]
    assert (target["amount"], target["subject"], target["new_kind"]) == (amount, "议事会", kind)
