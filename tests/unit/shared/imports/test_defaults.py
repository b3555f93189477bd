"""A value that no cell gives is shown, and whatever may contradict a row is proposed."""

import random

import pytest

from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.organisations import OrganisationNames
from shared.imports.review.listing import label_answers, list_choices
from tests.unit.shared.imports.test_likely_answers import (
    COMMITTEE,
    FAMILIES,
    HOURS,
    ON_PAGE,
    PEOPLE,
    PHONE,
    first_round,
)
from tests.unit.volunteers.earlier_hours.test_built_hours import csv

NAMES = ("王兰", "李梅", "周红")
TREE = [
    {"_id": path[-2], "path": path, "name": name, "code": None, "status": "active"}
    for path, name in (("/t/", "青山镇"), ("/t/a/", "青禾村妇联"), ("/t/b/", "红星村妇联"))
]
VILLAGES, FAMILY = ("青禾", "红星村"), {"类别": "低保", "建档依据": "本人同意"}
NOISE = {"尺码": "SML", "得分": ("80", "95"), "是否党员": "是否"}


def review(importer, table, *choices):
    mapping, places = add_choices(None, Choices.combine(choices)), OrganisationNames(TREE, "t")
    options = {"interpret": importer[1], "places": places, **ON_PAGE}
    result = extract_table(importer[0], mapping, ("a", csv(table)), **options)
    return result, [tick for card in result.proposals for tick in card.ticks]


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
        (PEOPLE, "村别,姓名|青禾村,王兰|,李梅", "同上一行"),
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


def test_an_answer_is_listed_once_and_an_unused_twin_by_its_whole_heading():
    table = f"服务对象,,爱心妈妈,,时长|姓名,电话,姓名,电话,|李梅,13900139000,王兰,{PHONE},2"
    [question] = first_round(HOURS, table)[0].problem.questions
    saved, _ = first_round(HOURS, table, choices := question.options[0].choices)
    listed = list_choices(choices, saved, HOURS[0], label_answers([question.to_json()], choices))
    assert sum(question.zh in choice["zh"] for choice in listed) == 1
    other, _ = first_round(HOURS, table, question.options[1].choices)
    assert "爱心妈妈 / 姓名 (C)" in other.unused.values()
