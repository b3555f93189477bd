"""Lists of volunteers, committee members and families give the right people, or a question."""

import json
from datetime import date
from functools import partial
from random import Random

import pytest

from services.registers.casework.families.cases.sheets import columns as families
from services.registers.casework.families.cases.sheets.interpret import interpret
from services.registers.records.committee.cases import importing as committee
from services.volunteers.core.registration.operations.columns import COLUMNS as VOLUNTEERS
from shared.imports.choices import Choices
from shared.imports.extraction import extract_table
from shared.imports.parsing import RowParser
from shared.imports.people import PERSON_COLUMNS
from shared.refusal import Refusal

IMPORTS = {
    "volunteers": (VOLUNTEERS, None),
    "committee": (committee.COLUMNS, committee.CommitteeImporter.interpret),
    "families": (families.COLUMNS, partial(interpret, today=date(2026, 9, 28))),
    "honours": (PERSON_COLUMNS, None),
}
LISTS = ("volunteers", "committee", "families")
HERS, OTHERS = "13800138000", "13900139000"
NO_CHOICES = Choices()


def read(kind, text, choices=NO_CHOICES):
    """Return each row as "name phone", and the proposals. ";" ends a line. Raises any refusal."""
    columns, interpreter = IMPORTS[kind]
    if kind == "families":
        choices |= Choices(constants={"types": "低收入", "consent": "duty"})
    mapping, file = json.dumps(choices.to_json()).encode(), text.replace(";", "\n").encode()
    table = extract_table(columns, mapping, ("a.csv", file), interpret=interpreter)
    people = []
    for row, problems in map(RowParser(columns).parse, table.rows):
        for problem in problems:
            raise problem.error
        people.append(f"{row.values['name']} {(row.values['phone'] or '')[-11:]}".strip())
    # Every list of families without ages is asked whether its people are adults.
    return people, [item for item in table.proposals if not _is_about_adults(item)]


def _is_about_adults(proposal):
    return bool(proposal.ticks) and all("adults in" in str(tick.on) for tick in proposal.ticks)


def accept(kind, text):
    """Take the first option of each question. Return the people and the number of questions."""
    choices = Choices()
    for count in range(4):
        try:
            return read(kind, text, choices)[0], count
        except Refusal as error:
            choices |= error.questions[0].options[0].choices
    pytest.fail("The questions do not end.")


@pytest.mark.parametrize("kind", IMPORTS)
def test_real_names_need_no_answer(kind):
    names = [
        "阿依古丽·买买提",
        "买买提 艾力",
        "扎西 卓玛",
        "白玛 卓嘎",
        "娜仁其其格",
        "玉罕",
        "乜丽",
    ]
    names += ["欧阳娜娜", "欧阳 文静", "张王 秀英", "王 芳", "马 晓 燕", "王和平", "李胜男"]
    names += ["Mary O'Neil", "Nguyễn Thị Hoa", "Li Na", "刘𬎆", "花无缺"]
    text = "姓名,手机号;" + ";".join(f"{name},{HERS}" for name in names)
    assert read(kind, text) == ([f"{name} {HERS}" for name in names], [])


@pytest.mark.parametrize("kind", IMPORTS)
def test_a_cell_that_is_not_one_name_is_asked_about(kind):
    nobody = [
        "空缺",
        "（暂缺）",
        "空 缺",
        "待定",
        "待补选",
        "3人",
        "王芳等5人",
        "青禾村妇联",
        "王*芳",
        "TBD",
    ]
    several = ["王芳、李梅", "王芳 李梅", "王芳/李梅", "王芳和李梅", "王 芳 李 梅", "Jo Li & Al Wu"]
    for name in (*nobody, *several, OTHERS):
        text = f"姓名,手机号;{name},{OTHERS};赵兰,{HERS}"
        assert accept(kind, text) == ([f"赵兰 {HERS}"], 1), name


@pytest.mark.parametrize("kind", IMPORTS)
def test_a_name_is_read_without_its_remark(kind):
    text = "姓名;杨丽（队长）;马兰(女，回族);王芳 副队长"
    assert read(kind, text) == (["杨丽", "马兰", "王芳"], [])
    with pytest.raises(Refusal, match="remark"):
        read(kind, text, Choices(answers={"remarks after names": "ask"}))
    assert read(kind, "姓名;1.杨丽;2.王芳")[0] == ["杨丽", "王芳"]
    assert accept(kind, f"姓名;杨丽（会开车）;王芳{HERS}") == (["杨丽", f"王芳 {HERS}"], 1)
    kept = ["杨丽"] if kind == "honours" else []  # an honour outlasts her leaving
    assert accept(kind, "姓名;杨丽（已退出）;王芳") == ([*kept, "王芳"], 1)


def test_a_register_keeps_the_distinction_of_namesakes():
    names = ["王芳（大）", "李梅（教师）", "李梅"]
    assert read("committee", ";".join(["姓名", *names])) == (names, [])


def test_a_doubted_name_can_be_confirmed():
    with pytest.raises(Refusal) as refusal:
        read("families", "姓名;王*芳")
    choices = refusal.value.questions[0].options[-1].choices
    assert read("families", "姓名;王*芳", choices)[0] == ["王*芳"]


@pytest.mark.parametrize("kind", LISTS)
@pytest.mark.parametrize("phone", ["138****8000", "138XXXX8000"])
def test_a_masked_number_is_left_out(kind, phone):
    assert read(kind, f"姓名,手机号;王芳,{phone}") == (["王芳"], [])


@pytest.mark.parametrize("kind", LISTS)
def test_a_rounded_number_is_refused_with_its_cause(kind):
    with pytest.raises(Refusal, match="rounded") as refusal:
        read(kind, "姓名,手机号;王芳,1.38E+10")
    assert refusal.value.field == "phone"


@pytest.mark.parametrize(
    ("kind", "text", "answers"),
    [
        ("volunteers", "姓名,手机号,身份证号;王芳,{0},330621********1234", 0),
        ("committee", "姓名,手机号,身份证号;王芳,{0},330621********1234", 0),
        ("honours", "序号,姓名,手机号;1,王芳,{0};公示说明,如有异议，请在公示期内反馈。", 0),
        ("volunteers", "姓名,电话,紧急联系人,关系,手机号;王芳,{0},李军,丈夫,{1}", 0),
        ("volunteers", "姓名,紧急联系人,紧急联系人电话,手机号;王芳,李军,{1},{0}", 0),
        ("volunteers", "姓名,曾用名,籍贯,手机号;王芳,王小芳,江苏,{0}", 0),
        ("volunteers", "姓名,年龄,电话,结对志愿者,手机号;孙桂英,82,{1},王芳,{0}", 1),
        ("volunteers", "队长,联系电话,姓名,电话;李梅,{1},王芳,{0}", 0),
        ("committee", "姓名,联系电话,联系执委,电话;孙桂英,{1},王芳,{0}", 1),
        ("committee", "执委姓名,电话,联系户姓名,联系电话;王芳,{0},孙桂英,{1}", 0),
        ("families", "姓名,出生年月,联系电话,结对儿童姓名,电话;韩梅,1975.06,{1},王芳,{0}", 1),
        ("families", "姓名,电话,儿童主任,联系电话;王芳,{0},韩梅,{1}", 0),
        ("families", "序号,爱心妈妈,,留守儿童,;,姓名,电话,姓名,电话;1,韩梅,{1},王芳,{0}", 0),
    ],
)
def test_the_first_options_lead_to_the_right_person(kind, text, answers):
    assert accept(kind, text.format(HERS, OTHERS)) == ([f"王芳 {HERS}"], answers)


@pytest.mark.parametrize("kind", LISTS)
def test_unrelated_columns_give_the_right_people_or_a_question(kind):
    random, phones = Random(kind), ["手机号", "联系电话", "电话", "联系方式"]
    seconds = ["紧急联系人", "推荐人", "包村干部", "网格员", "爱心妈妈", "帮扶责任人姓名", "姓名"]
    unrelated = {
        "状态": ["在岗", "外出"],
        "补贴（元）": ["100", "200"],
        "学历层次": ["高中", "文盲"],
    }
    for _ in range(100):
        names = random.sample(["王芳", "李秀兰", "欧阳娜娜", "阿依古丽·买买提"], 2)
        has_phone, second = random.random() < 0.6, random.choice(seconds)
        own = [["姓名", *names], *[[random.choice(phones), HERS, HERS]] * has_phone]
        other = [[second, *random.sample(["韩梅", "赵建国", "孙主任", "扎西", "玉罕"], 2)]]
        other.append([random.choice([*phones, f"{second}电话"]), OTHERS, OTHERS])
        columns = own + other if second == "姓名" or random.random() < 0.7 else other + own
        for heading in random.sample(list(unrelated), random.randint(0, 3)):
            columns.insert(random.randint(0, len(columns)), [heading, *unrelated[heading]])
        columns.insert(0, ["序号", "1", "2"])  # or equal halves would be two tables side by side
        text = ";".join(map(",".join, zip(*columns, strict=True)))
        assert accept(kind, text)[0] == [name + f" {HERS}" * has_phone for name in names], text


@pytest.mark.parametrize(
    ("text", "headings"),
    [
        ("村（社区）,姓名,职务;青禾,王芳,主席;红星,李梅,主席", {"村（社区）": "organisation"}),
        ("单位,姓名,职务;青禾村,王芳,主席;红星村,李梅,主席", {"单位": "organisation"}),
    ],
)
def test_a_column_that_says_more_than_the_title_is_proposed(text, headings):
    with pytest.raises(Refusal) as refusal:
        read("committee", text)
    assert refusal.value.questions[0].options[0].choices.headings == headings


def test_a_remark_that_holds_only_posts_is_proposed_as_the_post():
    [proposal] = read("committee", "执委名单;姓名,备注;王芳,主席;李梅,")[1]
    assert (proposal.options[0].choices.confirmed | proposal.options[0].choices.headings) == {
        "备注": "post"
    }


@pytest.mark.parametrize(
    "text",
    [
        f"片区,记录人,巾帼骨干,手机号;东片,李梅,王芳,{HERS}",
        f"姓名,电话,联系方式;王芳,0575-85123456,{HERS}",
    ],
)
def test_the_likeliest_column_is_offered_first(text):
    assert accept("honours", text)[0] == [f"王芳 {HERS}"]


@pytest.mark.parametrize("last", ["2.李梅", "2、李梅"])
def test_a_numbered_name_in_the_last_line_is_no_note(last):
    people = read("volunteers", f"姓名,手机号;王芳,{HERS};{last},;3.请各村核对后上报,")[0]
    assert people == [f"王芳 {HERS}", "李梅"]


@pytest.mark.parametrize(
    ("source", "lines"),
    [
        ("{A}{B}", "王,芳;空,缺;王,芳、李梅;杨,丽（已故）"),
        ({"in": "B", "after": "="}, "1,a:b=王芳;2,b=空缺;3,b=王芳、李梅;4,b=杨丽（已故）"),
    ],
)
def test_a_name_that_a_mapping_builds_is_checked(source, lines):
    mapping = json.dumps({"fields": {"name": source}}).encode()
    table = extract_table(VOLUNTEERS, mapping, ("a", f"A,B;{lines}".replace(";", "\n").encode()))
    assert [bool(row.doubts) for row in table.rows] == [False, True, True, True]
