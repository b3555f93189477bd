"""Reading a WeChat 接龙 as people really write it.

An expected entry is "name and details | role | village | remark", without its empty ending.
"""

import random
import re
from datetime import date

import pytest

from shared.imports.pasted import PastedCells, build_table
from shared.imports.reading.name_cells import bare_name, split_names
from shared.people.details import parse_person
from shared.people.group_note_lines import Entry
from shared.people.group_notes import (
    GroupNote,
    TextTooLong,
    read_group_note,
    replace_identity_numbers,
)
from shared.people.lists import TooManyPeople, split_people
from shared.people.names import is_full_name

ROLES = ("理发", "后勤", "量血压")
VILLAGES = ("红星村", "青禾村妇联", "东门社区")


def read(text: str) -> GroupNote:
    return read_group_note(text, ROLES, VILLAGES, limit=200, field_name="people")


def describe(entry: Entry) -> str:
    return "|".join((entry.written, entry.role, entry.village, entry.remark)).rstrip("|")


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("1. 王秀英 理发", ["王秀英|理发"]),
        ("2. 陈美娟-红星村", ["陈美娟||红星村"]),
        ("3. 刘建国 后勤 晚到半小时", ["刘建国|后勤||晚到半小时"]),
        ("4. 赵小红 13900001234", ["赵小红, 13900001234"]),
        ("5. 孙阿婆", ["孙阿婆"]),
        ("6、王秀英理发", ["王秀英|理发"]),
        ("7.红星村陈美娟后勤", ["陈美娟|后勤|红星村"]),
        ("8 青禾村 李芳 139 0000 1234", ["李芳, 139 0000 1234||青禾村妇联"]),
        ("9．李芳（青禾）（量血压）", ["李芳|量血压|青禾村妇联"]),
        ("⑩ 🌹张桂兰🌹 后勤组", ["张桂兰|后勤"]),
        ("11. 吴春花13900001234理发", ["吴春花, 13900001234|理发"]),
        ("12. 吴春花+13900001234", ["吴春花, 13900001234"]),
        ("13. 吴春花，电话：139-0000-1234，9:30到", ["吴春花, 139-0000-1234|||9:30到"]),
        ("14. 王 芳 女 62岁", ["王芳, 女, 62岁"]),
        ("15. 王桂花女62岁", ["王桂花, 女62岁"]),
        ("16. 李梅 带2个孩子 晚到30分钟", ["李梅|||带2个孩子 晚到30分钟"]),
        ("17. 戴丽萍+1", ["戴丽萍|||+1"]),
        ("18. 王芳、李梅 理发", ["王芳|理发", "李梅|理发"]),
        ("19. 王芳和李梅", ["王芳", "李梅"]),
        (
            "20. 王芳 13900001234 李梅 13900005678",
            ["王芳, 13900001234", "李梅, 13900005678"],
        ),
        ("21. 周丽 周六全天 安保", ["周丽|||周六全天 安保"]),
        ("22. 王红星 红星", ["王红星||红星村"]),
        ("23. 欧阳春花/东门社区/后勤", ["欧阳春花|后勤|东门社区"]),
        ("24. 阿依古丽·买买提 理发", ["阿依古丽·买买提|理发"]),
        ("25. Mary Li f 62 后勤", ["Mary Li, f, 62|后勤"]),
        ("26. 向阳村 何小妹", ["何小妹|||向阳村"]),
        ("27. 姓名：何莲 电话：13900001234 岗位：理发", ["何莲, 13900001234|理发"]),
        ("28. 李芳报名[玫瑰]", ["李芳|||报名"]),
        ("29. 李芳——理发", ["李芳|理发"]),
        ("30. 李芳 １３９００００１２３４", ["李芳, 13900001234"]),
        ("31. 朵朵妈妈 8:30-10:00", ["朵朵妈妈|||8:30-10:00"]),
        ("32. 李芳 1962年 0575-88881234", ["李芳, 1962年, 0575-88881234"]),
        ("32. 李芳 1962年3月12日", ["李芳, 1962年3月12日"]),
        ("33. 李芳 理发 后勤", ["李芳|理发||后勤"]),
        ("34. 李芳 139000012", ["李芳, 139000012"]),
        ("理发：王芳，李梅", ["王芳|理发", "李梅|理发"]),
        ("100000000003", ["100000000003"]),
        ("zhaolai", ["zhaolai"]),
    ],
)
def test_line_is_read_into_its_parts(line: str, expected: list[str]) -> None:
    assert [describe(entry) for entry in read(line).entries] == expected


@pytest.mark.parametrize(
    ("text", "expected", "unused"),
    [
        (
            "#接龙\n迎新年便民服务\n例 张三 理发\n\n1. 王秀英\n2. \n3. 李芳\n请大家准时到，谢谢！",
            ["王秀英", "李芳"],
            ["#接龙", "迎新年便民服务", "例 张三 理发", "请大家准时到，谢谢！"],
        ),
        (
            (
                "周六活动报名\n时间：12月28日 9:00\n地点：文化广场\n联系人：王芳 13900001234\n"
                "1.李梅\n2.孙兰\n何莲\n收到\n还差2人"
            ),
            ["李梅", "孙兰", "何莲"],
            [
                "周六活动报名",
                "时间：12月28日 9:00",
                "地点：文化广场",
                "联系人：王芳 13900001234",
                "收到",
                "还差2人",
            ],
        ),
        (
            "理发（3人）：\r\n1. 王秀英\r\n2. 李芳 后勤\r\n后勤组\r\n1. 张桂兰",
            ["王秀英|理发", "李芳|后勤", "张桂兰|后勤"],
            [],
        ),
        ("#接龙\n理发：\n1. 王秀英\n2. 李芳", ["王秀英|理发", "李芳|理发"], ["#接龙"]),
        (
            "12月28日便民服务名单\n王秀英\n李芳\n娜仁花",
            ["王秀英", "李芳", "娜仁花"],
            ["12月28日便民服务名单"],
        ),
        ("序号\t姓名\t电话\n1\t王芳\t13900001234", ["王芳, 13900001234"], ["序号"]),
        (
            "序号\t姓名\t岗位\t村\t时长\n1\t王芳\t理发\t红星村\t3",
            ["王芳|理发|红星村"],
            ["序号", "时长"],
        ),
        ("1. 王芳 2. 李梅 理发 3. 孙兰", ["王芳", "李梅|理发", "孙兰"], []),
        (
            "#接龙\n注意事项：\n1. 请穿红马甲\n2. 自带水杯\n报名：\n1. 王芳\n2. 李梅",
            ["王芳", "李梅"],
            ["#接龙", "注意事项：", "1. 请穿红马甲", "2. 自带水杯", "报名："],
        ),
    ],
)
def test_headings_and_notes_are_reported_as_unused(
    text: str, expected: list[str], unused: list[str]
) -> None:
    note = read(text)
    assert ([describe(entry) for entry in note.entries], note.unused) == (expected, unused)


def test_withdrawal_and_name_in_a_remark_are_marked() -> None:
    first, second, third = read("1. 王芳 有事请假\n2. 李梅 替 孙兰").entries
    assert (first.withdraws, second.withdraws) == (True, False)
    assert (second.is_doubtful, third.is_doubtful) == (False, True)


def test_id_number_is_replaced_by_what_it_states() -> None:
    text = replace_identity_numbers(
        "杨梅 33060319670101118X\n孙兰 330603196701011181", date(2026, 1, 1)
    )
    assert [describe(entry) for entry in read(text).entries] == [
        "杨梅, 女, 1967-01-01",
        "孙兰|||***",
    ]


def test_limits_are_refused() -> None:
    with pytest.raises(TooManyPeople):
        read("王芳\n" * 201)
    with pytest.raises(TextTooLong):
        read("王" * 40_001)


def test_parts_are_found_in_any_order_and_punctuation() -> None:
    chance = random.Random(7)
    for _ in range(500):
        name = chance.choice("王李周高白") + chance.choice(["芳", "秀英", "红星", "建国"])
        phone, role = f"139{chance.randrange(10**8):08}", chance.choice(ROLES)
        parts = [name, phone, role, "红星村", "晚到10分钟"]
        chance.shuffle(parts)
        line = chance.choice(["1. ", "12、", "③", "(4)"]) + "".join(
            part + chance.choice([" ", "，", "-", "/", "\u3000", "🌹", "；"]) for part in parts
        )
        [entry] = read(line).entries
        assert describe(entry) == f"{name}, {phone}|{role}|红星村|晚到10分钟", line


def test_noise_loses_no_name_and_raises_nothing() -> None:
    chance = random.Random(7)
    noise = [*"\n\n\t 1290.、:+-·()#女岁和王@\"'\u200b🌹", "理发", "红星村", "接龙", "Li", " 孙兰 "]
    for _ in range(1000):
        text = "".join(chance.choices(noise, k=chance.randrange(25)))
        note = read(text)
        kept = " ".join([*map(describe, note.entries), *note.unused])
        assert len(re.findall("孙兰", kept)) == text.count("孙兰"), repr(text)


@pytest.mark.parametrize("word", ["孙阿婆", "小李", "王姐", "周六", "收到", "后勤组", "lifang"])
def test_word_is_not_taken_for_a_full_name(word: str) -> None:
    assert not is_full_name(word)


@pytest.mark.parametrize(
    ("line", "name", "remark"),
    [
        ("1.wang xiaomei", "wang xiaomei", ""),
        ("2. Wang xiao mei 晚到", "Wang xiao mei", "晚到"),
        ("3. li na cancel", "li na", "cancel"),
        ("4. lily cancel", "lily", "cancel"),
        ("5. wang late", "wang", "late"),
    ],
)
def test_a_name_in_pinyin_stays_whole(line: str, name: str, remark: str) -> None:
    [entry] = read_group_note(line, [], [], limit=9, field_name="text").entries
    assert (entry.name, entry.remark) == (name, remark)


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("王小梅、黄小燕，花开富贵", ["王小梅", "黄小燕", "花开富贵"]),
        ("王小梅，花开富贵，黄小燕", ["王小梅", "花开富贵", "黄小燕"]),
        ("1、花开富贵、王小梅", ["花开富贵", "王小梅"]),
        ("王小梅、黄小燕，请假", ["王小梅", "黄小燕|||请假"]),
        ("1、王小梅，骑车过去", ["王小梅|||骑车过去"]),
    ],
)
def test_a_nickname_in_a_row_of_names_is_an_entry_to_ask_about(line, expected):
    entries = read(line).entries
    assert [describe(entry) for entry in entries] == expected
    assert all(entry.is_doubtful == (entry.name == "花开富贵") for entry in entries)


ON_FILE = {"杨秀珍", "林芳", "欧阳秋菊", "欧阳文静", "张芳", "李梅", "王秀", "古丽娜扎"}


def read_known(text: str) -> list[str]:
    note = read_group_note(
        text, ROLES, VILLAGES, limit=200, field_name="people", list_names=lambda: ON_FILE
    )
    return [describe(entry) + "?" * entry.is_doubtful for entry in note.entries]


@pytest.mark.parametrize(
    "text",
    [
        "1.杨秀珍2.林芳3.张芳",
        "1、杨秀珍2、林芳3、张芳",
        "１．杨秀珍２．林芳　３．张　芳",
        "1.杨秀珍，2、林芳；4.张芳",
        "(1)杨秀珍(2)林芳(3)张芳",
        "1）杨秀珍 2）林芳 3）张芳",
        "①杨秀珍②林芳③张芳",
        "1杨秀珍2林芳3张芳",
        "1 杨秀珍 2 林芳 3 张芳",
        "9.杨秀珍10.林芳\n11.张芳",
        "#接龙 周六扫街\n1.杨秀珍2.林芳3.张芳",
        "参加人员：1.杨秀珍2.林芳3.张芳",
        "杨秀 珍、林 芳、张 芳",
        "杨 秀 珍 林 芳 张 芳",
    ],
)
def test_known_women_are_read_however_their_list_is_spaced(text: str) -> None:
    assert read_known(text) == ["杨秀珍", "林芳", "张芳"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("1. 欧阳 秋菊", ["欧阳秋菊"]),
        ("1. 欧阳　文静 理发", ["欧阳文静|理发"]),
        ("1. 古丽 娜扎\n2. 林芳", ["古丽娜扎", "林芳"]),
        ("1.杨秀珍138001380002.林芳62岁3.张芳", ["杨秀珍, 13800138000", "林芳, 62岁", "张芳"]),
        ("1. 王 秀 英", ["王秀英"]),
        ("1. 赵 红、孙 丽", ["赵红", "孙丽"]),
        ("1. 赵 红 孙 丽", ["赵红", "孙丽"]),
        ("1. 欧阳、文静", ["欧阳", "文静"]),
        ("1. 张芳 林芳", ["张芳", "林芳"]),
        ("1、张芳2、李梅\n2、林芳", ["张芳|||2", "李梅", "林芳"]),
        ("张芳2、李梅", ["张芳|||2", "李梅"]),
        ("1.张芳 可来周2、周四", ["张芳|||可来周2", "周四?"]),
    ],
)
def test_spacing_neither_joins_nor_loses_a_woman(text: str, expected: list[str]) -> None:
    assert read_known(text) == expected


@pytest.mark.parametrize("text", ["1.杨秀珍2.林 芳", "１、杨秀珍　２、林芳", "杨秀珍、林　芳"])
def test_typed_lists_and_imports_of_people_are_spaced_alike(text: str) -> None:
    today = date(2026, 5, 1)
    lines = split_people(text, limit=10, field_name="people").lines
    assert [parse_person(line, today).name for line in lines] == ["杨秀珍", "林芳"]
    table = build_table(text, PastedCells("姓名"), today).splitlines()
    assert [bare_name(name) for row in table[1:] for name in split_names(row)] == ["杨秀珍", "林芳"]
