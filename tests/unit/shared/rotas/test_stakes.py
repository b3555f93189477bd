"""A rota's text holds a turn back only if its days are at stake. Other prose is only listed."""

import pytest

from shared.rotas.reading import read_rota
from tests.unit.shared.rotas.layouts import PEOPLE, build_sheet

DATED = "日期|值班人\n11月2日|王芳\n11月3日|李娟"
WEEKLY = "11月值班表\n周一|周二\n王芳|李娟"


def read(text):
    return read_rota([build_sheet(text)], PEOPLE)


def list_held(text):
    turns = [turn for turn in read(text).turns if not turn.role]
    return [turn.name for turn in turns if turn.unused or turn.remark or turn.is_off]


@pytest.mark.parametrize(
    ("text", "prose"),
    [
        (f"{{}}\n{DATED}", "防溺水巡河值班表"),
        (f"{{}}\n{DATED}", "寒假托管值班表"),
        (f"{{}}\n{WEEKLY}", "请查收"),
        (f"{WEEKLY}\n{{}}", "注:本表需加盖公章,表格不够可自行加页。"),
        (f"{WEEKLY}\n{{}}", "注:不得无故取消值班,中午休息一小时。"),
        (f"{WEEKLY}\n{{}}", "注:值班时间为周一至周五;有事提前请假。"),
        (f"{WEEKLY}\n{{}}", "注:最后离开的同志关好门窗"),
        (f"{WEEKLY}\n{{}}", "注:钥匙由王芳保管"),
        (f"{DATED}\n{{}}", "注:值班期限为11月1日至11月20日。"),
        (f"{DATED}\n{{}}", "注:" + "请保持室内整洁," * 40),
        ("姓名|1日|2日|备注\n王芳|√||{}\n李娟||√|", "表现积极"),
        ("姓名|1日|2日\n王芳|√|√\n{}", "注:√表示值班,○表示休息,涂改须经同意"),
        ("日期|值班人|主要任务\n11月2日|王芳|{}", "整理图书"),
    ],
)
def test_other_prose_is_listed_whole_and_holds_nobody(text, prose):
    assert list_held(text.format(prose)) == []
    assert prose in [unused.text for unused in read(text.format(prose)).unused]


@pytest.mark.parametrize(
    "line",
    [
        "值班期限：11月8日至11月20日",
        "11月8日至11月20日",
        "值班期限|11月8日至11月20日",
        "注：值班时间为11月8日至11月20日。",
        "注：值班时间为11月8日至11月20日，不得迟到。",
    ],
)
def test_a_period_under_a_weekly_rota_holds_the_days_outside_it_too(line):
    turns = read(f"{WEEKLY}\n{line}").turns

    assert [[text.days for text in turn.unused] for turn in turns] == [[()], [()]]


@pytest.mark.parametrize("line", ["截止11月20日", "自11月8日起执行", "有效期至11月20日"])
def test_the_edge_of_a_period_holds_every_day(line):
    turns = read(f"{WEEKLY}\n{line}").turns

    assert [turn.unused[0].days[0].weekdays for turn in turns] == [tuple(range(7))] * 2


def test_a_closure_holds_only_its_own_days():
    [text] = read(f"{WEEKLY}\n注：11月8日至11月20日闭馆。").turns[0].unused

    assert [(slot.first.day, slot.last.day) for slot in text.days] == [(8, 20)]


@pytest.mark.parametrize("line", ["青禾镇妇联\n2026年10月28日", "注：请准时\n妇联 2026年10月28日"])
def test_the_date_of_a_signature_holds_nobody(line):
    assert list_held(f"{WEEKLY}\n{line}") == []


@pytest.mark.parametrize("remark", ["闭馆", "装修", "借用会议室"])
def test_a_remark_holds_its_own_day(remark):
    assert list_held(f"日期|值班人|备注\n11月2日|王芳|\n11月3日|李娟|{remark}") == ["李娟"]


@pytest.mark.parametrize("merges", ["", "A2:A3"])
@pytest.mark.parametrize(
    ("remark", "held"),
    [
        ("闭馆", ["王芳", "李娟"]),
        ("装修", ["王芳", "李娟"]),
        ("停电，暂停开放", ["王芳", "李娟"]),
        ("请假", ["王芳"]),
    ],
)
def test_a_remark_about_a_day_holds_its_undated_rows(remark, held, merges):
    table = f"日期|值班人|备注\n11月2日|王芳|{remark}\n|李娟|\n11月3日|顾玉兰|\n|陶春梅|"
    turns = read_rota([build_sheet(table, merges)], PEOPLE).turns
    assert [turn.name for turn in turns if turn.unused or turn.remark or turn.is_off] == held


@pytest.mark.parametrize("word", ["休息", "闭馆", "装修", "春节放假"])
@pytest.mark.parametrize(
    "table",
    [
        "时间|周四|周五|周六\n上午|王芳|李娟|{}",
        "时间|周五|周六\n上午|王芳|{}",
        "日期|上午|下午\n11月2日|王芳|{}",
    ],
)
def test_a_word_under_another_day_or_shift_holds_nobody(table, word):
    assert list_held(table.format(word)) == []


@pytest.mark.parametrize(
    "text",
    [
        "11月15日-21日（周一休息）：王芳",
        "11月15日-21日：王芳（周一休息）",
        "周一至周五（周三休息）：王芳",
        "每周一（9日暂停）：王芳",
        "时间|值班人\n11月15日-21日（周一休息）|王芳",
    ],
)
def test_a_rest_day_within_a_period_needs_ticked_days(text):
    turns = read(text).turns

    assert turns
    assert all([unused.needs_days for unused in turn.unused] == [True] for turn in turns)


@pytest.mark.parametrize("rest", ["周末休息", "周六、周日休息", "周六闭馆"])
def test_rest_days_outside_her_weekdays_change_nothing(rest):
    [turn] = read(f"周一至周五（{rest}）：王芳").turns

    assert (turn.slot.weekdays, turn.unused, turn.remark) == ((0, 1, 2, 3, 4), (), "")


@pytest.mark.parametrize("value", ["3", "否", "×"])
def test_an_unknown_column_of_figures_or_marks_is_asked_about(value):
    assert list_held(f"日期|值班人|核定\n11月2日|王芳|{value}") == ["王芳"]


@pytest.mark.parametrize(
    ("table", "held"),
    [
        ("日期|值班人|人数\n11月2日|王芳、文明|2\n11月3日|李娟|1人", []),
        ("日期|值班人|人数\n11月2日|王芳|2\n|文明|\n11月3日|李娟|2", ["李娟"]),
        ("日期|带班领导|上午|下午|人数\n11月2日|文明|王芳|李娟|2", []),
        ("姓名|2日|3日|次数\n王芳|√|√|2\n李娟|√||2", ["李娟"]),
    ],
)
def test_a_count_holds_its_row_only_if_it_differs_from_what_was_read(table, held):
    assert list_held(table) == held


@pytest.mark.parametrize("order", ["{line}\n{rota}", "{rota}\n{line}"])
@pytest.mark.parametrize("rota", ["周五 王芳\n周六 李娟", "星期|值班人\n周五|王芳\n周六|李娟"])
@pytest.mark.parametrize("line", ["周一至周五", "值班时间：周一至周五 8:30-11:30", "周六无"])
def test_a_line_of_known_words_holds_the_weekdays_that_contradict_it(line, rota, order):
    friday, saturday = read(order.format(line=line, rota=rota)).turns

    assert not any(4 in slot.weekdays for text in friday.unused for slot in text.days)
    assert [5 in text.days[0].weekdays for text in saturday.unused] == [True]


@pytest.mark.parametrize(
    "text",
    [
        "时间|值班人\n11月2日-6日|王芳\n11月9日-13日|",
        "时间|值班人\n周一至周三|王芳\n周四至周六|",
        "11月2日-6日\n周二 王芳\n11月9日-13日\n周一 李娟\n周二：无",
        "值班表（2026年12月28日-2027年1月3日）\n12月28日 王芳\n1月2日 李娟",
        "11月3日 王芳\n11月3日 带班领导：无",
    ],
)
def test_a_period_or_a_vacancy_that_agrees_with_a_turn_does_not_hold_it(text):
    assert "王芳" not in list_held(text)


@pytest.mark.parametrize(
    ("title", "held"),
    [
        ("2026年11月农家书屋周末志愿值守表", ["李娟"]),
        ("2026年11月周一书屋值班安排", ["王芳"]),
        ("2026年11月书屋值班表（周六装修）", ["王芳", "李娟"]),
        ("2026年11月书屋值班表周六装修", ["王芳", "李娟"]),
        ("2026年11月书屋周六无值班表", ["王芳", "李娟"]),
        ("2026年11月书屋周六停电值班表", ["王芳", "李娟"]),
        ("11月农家书屋周末志愿值守表", ["王芳", "李娟"]),  # without a year, no weekday is known
    ],
)
def test_weekdays_in_a_rotas_name_hold_only_the_dates_on_other_weekdays(title, held):
    assert list_held(f"{title}\n日期|值班人\n11月7日|王芳\n11月9日|李娟") == held


@pytest.mark.parametrize(
    "line", ["周六无值班", "注：周六无值班", "周六无安排", "周六不值班", "周六闭馆", "周六装修"]
)
@pytest.mark.parametrize(
    "rota", ["11月6日 王芳\n11月7日 李娟", "11月6日\n王芳\n11月7日\n李娟", "周五 王芳\n周六 李娟"]
)
@pytest.mark.parametrize("order", ["{line}\n{rota}", "{rota}\n{line}"])
def test_a_line_about_a_weekday_holds_that_weekday(line, rota, order):
    saturday = read(order.format(line=line, rota=rota)).turns[-1]

    assert [[slot.weekdays for slot in text.days] for text in saturday.unused] == [[(5,)]]


def test_a_day_without_duty_holds_its_row_of_a_table():
    assert list_held(f"11月3日无值班\n{DATED}") == ["李娟"]


@pytest.mark.parametrize(
    ("text", "held"),
    [
        ("11月6日 无值班\n11月7日 王芳\n11月8日 无值班\n11月9日 李娟", []),
        ("周六上午：王芳\n周六下午：无值班", []),
        ("周六下午无值班\n11月7日 上午：王芳 下午：李娟", ["李娟"]),
    ],
)
def test_a_vacant_day_or_shift_holds_no_other(text, held):
    assert list_held(text) == held


@pytest.mark.parametrize("table", [DATED, "周一|周二\n王芳|李娟"])
@pytest.mark.parametrize("line", ["值班期限：11月1日至11月20日", "值班期限|11月1日至11月20日"])
def test_a_period_that_was_applied_holds_nobody(line, table):
    assert list_held(f"值班表\n{line}\n{table}") == []


@pytest.mark.parametrize("form", ["值班表\n{0}\n{1}", "值班表\n{1}\n{0}"])
def test_a_date_outside_the_period_is_held(form):
    assert "王芳" in list_held(form.format("值班期限：11月3日至11月20日", DATED))
