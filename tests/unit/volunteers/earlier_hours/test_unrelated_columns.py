"""Unrelated columns never change anybody's hours.

A seed adds money, scores, clock times, statuses and second people to a known sheet. Every question
is answered as by a clerk who knows what each column is. If no option is true, she uses the menus.
"""

import random
from collections import Counter
from functools import reduce
from operator import or_
from typing import NamedTuple

import pytest
from xlsxwriter.utility import xl_range

from shared.imports.choices import Choices
from tests.unit.volunteers.earlier_hours.files import read, workbook

NAMES = ("王小兰", "李梅", "周桂香", "陈秀英")
HOURS = {"hours", "amounts", "total"}
REJECTED = ("已驳回", "重复登记", "不算")
UNRELATED = {
    "money": (
        "奖励金",
        "误餐",
        "补贴/合计",
        "3月补助",
        "每小时标准",
        "工时折款",
        "奖励/4月",
        "总计",
    ),
    "score": ("考核", "满意度", "时长排位", "累计得分", "评价/小计", "2022年考评", "本月"),
    "clock": ("打卡时间", "集合", "提交时间", "班车/时间", "到场", "用餐/开始"),
    "status": ("审核状态", "备注", "村里意见", "复核/结果"),
    "person": ("服务对象", "带队人", "受助人/姓名", "证明人", "老人姓名", "结对户"),
}


class Column(NamedTuple):
    heading: str
    cells: list
    fields: set[str]

    @property
    def name(self):
        return self.heading.rpartition("/")[2]


def known_columns(rng, kind, first, second):
    """Lay out each person's ``first`` plus ``second`` hours."""
    both = [a + b for a, b in zip(first, second, strict=True)]
    day = Column("服务日期", ["2023-05-06"] * 4, {"date"})

    def span(start, end, hour, lengths):
        yield Column(start, [f"{hour}:30"] * 4, {"start"})
        yield Column(end, [f"{hour + length}:30" for length in lengths], {"end"})

    return {
        "list": [day, Column(rng.choice(["服务时长", "工时", "在岗时长"]), both, HOURS)],
        "months": [Column("2023年1月", first, HOURS), Column("2023年2月", second, HOURS)],
        "activities": [Column("护河", first, HOURS), Column("敬老", second, HOURS)],
        "in and out": [day, *span("签到时间", "签退时间", 8, both)],
        "two pairs": [
            day,
            *span("上午到", "上午走", 7, first),
            *span("下午到", "下午走", 13, second),
        ],
        "range": [day, Column("值班时间", [f"8:00-{8 + n}:00" for n in both], {"times"})],
        "product": [
            Column("服务次数", [2 * n for n in both], {"service_counts"}),
            Column("每次时长", [0.5] * 4, {"service_length"}),
        ],
    }[kind]


def unrelated_column(rng, kind):
    shown = rng.choice(["General", '"¥"0.00', '0"元"'])
    cells = {
        "money": [(rng.choice([10, 20, 50, 100]), shown) for _ in NAMES],
        "score": [rng.randint(1, rng.choice([5, 100])) for _ in NAMES],
        "clock": [(rng.randint(24, 70) / 96, "h:mm") for _ in NAMES],
        "status": rng.sample(["属实", "属实", "属实", rng.choice(REJECTED)], 4),
        "person": [*NAMES[1:], "赵春花"],
    }[kind]
    return Column(rng.choice(UNRELATED[kind]), cells, {""})


def build(rng, columns):
    rows = rng.choice([[], [["2023年志愿服务时长统计表"]], [["巾帼志愿服务登记表"]]])
    upper, _, lower = zip(*(column.heading.partition("/") for column in columns), strict=True)
    top = len(rows)
    merges = [xl_range(top, at, top + 1, at) for at, text in enumerate(lower) if not text]
    rows += [upper, *[lower] * any(lower), *zip(*(c.cells for c in columns), strict=True)]
    return workbook(("Sheet1", rows, *merges * any(lower)))


def clerk(columns):
    fields, seen = {}, Counter()
    for column in columns:
        seen[column.name] += 1
        fields[column.name + " (2)" * (seen[column.name] > 1)] = column.fields
    labels = {column.heading.replace("/", " / "): column.fields for column in columns}

    menus = Choices({name: min(own) for name, own in fields.items()})

    def is_true(path, value):
        if path[0] == "counted":
            return (value == "skip") == (path[2] in REJECTED)
        known = labels if path[0] == "confirmed" else fields
        return value in known.get(path[1].removeprefix("values of "), {value})

    def best(offers):
        right = [offer for offer in offers if all(is_true(*item) for item in offer.items())]
        return max(right, key=lambda offer: sum(map(bool, offer.headings.values())), default=menus)

    def choose(question):
        if ticks := question.ticks:
            return reduce(or_, (best([tick.on, tick.off]) for tick in ticks))
        return best([option.choices for option in question.options])

    return choose


def check(kind, seed):
    rng = random.Random(f"{kind} {seed}")
    first, second = ([rng.randint(1, 4) for _ in NAMES] for _ in range(2))
    columns = [Column(rng.choice(["姓名", "志愿者"]), NAMES, {"name"})]
    columns += known_columns(rng, kind, first, second)
    for extra in rng.sample(sorted(UNRELATED), rng.randint(1, 3)):
        columns.insert(rng.randint(0, len(columns)), unrelated_column(rng, extra))
    totals = Counter()
    for name, amount in read(build(rng, columns), clerk(columns), asks_proposals=True).amounts:
        totals[name] += amount.minutes / 60
    assert totals == {
        name: first[row] + second[row]
        for row, name in enumerate(NAMES)
        if not any(column.cells[row] in REJECTED for column in columns)
    }, seed


KINDS = ("list", "months", "activities", "in and out", "two pairs", "range", "product")


@pytest.mark.parametrize("kind", KINDS)
def test_true_answers_give_everybody_her_true_hours(kind):
    for seed in range(30):
        check(kind, seed)


@pytest.mark.parametrize("heading", ["经办人", "经手人", "记账员", "经办人签名"])
def test_a_clerk_is_no_rival_to_the_name(heading):
    rows = [["日期", "姓名", "服务时长", heading]]
    rows += [["2023-05-06", name, 2, "赵春花"] for name in NAMES]

    def refuse(question):
        pytest.fail(question.zh)

    amounts = read(workbook(("Sheet1", rows)), refuse, asks_proposals=True).amounts

    assert [name for name, _ in amounts] == list(NAMES)
