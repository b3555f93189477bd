"""Text that the reader does not use is returned with exactly the turns that it governs."""

import pytest

from services.activities.staffing.duties.domain.stored_rotas import load_reading, store_reading
from shared.rotas.reading import read_rota
from tests.unit.shared.rotas.layouts import PEOPLE, build_sheet

TABLE = "日期|值班人\n11月2日|王芳\n11月3日|李娟"


def list_doubts(*sheets, own_names=()):
    """Return "name words" for each doubt, with "!" after one that is pressing."""
    reading = read_rota(sheets, PEOPLE, own_names)
    turns, unused_text = store_reading(reading)
    assert load_reading({"turns": turns, "unused_text": unused_text}) == reading
    return [
        f"{turn.name} {text.words}{'!' * text.is_pressing}"
        for turn in reading.turns
        if not turn.role
        for text in turn.unused
    ]


@pytest.mark.parametrize(
    ("text", "doubts"),
    [
        ("时间|值班人\n11月1日-14日（周末除外）|王芳\n11月15日|李娟", ["王芳 除外!"]),
        ("时间|值班律师\n每月最后一个周五|王芳\n每月第一个周三|李娟", ["王芳 最后一个!"]),
        ("每月最后一个周五：王芳\n周三：李娟", ["王芳 最后一个!"]),
        ("星期|上半月|下半月\n周一|王芳|李娟", ["王芳 上半月!", "李娟 下半月!"]),
        ("时间|周一|周二\n上旬|王芳|\n下旬||李娟", ["王芳 上旬!", "李娟 下旬!"]),
        ("上半月\n周一：王芳\n下半月\n周一：李娟", ["王芳 上半月!", "李娟 下半月!"]),
        ("日期|原值班人|调整后值班人\n11月2日|王芳|李娟", ["王芳 原!", "李娟 调整后!"]),
        ("日期|值班人|调整后值班人\n11月2日|王芳|李娟", ["王芳 值班人!", "李娟 调整后!"]),
        ("日期|值班人|驾驶员\n11月2日|王芳|李娟", ["李娟 驾驶员"]),
        ("日期|值班人|备注\n11月2日|王芳|仅上午\n11月3日|李娟|无", ["王芳 仅上午!"]),
        (
            f"11月值班表（作废）\n{TABLE}\n11月值班表\n日期|值班人\n2日|文明",
            ["王芳 作废!", "李娟 作废!"],
        ),
        (f"{TABLE}\n注：11月3日暂停，有事联系沈桂芳", ["李娟 暂停 有事!"]),
        (f"{TABLE}\n注：雨天取消", []),
        (f"{TABLE}\n注：王芳下旬外出", ["王芳 下旬外出!"]),
        (f"青禾镇妇联2026年11月巾帼志愿者排班表\n{TABLE}\n注：请提前十分钟到岗", []),
        (f"{TABLE}\n注：月底交值班记录", []),
        ("时间|值班人\n1、3、5周的周一|王芳", ["王芳 5周的!"]),
        ("11月上半月值班表\n星期|值班人\n周一|王芳", ["王芳 上半月!"]),
        (f"{TABLE}\n注：本表作废", ["王芳 本 作废!", "李娟 本 作废!"]),
        (f"{TABLE}\n注：下旬暂停", ["王芳 下旬暂停!", "李娟 下旬暂停!"]),
        ("时间|值班人\n从11月16日|王芳", ["王芳 从!"]),
        ("时间|值班人\n每周五、13日|王芳", ["王芳 每周五!"]),
        ("@所有人 姐妹们，11月值班安排如下[玫瑰]\n11月2日 王芳", []),
        ("@所有人 姐妹们，11月值班安排如下[作废]\n11月2日 王芳", ["王芳 作废!"]),
        ("时间|值班人\n11月20日以后|王芳", ["王芳 以后!"]),
        ("姓名|周一|备注\n王芳|√|隔周", ["王芳 隔周!"]),
        ("周一|周二\n王芳|\n11月9日不开门", ["王芳 不开门!"]),
        ("|上半月|\n星期|上午|下午\n周一|王芳|李娟", ["王芳 上半月!", "李娟 上半月!"]),
        ("序号|姓名|性别|所在村|值班日期\n1|王芳|女|桥头|11月2日", []),
    ],
)
def test_unused_words_make_the_turns_that_they_govern_doubtful(text, doubts):
    assert list_doubts(build_sheet(text)) == doubts


NOTES = (
    *("中午休息一小时", "不得无故取消值班", "下班关门关窗", "11月3日有上级检查", "不含午休"),
    *("本表自11月1日起执行", "以前的值班表作废", "王芳负责月底汇总", "除值班外还要打扫卫生"),
)
TITLES = ("11月上半月", "旧衣回收", "国庆放假", "休息日", "草原妇女微家", "停课期间", "草稿")
DAYS = (
    *("11月2日（雨天）", "11月2日（假期）", "11月2日（除夕）", "每周五（节假日除外）", "每逢周五"),
    *("从11月2日到11月6日", "仅周五", "每个周五", "11月2日至6日（共五天）", "11月上旬（2日-6日）"),
)
REMARKS = ("新人", "原村主任", "雨天带伞", "周一")
HEADINGS = ("实际值班人", "拟值班人员", "值班人（只填一人）", "调整后值班人")


@pytest.mark.parametrize(
    "text",
    [
        *(f"{TABLE}\n注：{note}" for note in NOTES),
        *(f"{title}值班表\n{TABLE}" for title in TITLES),
        *(f"日期|值班人\n{days}|王芳\n11月30日|李娟" for days in DAYS),
        *(f"日期|值班人|备注\n11月2日|王芳|{remark}\n11月3日|李娟|" for remark in REMARKS),
        *(TABLE.replace("值班人", heading) for heading in HEADINGS),
    ],
)
def test_a_text_that_agrees_with_the_turns_is_reported_but_not_pressing(text):
    reading = read_rota([build_sheet(text)], PEOPLE)

    assert {unused.is_pressing or unused.needs_days for unused in reading.unused} == {False}


def test_a_sheet_name_may_repeat_the_names_of_the_duty_and_its_office():
    sheet = build_sheet(TABLE, name="金家桥村11月护学岗值班表")

    assert list_doubts(sheet) != []
    assert list_doubts(sheet, own_names=["护学岗", "金家桥村妇联"]) == []


def test_each_version_of_a_sheet_can_be_left_out():
    old = build_sheet("日期|值班人\n11月2日|王芳", name="值班表")
    new = build_sheet("日期|值班人\n11月2日|李娟", name="值班表（新）")
    later = build_sheet("日期|值班人\n12月2日|文明", name="12月")

    assert list_doubts(old, new, later) == ["王芳 值班表!", "李娟 值班表(新)!"]


def test_a_merged_ditto_repeats_each_cell_above_it():
    sheet = build_sheet("日期|值班人员|\n11月2日|王芳|李娟\n11月3日|同上|", "B1:C1 B3:C3")

    assert [turn.name for turn in read_rota([sheet], PEOPLE).turns] == ["王芳", "李娟"] * 2


@pytest.mark.parametrize("post", ["咨询岗", "法律咨询", "审核岗"])
def test_a_post_is_no_signature(post):
    sheet = build_sheet(f"日期|{post}|引导岗\n11月2日|王芳|李娟")

    assert [turn.role for turn in read_rota([sheet], PEOPLE).turns] == ["", ""]


@pytest.mark.parametrize(
    ("text", "needs_days"),
    [
        ("时间|值班人\n每周五（13日除外）|王芳", True),
        ("时间|值班人\n周五（13日除外）|王芳", True),
        ("时间|值班人\n1日-14日（周末及节假日除外）|王芳", True),
        ("时间|值班人\n每月最后一个周五|王芳", True),
        ("每周五（13日除外）：王芳", True),
        ("每周五（13日除外）\n王芳", True),
        ("时间|值班人\n每周五（节假日除外）|王芳", False),
        ("时间|值班人\n11月2日（赶集）|王芳", False),
    ],
)
def test_a_text_that_contradicts_the_days_read_needs_ticked_days(text, needs_days):
    [turn] = read_rota([build_sheet(text)], PEOPLE).turns

    assert ([text.needs_days for text in turn.unused], turn.remark) == ([needs_days], "")


def test_a_ditto_may_also_stand_for_the_blank_cell_beside_it():
    sheet = build_sheet("日期|值班人员|\n11月2日|王芳|李娟\n11月3日|同上|", "B1:C1")
    turns = read_rota([sheet], PEOPLE).turns

    assert [(turn.name, turn.remark) for turn in turns[2:]] == [("王芳", ""), ("李娟", "同上")]


WEEKLY = "星期|值班人\n周一|王芳"


@pytest.mark.parametrize("joint", ["起，至", "起至", "开始，到", "，至"])
def test_a_start_and_an_end_are_a_range(joint):
    sheet = build_sheet(f"值班表（2027年1月4日{joint}1月22日）\n{WEEKLY}")
    [turn] = read_rota([sheet], PEOPLE).turns

    assert (turn.slot.first.day, turn.slot.last.day, turn.unused) == (4, 22, ())


@pytest.mark.parametrize(
    ("text", "name", "doubts"),
    [
        (f"值班表（1月4日起，1月22日止）\n{WEEKLY}", "", ["王芳 1月4日 1月22日 起 止"]),
        (f"值班表（1月4日-8日、1月18日-22日）\n{WEEKLY}", "", ["王芳 1月4日-8日 1月18日-22日"]),
        (f"值班表\n时间：1月4日、1月18日\n{WEEKLY}", "", ["王芳 1月4日 1月18日"]),
        (WEEKLY, "1月4日-22日", ["王芳 1月4日-22日"]),
        (f"{WEEKLY}\n注：1月4日起至22日", "", ["王芳 1月4日起至22日"]),
        ("1月值班表（周一至周五）\n日期|值班人\n4日-15日|王芳", "", ["王芳 周一至周五"]),
        (f"1月值班表（周一至周五）\n{WEEKLY}", "", []),
        ("1月4日（周一）值班表\n班次|值班人\n上午|王芳", "", []),
    ],
)
def test_days_that_were_recognised_but_govern_nothing_are_unused(text, name, doubts):
    assert list_doubts(build_sheet(text, name=name)) == doubts
