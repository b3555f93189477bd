"""Parsing lines and pasted lists of people, and the matching rule.

``details(*words, ...)`` is the expected result for a line: the name and any other words, then the
recognised fields. CARD is the identity card number of a woman born on 1 January 1967. A record
matches only if it agrees with everything in the line; otherwise it is just a candidate.
"""

import random
from datetime import date

import pytest

from shared.people.details import PersonDetails, parse_person
from shared.people.lists import TooManyPeople, split_people
from shared.people.matching import match_person
from shared.refusal import Invalid

TODAY = date(2026, 11, 21)
PHONE = "+8613800138000"
CARD = "33060319670101118X"


def details(*words: str, **given: object) -> PersonDetails:
    return PersonDetails(words, **given)  # type: ignore[arg-type]


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("王 芳🌹", details("王芳")),
        ("王芳[玫瑰][Rose]", details("王芳")),
        ("王芳[请假]", details("王芳", "请假")),
        ("王芳➕1", details("王芳", "+1")),
        ("王芳 13800138000（妈妈电话）", details("王芳", phone=PHONE)),
        ("Mary Li 13800138000 (mum's phone)", details("Mary Li", phone=PHONE)),
        ("13800138000（妈妈电话）", details("妈妈", phone=PHONE)),
        ("朵朵妈妈电话13800138000", details("朵朵妈妈", phone=PHONE)),
        ("欧阳 娜娜", details("欧阳娜娜")),
        ("阿依古丽 • 买买提", details("阿依古丽·买买提")),
        ("王桂花，女，1962年", details("王桂花", sex="female", born="1962")),
        ("王桂花（女，62岁）", details("王桂花", sex="female", age=62)),
        ("王桂花+女+62+13800138000", details("王桂花", sex="female", age=62, phone=PHONE)),
        ("王桂花-女-62-13800138000", details("王桂花", sex="female", age=62, phone=PHONE)),
        ("王桂花+13800138000", details("王桂花", phone=PHONE)),
        ("62岁 王桂花", details("王桂花", age=62)),
        ("35\t蒋梅\t女", details("蒋梅", sex="female")),
        ("姓名：王芳 电话13800138000", details("王芳", phone=PHONE)),
        ("王芳 0575-85123456", details("王芳", phone="+8657585123456")),
        ("(010) 6512 3456", details(phone="+861065123456")),
        ("Mary Li f 62", details("Mary Li", sex="female", age=62)),
        ("Mary Li +852 9123 4567 f", details("Mary Li", sex="female", phone="+85291234567")),
        ("John F Smith m 1962.3", details("John F Smith", sex="male", born="1962-03")),
        ("O’Brien Mary", details("O'Brien Mary")),
        ("１３８ ００１３ ８０００", details(phone=PHONE)),
        ("+86 138-0013-8000", details(phone=PHONE)),
        ("1234 5678 9012", details(number="123456789012")),
        ("李雷 男 19620312", details("李雷", sex="male", born="1962-03-12")),
        ("李雷 1962年3月12日", details("李雷", born="1962-03-12")),
        ("王胜男 30", details("王胜男", age=30)),
        ("王芳 请假", details("王芳", "请假")),
        ("王芳 2人", details("王芳", "2人")),
        ("王芳 E12345678", details("王芳", "***")),
        (f"杨梅{CARD.lower()}", details("杨梅", sex="female", born="1967-01-01")),
        ("杨梅 330603 19670101 118X", details("杨梅", sex="female", born="1967-01-01")),
        ("杨梅 330603670101118", details("杨梅", sex="female", born="1967-01-01")),
    ],
)
def test_a_line_is_parsed_into_a_persons_details(line: str, expected: PersonDetails) -> None:
    assert parse_person(line, TODAY) == expected


@pytest.mark.parametrize(
    "line",
    [
        *("", "女", "62岁", CARD, "王" * 201, "王芳 女 男", "王芳 30 40", "王芳 30岁 1962年"),
        *("王芳 1380013800", "王芳 1962-02-30", "王芳 2030", "王芳 13800138000 13900139000"),
        *(f"杨梅 男 {CARD}", f"杨梅 {CARD[:-1]}1", f"杨梅 {CARD[1:]}"),
    ],
)
def test_unreadable_or_contradictory_lines_are_refused(line: str) -> None:
    with pytest.raises(Invalid) as error:
        parse_person(line, TODAY)
    assert "19670101" not in str(error.value)


def test_numbering_order_and_separators_change_nothing() -> None:
    rng = random.Random(1)
    expected = details("杨梅", sex="female", age=59, born="1967-01-01", phone=PHONE)
    for _ in range(500):
        marker = rng.choice(
            ["", "1.", "12. ", "3、", "（4）", "⑤", "6️⃣", "35\t", "７．", "86 ", "八、"]
        )
        parts = rng.sample(["杨梅", "女", "59岁", CARD, rng.choice(["138 0013 8000", PHONE])], 5)
        line = marker + rng.choice(" \t，、/；\u3000").join(parts)
        assert parse_person(line, TODAY) == expected, line


@pytest.mark.parametrize(
    ("text", "lines", "ignored"),
    [
        (
            "#接龙\n1.15 包饺子\n例 张三\n\n1. 王芳\n2. \n李梅",
            ["1. 王芳", "李梅"],
            ["#接龙", "1.15 包饺子", "例 张三"],
        ),
        ("李梅\n1. 王芳、赵兰", ["李梅", "王芳", "赵兰"], []),
        ("序号\t姓 名\t性别\t时长\n1\t王芳\t女\t8", ["王芳\t女"], ["序号", "时长"]),
    ],
)
def test_a_pasted_list_is_split_into_people_and_ignored_text(
    text: str, lines: list[str], ignored: list[str]
) -> None:
    pasted = split_people(text, limit=3, field_name="people")
    assert (pasted.lines, pasted.ignored) == (lines, ignored)


def test_a_list_over_the_limit_is_refused() -> None:
    with pytest.raises(TooManyPeople):
        split_people("王芳\n" * 4, limit=3, field_name="people")


@pytest.mark.parametrize(
    ("line", "is_match"),
    [
        ("王芳 女 46 13800138000 100000000001", True),
        ("王芳 47岁", True),
        ("王芳 1980.5", True),
        *((f"王芳 {other}", False) for other in ("男", "15", "1981", "13900139000", "请假", "+1")),
        ("王芳 100000000002", False),
        ("小雨 13800138000", False),
    ],
)
def test_a_record_matches_only_if_every_given_detail_agrees(line: str, is_match: bool) -> None:
    record = {"name": "王芳", "number": "100000000001", "phone": PHONE}
    record |= {"sex": "female", "birth_date": "1980-05-04"}
    match = match_person(parse_person(line, TODAY), [record], TODAY)
    assert (match.person, list(match.candidates)) == (
        (record, []) if is_match else (None, [record])
    )
