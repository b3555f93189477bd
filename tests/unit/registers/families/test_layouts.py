"""Offices' layouts of households give the true families, or a question.

``read`` takes sheets as (name, rows, merged ranges) and returns the families as the import would
store them, or raises the refusal. Unless a test says otherwise, every family is on a low income.
"""

import io
import json
from collections import defaultdict
from datetime import date
from functools import partial
from random import Random

import pytest
from xlsxwriter import Workbook

from services.registers.casework.families.cases.sheets.columns import COLUMNS
from services.registers.casework.families.cases.sheets.households import Households
from services.registers.casework.families.cases.sheets.interpret import interpret
from services.registers.casework.families.cases.sheets.people import build_family
from services.registers.casework.families.domain import children_of, complete_people
from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.refusal import Refusal
from tests.integration.registers.families.village import identity_number

TODAY = date(2026, 9, 28)
USUAL = {"types": "低收入", "consent": "履行法定职责"}
CHILD, ELDER = identity_number("20150607"), identity_number("19500102", 1)


def read(*sheets, constants=USUAL, choices=None):
    out = io.BytesIO()
    with Workbook(out, {"in_memory": True}) as book:
        for name, rows, merges in sheets:
            sheet = book.add_worksheet(name)
            for top, bottom, column in merges:
                sheet.merge_range(top, column, bottom, column, "")
            for number, row in enumerate(rows):
                sheet.write_row(number, 0, row)
    mapping = json.dumps({"constants": constants}).encode()
    mapping = add_choices(mapping, choices) if choices else mapping
    file, parser = ("a.xlsx", out.getvalue()), RowParser(COLUMNS)
    table = extract_table(COLUMNS, mapping, file, interpret=partial(interpret, today=TODAY))
    households, groups = Households(), defaultdict(list)
    for parsed, problems in map(parser.parse, table.rows):
        for problem in problems:
            raise problem.error
        groups[households.key_of(parsed)].append(parsed)
    for rows in groups.values():
        households.check(rows[0])
    families = [build_family(rows, TODAY) for rows in groups.values()]
    for family in families:
        complete_people(family, TODAY)
    return families


def table(text, name="Sheet1"):
    return name, [line.split(",") for line in text.split()], []


def people(families, *details):
    """List each family's people, as their names followed by any of these details."""
    return [
        [
            " ".join(filter(None, (person[name] for name in ("name", *details))))
            for person in (family, *family["members"])
        ]
        for family in families
    ]


def generate_households(random):
    """Return households of (name, relation, birth, phone). Several heads are called 王芳."""
    households, names = [], iter(random.sample(range(0x4F00, 0x4FF0), 60))
    for index in range(random.randint(4, 8)):
        relations = ["户主", *random.sample(["配偶", "女儿", "儿子", "母亲"], random.randint(0, 3))]
        households.append([])
        for relation in relations:
            is_namesake = relation == "户主" and random.random() < 0.4
            name = "王芳" if is_namesake else f"李{chr(next(names))}"
            born = f"{1950 + index * 5 + len(households[-1])}-05" + random.choice(["", "-12"])
            phone = random.choice(["", f"+86138{random.randrange(10**8):08}"])
            households[-1].append((name, relation, born, phone))
    return households


def lay_out(households, random):
    """Write households in a random layout. Returns the sheets and a description of the layout."""
    mark = random.choice(["户号", "序号", "户主姓名", "家庭住址", "", "columns"])
    style = random.choice(["every", "first", "merged"]) if mark != "家庭住址" else "merged"
    has_relation = not mark or random.random() < 0.7
    division = random.choice(["none", "sheet", "section", "village"])
    details = ["姓名", "关系", "出生年月", "联系电话"]
    header = [mark or "备注", "姓名", "与户主关系" if has_relation else "其他", *details[2:]]
    if mark == "columns":
        header = ["户主姓名", *details[2:], *(f"成员{n}{d}" for n in (1, 2, 3) for d in details)]
    header += ["所在村"] * (division == "village")
    sheets, half = [], len(households) // 2
    parts = [households] if division == "none" else [households[:half], households[half:]]
    for village, part in zip(("青禾村", "红星村"), parts, strict=False):
        if division == "sheet" or not sheets:
            sheets.append((village, [header], []))
        _, rows, merges = sheets[-1]
        rows += [[f"{'一二'[village != '青禾村']}、{village}"]] * (division == "section")
        for number, (head, *others) in enumerate(part, 1):
            value = {"户主姓名": head[0], "家庭住址": f"东街{number}号", "": ""}.get(
                mark, str(number)
            )
            lines = [
                [value if person is head or style == "every" else "", *person]
                for person in (head, *others)
            ]
            if mark == "columns":
                cells = [head[0], *head[2:], *(cell for person in others for cell in person)]
                lines = [cells + [""] * (15 - len(cells))]
            elif style == "merged" and others:
                merges.append((len(rows), len(rows) + len(others), 0))
            rows += [line + [village] * (division == "village") for line in lines]
    is_plain = mark == "columns" or has_relation or (mark != "户主姓名" and style == "merged")
    return sheets, is_plain, (mark, style, has_relation, division)


@pytest.mark.parametrize("seed", range(6))
def test_any_layout_gives_the_true_families_or_a_question(seed):
    random = Random(seed)
    households = generate_households(random)
    truth = [
        [" ".join(filter(None, (name, born, phone))) for name, _, born, phone in household]
        for household in households
    ]
    for _ in range(25):
        sheets, is_plain, layout = lay_out(households, random)
        try:
            families = read(*sheets)
        except Refusal as error:
            if is_plain or not error.questions:
                pytest.fail(f"{layout}: {error}")
            continue
        for family, household in zip(families, households, strict=False):
            family["phone"] = (
                household[0][3] and family["phone"]
            )  # or else a member's is the contact
        assert people(families, "birth_date", "phone") == truth, layout


@pytest.mark.parametrize(
    "text",
    [
        f"儿童姓名,儿童身份证号,户主姓名,户主身份证号 林小雨,{CHILD},林大山,{ELDER}",
        f"户主姓名,身份证号,儿童姓名,身份证号 林大山,{ELDER},林小雨,{CHILD}",
        f"户主姓名,户主身份证号,姓名,身份证号 林大山,{ELDER},林小雨,{CHILD}",
        f"姓名,监护人,监护人身份证号,身份证号 林小雨,林大山,{ELDER},{CHILD}",
        f"儿童姓名,出生日期,身份证号,父亲姓名,身份证号 林小雨,2015.6,{CHILD},林大山,{ELDER}",
        f"序号,儿童信息,,户主信息, ,姓名,身份证号,姓名,身份证号 1,林小雨,{CHILD},林大山,{ELDER}",
    ],
)
def test_a_child_is_filed_under_her_own_name_and_number(text):
    assert people(read(table(text)), "identity_number") == [[f"林小雨 {CHILD}", f"林大山 {ELDER}"]]


def test_parents_and_heads_beside_a_child_are_adults_with_their_own_phones():
    [family] = read(
        table(
            "儿童姓名,出生日期,户主姓名,父亲姓名,父亲电话,母亲姓名,母亲电话 "
            "林小雨,2015-06-07,林老根,林大山,13800000001,赵梅,13800000002 "
            "林小雪,2017-01-02,林老根,林大山,13800000001,赵梅,13800000002"
        )
    )
    assert people([family], "relation", "phone") == [
        [
            "林小雨",
            "林小雪",
            "林老根 户主",
            "林大山 父亲 +8613800000001",
            "赵梅 母亲 +8613800000002",
        ]
    ]
    assert [child["name"] for child in children_of(family, TODAY)] == ["林小雨", "林小雪"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("户主姓名,成员姓名,关系 韩梅,施军,配偶 韩梅,施雨,女儿 邵兰,,", "韩梅 施军 施雨/邵兰"),
        ("户主姓名,成员姓名,关系 韩梅,施军,配偶 ,施雨,女儿 邵兰,,", "韩梅 施军 施雨/邵兰"),
        ("姓名,是否户主 韩梅,是 施军,否 邵兰,是", "韩梅 施军/邵兰"),
        ("户主,家庭成员 韩梅,施军（配偶）、施雨 邵兰,", "韩梅 施军 施雨/邵兰"),
        ("户主姓名,姓名,关系,姓名,关系 韩梅,施军,配偶,施雨,女儿", "韩梅 施军 施雨"),
        ("户号,姓名,关系 1,韩梅,户主 2,邵兰,户主 1,施军,配偶", "韩梅 施军/邵兰"),
        (
            "户号,姓名,关系 1,韩梅,户主 2,邵兰,户主 1,王芳,户主 2,施军,配偶 2,赵梅,户主",
            "韩梅/邵兰/王芳/施军 赵梅",
        ),
        ("户号,姓名,关系 1,韩梅,户主 2,邵兰,户主 1,施军,配偶 1,王芳,户主", None),
        ("姓名,与户主关系 林小雨,孙女 童小军,儿子", "林小雨/童小军"),
        ("姓名,与户主关系 施军,配偶 韩梅,户主 李强,配偶 邵兰,户主", None),
        ("户主姓名,姓名 王芳,施军 邵兰,邵兰 王芳,李强", None),
        (
            "儿童姓名,户主姓名,住址 林小雨,王芳,东街1号 童小军,王芳,西街2号",
            "林小雨 王芳/童小军 王芳",
        ),
        ("序号,姓名 1,韩梅 2,邵兰 3,王芳 4,赵梅 ,施军", None),
        ("姓名,配偶姓名,出生日期 韩梅,施军,1960-01-02", None),
        ("户主姓名,家庭人口,住址 韩梅,3,东村 邵兰,2,东村", "韩梅/邵兰"),
        (
            "姓名,住址,性别,民族,健康状况 韩梅,东村1号,女,汉族,一般 施兰,西村2号 邵兰",
            "韩梅/施兰/邵兰",
        ),
    ],
)
def test_households_are_found_or_asked_about(text, expected):
    if expected:
        assert "/".join(map(" ".join, people(read(table(text))))) == expected
        return
    with pytest.raises(Refusal) as refusal:
        read(table(text))
    assert refusal.value.questions


def test_a_chinese_numeral_that_ends_a_heading_is_no_part_of_the_relation():
    sheet = table("户主姓名,成员姓名一,成员姓名二 韩梅,施军,施雨")
    assert people(read(sheet), "relation")[0][1:] == ["施军", "施雨"]


def test_a_relative_under_a_skipped_head_does_not_join_the_household_above():
    sheet = table("姓名,与户主关系 韩梅,户主 邵兰,户主 施军,配偶")
    with pytest.raises(Refusal, match="rows 2 and 4 are one household"):
        read(sheet, choices=Choices(rows={"3": "skip"}))


def test_one_answer_places_all_rows_without_a_number():
    sheet = table("户号,姓名 1,韩梅 ,施军 2,邵兰 ,李强")
    with pytest.raises(Refusal) as refusal:
        read(sheet)
    [question] = refusal.value.questions
    together, apart = (people(read(sheet, choices=option.choices)) for option in question.options)
    assert (together, len(apart)) == ([["韩梅", "施军"], ["邵兰", "李强"]], 4)


@pytest.mark.parametrize(
    ("sheet", "types"),
    [
        (
            table("姓名,类别 甲,农村留守儿童、孤儿/残疾儿童"),
            ["left_behind", "orphan", "disabled_child"],
        ),
        (table("姓名,类别 甲,低保对象、特困供养人员"), ["low_income", "destitute"]),
        (table("姓名,是否低保,是否残疾,单亲 甲,是,否,√"), ["low_income", "single_parent"]),
        (table("2026年农村留守儿童花名册 姓名,性别 甲,女"), ["left_behind"]),
        (table("姓名,性别 甲,女", "空巢老人"), ["elderly"]),
    ],
)
def test_situations_are_read_from_cells_ticks_and_captions(sheet, types):
    assert read(sheet, constants={"consent": "duty"})[0]["types"] == types


@pytest.mark.parametrize(
    "text",
    ["姓名,类别 甲,监测户", "留守和困境儿童台账 姓名,性别 甲,女", "户号,姓名,性别 1,甲,女"],
)
def test_an_unknown_or_missing_situation_is_answered_with_one_click(text):
    with pytest.raises(Refusal) as refusal:
        read(table(text), constants={"consent": "duty"})
    [question] = refusal.value.questions
    [family] = read(table(text), constants={"consent": "duty"}, choices=question.options[0].choices)
    assert family["types"] == ["single_parent"]


@pytest.mark.parametrize(
    ("text", "children"),
    [
        ("户号,姓名,年龄 1,何月娥,78 1,何小雨,9 1,何大山,不详", ["何小雨", "何大山"]),
        ("户号,姓名,年龄（岁） 1,何月娥,18 1,何小雨,18虚岁", ["何小雨"]),
        ("户号,姓名,出生年月 1,何月娥,78岁 1,何小雨,9岁", ["何小雨"]),
        ("姓名,年龄,成员1姓名,成员1年龄 何小雨,9,何月娥,78", ["何小雨"]),
        ("姓名,母亲姓名,年龄 何小雨,何月娥,40", ["何小雨"]),
    ],
)
def test_an_age_settles_who_is_a_child_without_a_birth_date(text, children):
    [family] = read(table(text))
    assert [child["name"] for child in children_of(family, TODAY)] == children
    assert not any(person["birth_date"] for person in (family, *family["members"]))


def test_people_under_unknown_upper_headings_are_not_taken_for_the_heads_relatives():
    text = "户主,摸排人选,,住址,包保, ,姓名,电话,,姓名,电话 王大海,任彩娟,,东街,何静,"
    with pytest.raises(Refusal, match="Whom is a row about"):
        read(table(text))


@pytest.mark.parametrize("heading", ["现由谁照看", "抚养人", "看护人姓名", "其他"])
def test_a_carer_is_asked_about_and_her_relation_is_not_the_fathers(heading):
    text = f"学生,父亲,{heading},关系\n樊悦,樊军,樊丽,姑姑\n田浩,田勇,田勇,父亲"
    mapping, file = json.dumps({"constants": USUAL}).encode(), ("a.csv", text.encode())
    options = {"interpret": partial(interpret, today=TODAY), "for_review": True}
    found = extract_table(COLUMNS, mapping, file, **options)
    assert not [t for card in found.proposals for t in card.ticks if "姑姑 →" in t.zh]
    [question] = found.problem.questions
    if heading != "其他":
        family, _ = read(table(text), choices=question.options[0].choices)
        assert people([family], "relation") == [["樊悦", "樊军 父亲", "樊丽 姑姑"]]
        assert (children_of(family, TODAY), family["guardian"]) == ([family], "樊丽")
