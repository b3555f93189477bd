"""A value that no cell gives is shown, and whatever may contradict a row is proposed."""

import random

import pytest

from services.registers.casework.families.cases.sheets.people import _situations
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_amounts
from shared.imports.choices import Choices
from shared.imports.parsing import RowParser
from shared.imports.review.listing import label_answers, list_choices
from shared.refusal import Invalid
from tests.unit.shared.imports.defaults_helpers import review
from tests.unit.shared.imports.likely_answers_helpers import (
    COMMITTEE,
    FAMILIES,
    HOURS,
    PEOPLE,
    PHONE,
    first_round,
)

NAMES = ("王兰", "李梅", "周红")
VILLAGES, FAMILY = ("青禾", "红星村"), {"类别": "低保", "建档依据": "本人同意"}
NOISE = {"尺码": "SML", "得分": ("80", "95"), "是否党员": "是否"}


def as_table(columns):
    return "|".join(map(",".join, zip(*columns, strict=True)))


@pytest.mark.parametrize(
    ("importer", "known", "field", "values"),
    [
        (PEOPLE, {"性别": "女"}, "organisation", VILLAGES),
        (PEOPLE, {"性别": "女"}, "language", ("英文", "中文")),
        (PEOPLE, {"身份证号": "330603197105011428"}, "residence_code", ("330106", "310101001")),
        (PEOPLE, {"监护人": "陈英"}, "guardian_relation", ("母亲", "奶奶")),
        (HOURS, {"时长": "2"}, "organisation", VILLAGES),
        (COMMITTEE, {"职务": "执委"}, "ordinal", ("第四届", "第五届")),
        (FAMILIES, FAMILY, "organisation", VILLAGES),
        (FAMILIES, FAMILY, "relation", ("户主", "本人")),
    ],
)
def test_a_default_is_shown_and_yields_to_a_column_under_any_heading(
    importer, known, field, values
):
    clean = [["姓名", *NAMES], *([heading, *[text] * 3] for heading, text in known.items())]
    result, ticks = review(importer, as_table(clean))
    assert ("第 2 行 王兰" in result.defaults[field][0], ticks) == (True, [])
    for rng in map(random.Random, range(8)):
        heading, *cells = [rng.choice(["其他", "来自", "身份", "备注"]), *rng.choices(values, k=3)]
        noise = [[name, *rng.choices(NOISE[name], k=3)] for name in rng.sample([*NOISE], 2)]
        columns = [*clean, *noise]
        columns.insert(rng.randint(0, len(columns)), [heading, *cells])
        result, ticks = review(importer, as_table(columns))
        [tick] = [tick for tick in ticks if tick.on.headings == {heading: field}]
        assert (tick.is_open, heading in result.unused) == (True, False)
        result, _ = review(importer, as_table(columns), tick.on)
        assert [row.field_map.text(field, row.cells) for row in result.rows] == cells
        assert field not in result.defaults


@pytest.mark.parametrize(
    ("importer", "table", "words"),
    [
        (PEOPLE, "姓名,通知|王兰,英文|李梅,中文", "语言"),
        (PEOPLE, "村别,姓名|青禾村,王兰|,李梅", "李梅未填村别，是否与上一行相同（青禾村）？"),
        (PEOPLE, "姓名,性别|王兰,女|二、外出人员|李梅,女", "外出人员"),
        (COMMITTEE, "执委名单|主席：王兰|姓名,民族|王兰,汉", "主席：王兰"),
        (COMMITTEE, "姓名,职务,调整后|王兰,执委,主席", "调整后 主席"),
        (FAMILIES, "低保家庭名单|姓名,建档依据,认定|王兰,本人同意,特困", "认定 特困"),
        (HOURS, "姓名,时长,实到|王兰,4,4|李梅,4,2.5", "实到 2.5"),
        (HOURS, "姓名,日期,时长|王兰,3月5日,2|李梅,3月6日,2|注：3月6日下雨", "下雨"),
        (HOURS, "“清洁家园”活动签到表|姓名,时长|王兰,2", "“清洁家园” → 活动名称"),
        (HOURS, "姓名,到岗,离岗,马甲号|王兰,8:30,11:00,11|李梅,8:30,11:00,12", "到岗 8:30"),
    ],
)
def test_a_contradiction_is_in_the_card_of_meanings_until_it_is_answered(importer, table, words):
    result, ticks = first_round(importer, table)
    assert (result.problem, [card.key for card in result.proposals]) == (None, ["meanings"])
    [tick] = [tick for tick in ticks if words in tick.zh]
    for choices in (tick.on, tick.off):
        assert tick not in first_round(importer, table, choices)[1]


def test_a_signature_says_nothing_about_its_row():
    assert review(PEOPLE, "姓名,性别|王兰,女|填表人：王兰")[1] == []


def test_a_void_row_is_held_although_its_column_is_proposed():
    result, _ = review(PEOPLE, "姓名,备注|王兰,青禾村|李梅,作废")
    assert result.rows[1].doubts


@pytest.mark.parametrize("count", [20, 150])
def test_any_number_of_remarks_is_decided_in_one_round(count):
    table = "姓名,时长,备注" + "".join(f"|王兰,2,早走{n}分" for n in range(count)) + "|李梅,2,作废"
    _, ticks = first_round(HOURS, table)
    saved, later = first_round(
        HOURS, table, Choices.combine(t.on if t.is_on else t.off for t in ticks)
    )
    assert (len(ticks), len(saved.rows), later) == (min(count, 100) + 1, count, [])


@pytest.mark.parametrize("unit", ["minutes", "分钟"])
def test_a_unit_is_listed_in_the_readers_language(unit):
    choices = Choices(units={"时长": unit})
    saved, _ = first_round(HOURS, "姓名,时长|王兰,90", choices)
    [listed] = list_choices(choices, saved, HOURS[0], {})
    assert (listed["zh"], listed["en"]) == ("“时长”的单位：分钟", "“时长” is in minutes")


def test_an_answer_is_listed_once_and_an_unused_twin_by_its_whole_heading():
    table = f"服务对象,,爱心妈妈,,时长|姓名,电话,姓名,电话,|李梅,13900139000,王兰,{PHONE},2"
    [question] = first_round(HOURS, table)[0].problem.questions
    saved, _ = first_round(HOURS, table, choices := question.options[0].choices)
    listed = list_choices(choices, saved, HOURS[0], label_answers([question.to_json()], choices))
    assert sum(question.zh in choice["zh"] for choice in listed) == 1
    other, _ = first_round(HOURS, table, question.options[1].choices)
    assert "爱心妈妈 / 姓名 (C): 王兰 (C3)" in other.unused.values()


def parsed(importer, result):
    rows, problems = zip(*map(RowParser(importer[0]).parse, result.rows), strict=True)
    assert not any(problems)
    return rows


@pytest.mark.parametrize(
    ("heading", "changes"),
    [
        ("扣减", {"0.5": -30, "1": -60}),
        ("扣除时长", {"半小时": -30, "0:45": -45}),
        ("迟到分钟", {"3": -3, "20": -20}),
        ("午休", {"30": -30, "90": -90}),
        ("休息", {"12:00-13:00": -60}),
        ("加时", {"1": 60, "0.5": 30}),
        ("中途外出", {"1.5": -90, "20分钟": -20}),
    ],
)
def test_a_column_changes_the_hours_only_once_it_is_accepted(heading, changes):
    sources = [{"时长": "6"}, {"时长(分钟)": "360"}, {"签到时间": "8:00", "签退时间": "14:00"}]
    for rng in map(random.Random, range(10)):
        source = rng.choice(sources[:2] if heading in ("加时", "中途外出") else sources)
        cells = rng.sample([*rng.choices([*changes], k=2), rng.choice(["", "0", "/"])], 3)
        columns = [["姓名", *NAMES], *([name, *[text] * 3] for name, text in source.items())]
        columns.insert(rng.randint(1, len(columns)), [heading, *cells])
        [tick] = [t for t in review(HOURS, as_table(columns))[1] if heading in t.on.headings]
        for choices, applied in ((Choices(), {}), (tick.off, {}), (tick.on, changes)):
            rows = parsed(HOURS, review(HOURS, as_table(columns), choices)[0])
            minutes = [read_amounts(row)[0].minutes for row in rows]
            assert minutes == [360 + applied.get(cell, 0) for cell in cells]


@pytest.mark.parametrize("cell", ["系数 1.5", "折算比例 80%", "调整 -1"])
def test_any_small_number_beside_the_hours_is_shown(cell):
    [tick] = review(HOURS, "姓名,时长,{}|王兰,2,{}".format(*cell.split()))[1]
    assert (cell in tick.zh, tick.is_on) == (True, False)


@pytest.mark.parametrize("table", ["时长|3,王兰,2", "2023年1月,2023年2月|1,王兰,2,2"])
def test_an_impossible_deduction_is_refused_by_name(table):
    [row] = parsed(HOURS, review(HOURS, f"扣减,姓名,{table}", Choices({"扣减": "deductions"}))[0])
    with pytest.raises(Invalid) as refusal:
        read_amounts(row)
    assert "“扣减”" in refusal.value.text("zh")


@pytest.mark.parametrize(("importer", "known"), [(PEOPLE, {"性别": "女"}), (FAMILIES, FAMILY)])
def test_a_row_that_names_another_village_than_the_title_can_go_there(importer, known):
    for rng in map(random.Random, range(8)):
        other = rng.choice(["红星村3组", "青山镇红星村12号", "现住红星村女儿家"])
        cells = rng.sample([other, "青禾村1组", "青山镇东街5号"], 3)
        columns = [["姓名", *NAMES], [rng.choice(["住址", "去向"]), *cells]]
        columns += ([name, *[text] * 3] for name, text in known.items())
        table = f"青禾村名单|{as_table(columns)}"
        title, tick = (tick for tick in review(importer, table)[1] if tick.on.answers)
        for choices, home in ((tick.on, "b"), (tick.off, "a")):
            result, later = review(importer, table, title.on, choices)
            homes = [row.home for row in parsed(importer, result)]
            assert (homes, tick in later) == ([home if c == other else "a" for c in cells], False)


def test_a_row_that_names_another_village_than_its_section_is_asked_about():
    _, ticks = review(PEOPLE, "姓名,性别,住址|一、青禾村|王兰,女,红星村3组|李梅,女,青禾村1组")
    assert [tick.off.rows for tick in ticks if "≠" in tick.zh] == [{"3": "skip"}]


def test_a_phone_in_a_remark_or_a_note_is_masked():
    _, ticks = review(
        PEOPLE, f"姓名,性别,备注|王兰,女,|李梅,女,联系不上{PHONE}|注：王兰改用{PHONE}"
    )
    assert [PHONE in tick.zh for tick in ticks if tick.is_open] == [False, False]


@pytest.mark.parametrize("heading", ["其他", "兼有", "困难类别", "困难类型"])
def test_a_family_can_have_the_situations_of_two_columns(heading):
    table = f"姓名,建档依据,类别,{heading}|王兰,本人同意,低保,单亲、大病|李梅,本人同意,特困,"
    result, _ = review(FAMILIES, table)
    question = (result.problem.questions if result.problem else result.proposals)[0]
    rows = parsed(FAMILIES, review(FAMILIES, table, question.options[-1].choices)[0])
    situations = [{*_situations([row])} for row in rows]
    assert situations == [{"low_income", "single_parent", "illness"}, {"destitute"}]
