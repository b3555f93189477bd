"""Reading a plan's text: its blocks, and the years, items, months and targets proposed."""

import random
import textwrap
from decimal import Decimal

import pytest

from services.registers.planning.plans.domain import chapter_sort_key
from services.registers.planning.plans.domain.editing import add_row, remove_row
from services.registers.planning.plans.domain.outline import (
    MAX_CHARACTERS,
    Block,
    Cell,
    PlanUnreadable,
)
from services.registers.planning.plans.domain.outline_dates import find_periods
from services.registers.planning.plans.domain.outline_reader import read_text
from services.registers.planning.plans.domain.review import stored_block
from shared.language.numerals import chinese_numeral

PLAN = """青妇发〔2026〕3号
青禾县妇联
2026年工作计划
各乡镇妇联：
　　为做好今年工作，结合实际，制定如下计划。
　　一、指导思想
　　深入贯彻党的二十大精神，增强四个意识，做到两个维护。
　　二、主要工作
　　（一）实施巾帼建功行动。举办两期家政培训班。（责任单位：发展部；完成时限：6月底前）
　　（二）深化家庭建设。一是评选五好家庭，为100户挂牌；二是开展宣讲一百二十场。
　　（四）维护妇女权益
　　1.畅通12338热线，推进两癌筛查。
　　2.3月开展三八维权周活动。
　　三、时间安排
1~2月
1、走访困难妇女
2、召开执委会
3、4月份
开展植树活动
11月至次年1月：筹集慰问资金。
青禾县妇女联合会
2026年1月5日"""


def shape(text):
    return [(block.kind, block.level, block.marker) for block in read_text(text).blocks]


def items(text):
    return [(item.title, item.months and item.months[:2]) for item in read_text(text).items]


def test_a_county_plan_is_divided_in_its_own_order():
    assert shape(PLAN) == [
        *[(kind, 0, "") for kind in ("prose", "title", "addressee", "introduction")],
        *[("heading", 1, "一、"), ("prose", 0, ""), ("heading", 1, "二、")],
        *[("heading", 2, "（一）"), ("prose", 0, "")],
        *[("heading", 2, "（二）"), ("prose", 3, "一是"), ("prose", 3, "二是")],
        *[("heading", 2, "（四）"), ("prose", 3, "1."), ("prose", 3, "2.")],
        *[("heading", 1, "三、"), ("schedule", 0, ""), ("prose", 2, "1、"), ("prose", 2, "2、")],
        *[(kind, 0, "") for kind in ("schedule", "prose") * 2 + ("signature", "date")],
    ]


def test_items_have_months_only_where_the_plan_states_them():
    assert items(PLAN) == [
        ("实施巾帼建功行动", (None, 6)),
        ("深化家庭建设", None),
        ("畅通12338热线，推进两癌筛查", None),
        ("开展三八维权周活动", (3, 3)),
        ("走访困难妇女", (1, 2)),
        ("召开执委会", (1, 2)),
        ("开展植树活动", (3, 4)),
        ("筹集慰问资金", (11, 1)),
    ]
    targets = [(target.item, target.amount) for target in read_text(PLAN).targets]
    assert targets == [(0, 2), (1, 100), (1, 120)]


def test_a_plan_without_line_breaks_has_the_same_outline():
    lines = [line.strip() for line in PLAN.split("\n")]
    text = "\n".join([lines[1] + lines[2], *lines[3:13], *lines[-2:]])
    assert shape(text.replace("\n", "")) == shape(text)


def test_lines_wrapped_by_a_pdf_are_joined():
    prose = (
        "广泛动员各村妇女参加技能培训，帮助她们在家门口就业，全年培训妇女1200人次，" * 3
        + "做好总结。"
    )
    wrapped = "\n".join(textwrap.wrap(prose, 26))
    outline = read_text(f"2026年工作计划\n一、技能培训\n{wrapped}\n二、家庭工作\n{wrapped}")
    assert [block.text for block in outline.blocks[1:]] == ["技能培训", prose, "家庭工作", prose]


@pytest.mark.parametrize(
    ("first", "second"),
    [
        *[("一、", "二、"), ("（一）", "（三）"), ("(一)", "(二)"), ("1、", "1、"), ("1.", "2.")],
        *[("１．", "２．"), ("（1）", "（2）"), ("①", "②"), ("一要", "二要"), ("第一章", "第二章")],
        ("2.4", "2.5"),
    ],
)
def test_markers_are_kept_as_typed(first, second):
    outline = read_text(f"工作计划\n{first}　走访家庭。\n{second}　举办讲座。")
    assert [(block.marker, block.level) for block in outline.blocks[1:]] == [
        (first, 1),
        (second, 1),
    ]
    assert [item.title for item in outline.items] == ["走访家庭", "举办讲座"]
    assert outline.targets == ()


@pytest.mark.parametrize(
    "sentence",
    ["1.2万名妇女参加。", "每周一、周二、周三值班。", "统一是前提。", "见附件1、附件2、附件3。"],
)
def test_numbers_in_a_sentence_are_not_numbering(sentence):
    assert [block.text for block in read_text(sentence).blocks] == [sentence]


@pytest.mark.parametrize(
    ("words", "months"),
    [
        *[("1~2月", (1, 2)), ("3—5月份", (3, 5)), ("三月", (3, 3)), ("１０～１２月", (10, 12))],
        *[("十一月至十二月", (11, 12)), ("第一季度", (1, 3)), ("下半年", (7, 12))],
        *[("全年", (1, 12)), ("年底前", (None, 12)), ("3月起", (3, None)), ("March-May", (3, 5))],
        ("3月、9月", None),
    ],
)
def test_a_schedule_is_read_before_after_or_beside_its_work(words, months):
    layouts = (
        f"{words}\n走访家庭",
        f"{words}：走访家庭",
        f"走访家庭\n{words}",
        f"1、{words}：走访家庭",
        f"1、走访家庭\n完成时间：{words}",
        f"时间\t工作内容\n{words}\t走访家庭",
    )
    for layout in layouts:
        assert items(f"工作计划\n{layout}") == [("走访家庭", months)], layout


@pytest.mark.parametrize(
    "work",
    ["每月走访家庭", "培训3个月", "巩固去年3月的成果", "落实2019年5月的文件", "3月启动，6月总结"],
)
def test_months_are_not_guessed(work):
    assert read_text(f"2026年工作计划\n1、{work}").items[0].months is None


@pytest.mark.parametrize(
    ("opening", "years"),
    [
        ("妇联五年规划（2021—2025年）", (2021, 2025)),
        ("二〇二六年工作要点", (2026, 2026)),
        ("2025年工作总结暨2026年工作计划", (2026, 2026)),
        ("妇联工作计划\n2025年成绩显著，现制定2026年工作计划如下：", (2026, 2026)),
        ("妇联“十四五”规划\n根据《发展纲要（2021—2030年）》，制定本规划。", None),
    ],
)
def test_years_are_proposed_only_if_stated(opening, years):
    stated = read_text(f"{opening}\n一、走访家庭").years
    assert (stated and stated[:2]) == years


@pytest.mark.parametrize(
    ("sentence", "expected"),
    [
        ("举办两期培训班", [(2, "期", "培训班", "exact")]),
        ("培训妇女1.2万人次", [(12000, "人次", "培训妇女", "exact")]),
        ("知晓率达到９０．５％以上", [(Decimal("90.5"), "%", "知晓率", "at_least")]),
        ("参与率由60%提高到百分之八十", [(80, "%", "参与率", "exact")]),
        ("筹集资金20余万元", [(200000, "元", "筹集资金", "at_least")]),
        ("表彰10户“最美家庭”", [(10, "户", "“最美家庭”", "exact")]),
        (
            "建成示范点3个、维权站1,000个",
            [(3, "个", "示范点", "exact"), (1000, "个", "维权站", "exact")],
        ),
        ("去年培训500人，今年培训600人", [(600, "人", "培训", "exact")]),
        (
            "Hold two courses for at least 20 women",
            [(2, "", "courses", "exact"), (20, "", "women", "at_least")],
        ),
    ],
)
def test_targets_are_read_from_sentences(sentence, expected):
    targets = read_text(f"1、{sentence}").targets
    assert [
        (target.amount, target.unit, target.subject, target.bound) for target in targets
    ] == expected


def test_a_negated_comparison_gives_the_opposite_bound():
    bounds = dict.fromkeys(("不超过", "不得超过", "不能高于", "严禁超过"), "at_most")
    bounds |= dict.fromkeys(("超过", "不低于", "不得低于", "不应少于"), "at_least")
    for words, bound in bounds.items():
        [target] = read_text(f"1、投诉率{words}5%").targets
        assert (target.subject, target.bound) == ("投诉率", bound), words


def test_parts_of_two_words_do_not_put_a_target_in_the_past():
    for words in ("实现有效覆盖", "实现有阵地覆盖", "原则上年底前覆盖", "项目前期覆盖"):
        assert [target.amount for target in read_text(f"1、{words}100个村").targets] == [100], words
    for words in ("现有", "充实现有", "上年建成", "目前建成"):
        assert read_text(f"1、{words}妇女之家100个").targets == (), words


def test_the_end_of_another_word_does_not_put_a_period_in_the_past():
    months = {"原则上6月底前": 6, "原则上年底前": 12, "原则上一季度": 3, "县级以上5月": 5}
    for words, month in months.items():
        assert [period.last for period in find_periods(f"{words}完成")] == [month], words
    for words in ("上年6月", "以上年底为准", "上一季度", "前三季度", "去年底", "往年3月"):
        assert find_periods(words) == [], words


def test_chapters_sort_by_the_value_of_their_numerals():
    for pattern in ("{}、工作", "第{}章", "（{}）工作"):
        chapters = [pattern.format(chinese_numeral(number)) for number in range(1, 100)]
        assert sorted(chapters, key=chapter_sort_key) == chapters


def test_a_target_keeps_its_range_and_qualifiers():
    [target] = read_text("1、到2025年，力争每年创建3-5个示范点。").targets
    assert (target.amount, target.upper, target.is_yearly, target.by_year) == (3, 5, True, 2025)
    assert target.qualifiers == ("到2025年", "力争", "每年")


@pytest.mark.parametrize(
    "words",
    [
        *["开展三八节活动和两癌筛查", "开展12338个案服务", "组织学习二十大精神", "评选五好家庭"],
        *[
            "建立四位一体机制",
            "培育一批典型",
            "进一步办好2026年3月8日的活动",
            "落实〔2026〕3号文件",
        ],
        *["召开十届三次执委会", "举办第2期培训班", "开展“100场宣讲”", "在全县12个乡镇开展宣传"],
        *["组织35-64岁妇女体检", "开展24小时值班", "现有妇女之家120个", "组织好以下三项工作"],
        *["为每一位妇女服务", "总结经验。五年来，成绩显著。筛查率达到80%。"],
    ],
)
def test_names_dates_and_past_figures_are_not_targets(words):
    assert read_text(f"1、{words}").targets == ()


def test_text_above_numbered_parts_is_an_item_only_if_it_has_targets():
    text = "一、宣讲\n每年宣讲10场。\n1、抓队伍。\n二、家教\n重在家庭。\n1、抓阵地。"
    assert [title for title, _ in items(text)] == ["每年宣讲10场", "抓队伍", "抓阵地"]


def test_an_indicator_table_proposes_its_goals_but_not_its_baseline():
    outline = read_text("指标\t单位\t2020年基数\t2025年目标\n培训妇女\t万人次\t0.8\t≥1.2")
    [target] = outline.targets
    assert (target.amount, target.unit, target.bound) == (12000, "人次", "at_least")
    assert (target.by_year, target.source.cell) == (2025, (1, 3))


def test_an_english_plan_with_plain_numbering_is_read():
    text = "Work plan 2026\n1. Training\n1.1 Hold courses by June.\n1.2 Visit homes.\n2. Review"
    assert items(text) == [
        ("Hold courses by June", (None, 6)),
        ("Visit homes", None),
        ("Review", None),
    ]


def test_any_mixture_keeps_every_character_and_proposals_quote_their_words():
    fragments = [
        *PLAN.split("\n"),
        *[
            "一、",
            "（二）",
            "1.",
            "2．",
            "①",
            "一是",
            "二是",
            "第一章",
            "2.5",
            "3、",
            "指导思想",
            "3月",
            "年底",
            "至",
            "两期",
            "100户",
            "万",
            "%",
            "“",
            "”",
            "（",
            "）",
        ],
        *[
            "\n",
            "\n",
            "\n\n",
            "\t",
            "\t",
            " ",
            "　",
            "。",
            "：",
            "；",
            "，",
            "May",
            "two women",
            ".",
        ],
    ]
    chance = random.Random(45)
    for _ in range(400):
        text = "计划"[: chance.randrange(3)] + "".join(
            chance.choices(fragments, k=chance.randint(1, 30))
        )
        outline = read_text(text + "。")
        kept = "".join(
            block.marker + block.text + "".join(cell.text for row in block.rows for cell in row)
            for block in outline.blocks
        )
        assert "".join(kept.split()) == "".join(text.split()) + "。"
        months = [item.months for item in outline.items]
        for proposal in filter(None, (outline.years, *outline.items, *outline.targets, *months)):
            at, start, words, cell = proposal.source
            block = outline.blocks[at]
            assert (block.rows[cell[0]][cell[1]] if cell else block).text[start:].startswith(words)
        assert all(item.title and item.title in item.source.words for item in outline.items), text


@pytest.mark.parametrize(
    ("text", "advice"),
    [(" \n　", "paste"), ("妇" * (MAX_CHARACTERS + 1), "split"), ("一、工作\n" * 3001, "split")],
    ids=["empty", "characters", "paragraphs"],
)
def test_an_empty_or_overlong_text_is_refused_with_advice(text, advice):
    with pytest.raises(PlanUnreadable, match=advice):
        read_text(text)


def test_the_last_entry_of_an_inner_list_is_not_a_heading():
    blocks = read_text("1.举办培训班。\n（1）家政\n（2）电商\n2.走访家庭。").blocks
    assert [(block.kind, block.level) for block in blocks[2:]] == [("prose", 2), ("prose", 1)]


def test_several_months_in_one_line_are_separate_items():
    assert items("2月　召开执委会；3月　分两批植树200棵") == [
        ("召开执委会", (2, 2)),
        ("分两批植树200棵", (3, 3)),
    ]
    assert [target.unit for target in read_text("1、分两批植树200棵").targets] == ["棵"]


@pytest.mark.parametrize(
    ("body", "months"),
    [
        ("一是举办培训班。二是9月底前建成基地。", None),
        ("一是9月底前建成基地。二是举办培训班。", None),
        ("举办培训班。9月底前建成基地。", None),
        ("一是9月底前办班。二是9月底前建成基地。", (None, 9)),
        ("一是举办培训班。二是建成基地。（完成时限：9月底前）", (None, 9)),
        ("举办培训班。建成基地。9月底前完成。", (None, 9)),
    ],
)
def test_the_deadline_of_one_point_does_not_date_its_whole_item(body, months):
    text = f"工作计划\n一、重点工作\n（一）服务发展。{body}"
    assert items(text) == [("服务发展", months)]


@pytest.mark.parametrize("first", ["1~2月", "1~2月："])
@pytest.mark.parametrize("stop", ["", "。"])
def test_month_lines_that_ran_together_give_no_wrong_months(first, stop):
    text = f"一、时间安排{first}1、走访妇女{stop}2、召开执委会{stop}"
    text += f"5月份（1）评选家庭{stop}（2）举办讲座"
    allowed = {"走访": (1, 2), "召开": (1, 2), "评选": (5, 5), "举办": (5, 5)}
    proposed = items(text)
    assert proposed
    assert [row for row in proposed if row[1] not in (None, allowed.get(row[0][:2]))] == []


def test_idioms_and_rates_are_not_targets():
    text = (
        "1、救助妇女30名，每人1万元。成熟一个、组建一个。每月至少联系1次。"
        "每名执委走访10户，领办实事1件。"
    )
    assert [target.amount for target in read_text(text).targets] == [30]


def test_a_run_in_review_and_a_closing_formula_propose_nothing():
    outline = read_text(
        "发展规划\n（一）五年来成绩显著。培训妇女900人。\n（二）抓好培训。培训妇女600人。\n"
        "（三）本规划自发布之日起实施。"
    )
    assert [item.title for item in outline.items] == ["抓好培训"]
    assert [target.amount for target in outline.targets] == [600]


def test_a_cover_note_and_page_numbers_are_kept_but_propose_nothing():
    text = (
        "关于印发《工作要点》的通知\n各村妇联：\n现将《工作要点》印发给你们，请贯彻落实。\n"
        "湖镇妇联\n2026 年 1 月 20 日\n— 1 —\n湖镇妇联 2026 年\n工作要点\n今年抓好 12 项工作。\n"
        "1. 抓培训。举办培训班 2 期，\n第 2 页\n于 11 月 30 日前完成。\n2. 抓维权。\n- 3 -"
    )
    outline = read_text(text)
    assert [block.kind for block in outline.blocks[:8]] == [
        *["title", "addressee", "introduction", "signature", "date"],
        *["prose", "title", "introduction"],
    ]
    assert items(text) == [("抓培训", (None, 11)), ("抓维权", None)]
    assert (outline.years.first, [target.amount for target in outline.targets]) == (2026, [2])


@pytest.mark.parametrize(
    "text",
    [
        "目　录\n第一章 目标\n第二章 任务\n第一章 目标\n1.走访家庭。\n第二章 任务\n2.举办讲座。",
        "一、2025年主要工作\n（一）培训妇女300人。\n二、2026年安排\n1、走访家庭。\n2、举办讲座。",
        "1、走访家庭。\n2、举办讲座。\n附件：1.任务分解表\n2.报名表",
        "1、走访家庭。\n2、举办讲座。\n本实施方案自3月1日起施行。",
        "一、工作目标\n走访家庭。\n二、举办讲座\n三、几点要求\n要高度重视。",
        "走访家庭。\n举办讲座。\n柳湾社区\n2026年1月5日",
        "⑴走访家庭；⑵举办讲座。",
        "1)走访家庭；2)举办讲座。",
        "第一条 走访家庭。见第二条。第二条 举办讲座。",
        "根据上级要求，做好今年工作。走访家庭。举办讲座。",
    ],
)
def test_only_the_work_of_a_plan_becomes_items(text):
    assert [title for title, _ in items(f"2026年工作计划\n{text}")] == ["走访家庭", "举办讲座"]


def test_a_sentence_that_heads_a_subsection_is_a_heading():
    text = "（一）加强教育。\n用好家长学校。\n（二）健全制度。\n1．走访家庭。\n（三）举办讲座。"
    assert [kind for kind, level, _ in shape(text) if level == 1] == ["heading", "heading", "prose"]


def test_a_phase_keeps_its_name_and_months():
    text = "1.1 第一阶段：宣传发动（1月—2月）\n召开动员会。\n1.2 第二阶段：总结\n评选先进。"
    assert items(text) == [("第一阶段：宣传发动（1月—2月）", (1, 2)), ("第二阶段：总结", None)]


def test_two_months_joined_by_a_full_stop_are_not_a_numbered_line():
    assert items("工作计划\n8月份\n走访家庭\n9.10月份\n举办讲座")[1] == ("举办讲座", (9, 10))


@pytest.mark.parametrize(
    ("cell", "months"),
    [
        *[("2026.10", (10, 10)), ("4.15-5.20", (4, 5)), ("2026.3—2026.6", (3, 6))],
        *[("2026-06-30前", (None, 6)), ("常年", (1, 12)), ("2026.13", None), ("1.5", None)],
    ],
)
def test_a_tables_time_column_may_hold_dates_in_digits(cell, months):
    assert items(f"工作内容\t完成时间\n走访家庭\t{cell}") == [("走访家庭", months)]


@pytest.mark.parametrize(
    ("sentence", "expected"),
    [
        ("调解纠纷 50 起", [(50, "调解纠纷", "exact")]),
        ("示范户≥50户", [(50, "示范户", "at_least")]),
        ("为80岁以上老人送餐200份", [(200, "80岁以上老人送餐", "exact")]),
        ("参与率比上年提高5个百分点", [(5, "参与率", "exact")]),
        ("志愿者发展到80人，年均增长20%", [(80, "志愿者", "exact"), (20, "志愿者", "exact")]),
        ("举办安全课堂，每周一期，共八期", [(8, "安全课堂", "exact")]),
        ("评选先进，书香家庭十户", [(10, "书香家庭", "exact")]),
        ("建立一支不少于15人的队伍", [(15, "队伍", "at_least")]),
        ("建立一支有责任心的队伍", []),
        ("按 1 万元/人救助", []),
        ("对于投入10万元以上的项目，优先支持", []),
        ("在全县 12 个乡镇宣传", []),
        ("服务辖区3200户家庭、4100名妇女", []),
    ],
)
def test_the_words_around_a_number_decide_whether_and_what_it_counts(sentence, expected):
    targets = read_text(f"1、{sentence}").targets
    assert [(target.amount, target.subject, target.bound) for target in targets] == expected


def test_a_deadline_on_its_own_line_dates_the_work_above_it():
    text = "工作计划\n1、走访家庭\n6月底前完成。\n2、举办讲座"
    assert items(text) == [("走访家庭", (None, 6)), ("举办讲座", None)]


def test_an_inserted_or_removed_row_keeps_merged_cells_whole():
    rows = ((Cell("3月", rows=2), Cell("走访")), (Cell(""), Cell("讲座")))
    table = stored_block("table", Block("table", "", rows=rows))
    add_row(table, 0)
    add_row(table, 2)
    assert [row[0]["rows"] for row in table["rows"]] == [3, 1, 1, 1]
    remove_row(table, 3)
    remove_row(table, 1)
    assert table == stored_block("table", Block("table", "", rows=rows))


def test_a_monthly_list_after_numbered_work_keeps_each_lines_own_month():
    text = (
        "工作计划\n1、抓阵地\n每月安排：\n三月 1.办运动会 2.宣传维权\n5月15日前后 评选家庭\n"
        "12月底 总结评比\n湖镇妇联\n二〇二六年元月"
    )
    assert items(text) == [
        *[("抓阵地", None), ("办运动会", (3, 3)), ("宣传维权", (3, 3))],
        *[("评选家庭", (5, 5)), ("总结评比", (12, 12))],
    ]
    assert shape(text)[1:3] == [("prose", 1, "1、"), ("heading", 1, "")]


def test_an_opening_clause_with_a_target_stays_in_the_title():
    assert items("1、在企业新建妇联15家，实现应建尽建。")[0][0].startswith("在企业新建妇联15家")


def test_a_target_for_each_school_is_marked_as_a_share():
    assert read_text("1、每校开课4次。").targets[0].qualifiers == ("每校",)
