"""The reader gives each name of a rota its own days and shifts, or says what is open."""

import re

import pytest

from services.activities.staffing.duties.domain.rota_days import Calendar
from services.activities.staffing.duties.domain.rotas import NotPlaced
from shared.rotas.reading import MAX_LINE_LENGTH, RotaTooLarge, read_pasted_rota, read_rota
from shared.spreadsheets.sheets import Line, Sheet
from tests.unit.shared.rotas.layouts import LAYOUTS, PEOPLE, build_sheet


def describe(turns):
    calendar = Calendar({"read_for": "2026-11", "answers": {}}, [turn.slot for turn in turns])
    described = []
    for turn in turns:
        try:
            days = [calendar.check_weekday(turn.slot, day) for day in calendar.list_days(turn.slot)]
            when = ",".join(re.sub("^2026-11-0?", "", str(day)) for day in days)
        except NotPlaced as reason:
            when = reason.issue.kind
        notes = [turn.is_off and "off", turn.role, turn.mark and f"mark={turn.mark}"]
        notes.append(turn.remark and turn.role != "signer" and "remark")
        notes.append(any(text.needs_days for text in turn.unused) and "ticks")
        described.append(" ".join(filter(None, [turn.name, when, *turn.slot.shifts, *notes])))
    return described


@pytest.mark.parametrize("name", LAYOUTS)
def test_a_layout_gives_exactly_its_turns(name):
    text, turns, merges = LAYOUTS[name]

    assert describe(read_rota([build_sheet(text, merges)], PEOPLE).turns) == turns.split("; ")


def test_an_office_that_knows_nobody_gets_the_same_names():
    text, turns, merges = LAYOUTS["two blocks side by side"]

    assert describe(read_rota([build_sheet(text, merges)], []).turns) == turns.split("; ")


def test_each_sheet_has_its_own_month_and_names_its_cells():
    sheets = [build_sheet("日期|姓名\n2|沈桂芳", name=name) for name in ("11月", "12月")]

    turns = read_rota(sheets, PEOPLE).turns

    assert describe(turns) == ["沈桂芳 2", "沈桂芳 2026-12-02"]
    assert [turn.where for turn in turns] == ["11月!B2", "12月!B2"]


def test_a_sheet_may_be_named_after_its_day():
    sheet = build_sheet("11月值班表\n时段|姓名\n上午|沈桂芳", name="周二")

    assert describe(read_rota([sheet], PEOPLE).turns) == ["沈桂芳 3,10,17,24 上午"]


def test_posts_villages_and_phone_endings_are_kept_but_no_whole_number():
    text = "日期\t妇女之家\t儿童之家\n11月2日\t王芳(桥头村)\t王芳 13700010042 换 330603197503120021"

    first, second = read_pasted_rota(text, PEOPLE).turns

    assert (first.venue, first.hint) == ("妇女之家", "桥头村")
    assert (second.venue, second.hint, second.remark) == ("儿童之家", "0042", "王芳 … 换 …")


@pytest.mark.parametrize(
    "sender",
    [
        *("桥头-王芳 2026-10-30 19:40:05", "王芳 2026年10月30日 19:42", "王芳  10/30 19:42"),
        *("王芳 19:42", "王芳 昨天 下午7:40", "王芳 星期五 7:42 PM", "王芳(10-30 19:42):"),
        *("王芳\n2026年10月30日 19:42", "王芳:\n10-30 19:42", "王芳:", "[2026/10/30 19:42] 王芳:"),
        *("2026-10-30 19:42:05 王芳", "————— 2026-10-30 —————\n王芳 19:42"),
    ],
)
def test_a_sender_and_her_time_are_no_turn(sender):
    turns = read_pasted_rota(f"{sender}\n11月2日 沈桂芳\n11月3日我请假", PEOPLE).turns

    assert describe(turns) == ["沈桂芳 2", "王芳 3 off"]


def test_a_hidden_row_is_doubted():
    lines = [Line(1, ["日期", "姓名"]), Line(2, ["11月2日", "王芳"], hidden=True)]

    assert describe(read_rota([Sheet("", lines)], PEOPLE).turns) == ["王芳 2 hidden"]


def test_a_pasted_line_is_named_by_its_number():
    assert [turn.where for turn in read_pasted_rota("值班表\n\n2日 王芳", PEOPLE).turns] == ["3"]


@pytest.mark.parametrize("text", ["王" * (MAX_LINE_LENGTH + 1), "1、2、3日" * 60 + "王芳、" * 90])
def test_a_line_that_is_too_long_or_dense_is_refused(text):
    with pytest.raises(RotaTooLarge):
        read_pasted_rota(text, PEOPLE)


@pytest.mark.parametrize(
    ("key", "expected"),
    [
        ("△上午  ○下午  √全天  假=请假", "王芳 2 全天"),
        ("△=上午  ○=下午  √=全天  假=请假", "王芳 2 全天"),
        ("√全天 空白为休息", "王芳 2 全天"),
        ("√全天 假 请假", "王芳 2 mark=√"),
        ("√全天假=请假", "王芳 2 mark=√"),
    ],
)
def test_the_next_entry_of_a_key_never_turns_a_mark_into_leave(key, expected):
    sheet = build_sheet(f"11月值班表\n姓名|2|3|4\n王芳|√|假|\n说明：{key}")

    assert describe(read_rota([sheet], PEOPLE).turns) == [expected, "王芳 3 off"]


def test_the_first_month_may_be_written_as_yuan_yue():
    sheet = build_sheet("值班表\n（2027年元月）\n日期|姓名\n4日|王芳\n元月5日|陈元月")

    assert describe(read_rota([sheet], PEOPLE).turns) == ["王芳 2027-01-04", "陈元月 2027-01-05"]


@pytest.mark.parametrize("words", ["来不了的提前跟我说一声", "请假的联系我"])
def test_a_request_to_tell_the_sender_is_not_her_leave(words):
    turns = read_pasted_rota(f"王芳 2026/10/30 19:42\n11月2日 沈桂芳\n\n{words}", PEOPLE).turns

    assert describe(turns) == ["沈桂芳 2"]


@pytest.mark.parametrize(
    ("times", "shift"),
    [
        ("晚上8:00-次日6:00", "20:00-06:00"),
        ("下午5:30-次日8:30", "17:30-08:30"),
        ("下午2:00-17:00", "14:00-17:00"),
        ("晚上8:00-24:00", "20:00-00:00"),
        ("晚上8:00-6:00", "20:00-06:00"),
        ("晚上10点-12点", "22:00-00:00"),
        ("8:00-次日8:00", "08:00-08:00"),
    ],
)
def test_a_late_shift_ends_at_the_written_time(times, shift):
    assert describe(read_pasted_rota(f"11月2日 {times} 王芳", PEOPLE).turns) == [f"王芳 2 {shift}"]


@pytest.mark.parametrize(
    ("days", "day", "absent"),
    [
        ("11月28日-12月3日", "11月2日", []),
        ("11月28日-12月3日", "12月29日", []),
        ("11月2日-12月3日", "11月20日", ["王芳"]),
        ("11月28日-12月3日", "12月2日", ["王芳"]),
        ("12月28日-1月3日", "1月2日", ["王芳"]),
    ],
)
def test_a_stand_in_replaces_only_within_a_range_across_months(days, day, absent):
    turns = read_pasted_rota(f"{days} 王芳\n{day} 改成李娟", PEOPLE).turns

    assert [turn.name for turn in turns if turn.is_off] == absent


@pytest.mark.parametrize(
    ("cells", "shift"),
    [
        ("下午|2:00|5:00", "14:00-17:00"),
        ("下午|2:00|17:00", "14:00-17:00"),
        ("晚上|8:00|6:00", "20:00-06:00"),
        ("上午|11:00|1:00", "11:00-13:00"),
        ("上午|8:30|11:30", "08:30-11:30"),
        ("夜班|19:00|8:00", "19:00-08:00"),
    ],
)
def test_a_start_and_an_end_in_two_cells_are_read_as_in_one(cells, shift):
    sheet = build_sheet(f"日期|时段|开始|结束|值班人\n11月2日|{cells}|王芳")

    assert describe(read_rota([sheet], PEOPLE).turns) == [f"王芳 2 {shift}"]


def read_shifts(*rows):
    lines = [Line(number, row.split("|")) for number, row in enumerate(rows, 1)]
    turns = read_rota([Sheet("", lines)], ["郑红", "孙丽萍"]).turns
    return [(turn.name, *turn.slot.shifts) for turn in turns]


def test_a_name_is_found_before_one_more_character():
    shifts = read_shifts("日期|上午|备注", "5月11日|郑红|郑红外出，上午孙丽萍来")
    assert ("孙丽萍", "上午") in shifts


def test_short_words_for_shifts_are_read():
    assert read_shifts("4月7号郑红一整天") == [("郑红", "全天")]
    assert read_shifts("日期|上|下", "7月1日|郑红|孙丽萍") == [("郑红", "上午"), ("孙丽萍", "下午")]


@pytest.mark.parametrize(
    ("text", "names"),
    [
        ("11月2日：李桂 兰\n11月3日：欧阳 晓雪", ["李桂兰", "欧阳晓雪"]),
        ("11月2日 早 李桂 兰 王 芳", ["李桂兰", "王芳"]),
        ("11月2日：李 桂兰 王芳 欧阳　晓雪", ["李桂兰", "王芳", "欧阳晓雪"]),
    ],
)
def test_a_known_name_is_read_however_it_is_spaced(text, names):
    reading = read_pasted_rota(text, ["李桂兰", "欧阳晓雪", "王芳"])

    assert [turn.name for turn in reading.turns] == names
