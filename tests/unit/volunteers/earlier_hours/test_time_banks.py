"""The books of time banks, read as on the review page by somebody who accepts every first answer.

A table is written with | between its lines. A result is each person's hours served, hours spent and
balance, where None stands for a balance that is not carried over.
"""

from collections import Counter
from typing import NamedTuple

import pytest

from services.volunteers.imports.earlier_hours.domain import wallet_change
from services.volunteers.imports.earlier_hours.operations.bank_books import AccountHistory
from services.volunteers.imports.earlier_hours.operations.carrying import account_of
from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_amounts
from services.volunteers.imports.earlier_hours.operations.reading.interpret import interpret
from services.volunteers.imports.earlier_hours.store import EarlierGroup
from shared.imports.extraction import extract_table
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.refusal import Invalid
from tests.unit.volunteers.earlier_hours.files import option, read, workbook


class ReadTimeBank(NamedTuple):
    figures: dict
    questions: list[str]
    accounts: list
    periods: Counter


def build(table):
    """Build a CSV file, or a workbook if sheets are given by name."""
    if isinstance(table, str):
        return table.replace("|", "\n").encode()
    sheets = [(name, [line.split(",") for line in text.split("|")]) for name, text in table.items()]
    return workbook(*sheets)


def review(table, *labels):
    data = build(table)
    rules = None
    asked = []
    for _ in range(4):
        extracted = extract_table(COLUMNS, rules, ("a", data), interpret=interpret, for_review=True)
        questions = [*(extracted.problem.questions if extracted.problem else ())]
        questions += extracted.proposals
        if not (new := [question for question in questions if question.key not in asked]):
            break
        for question in new:
            asked.append(question.key)
            rules = add_choices(rules, option(question, *labels, ""))
    assert not extracted.problem
    return _add_up(extracted.rows, asked)


def _add_up(rows, asked):
    parser = RowParser(COLUMNS)
    served = Counter()
    periods = Counter()
    accounts = {}
    for row in rows:
        parsed, problems = parser.parse(row)
        assert not problems, problems[0].error
        accounts[parsed.values["name"]] = account_of(parsed)
        for amount in read_amounts(parsed):
            served[parsed.values["name"]] += amount.minutes / 60
            periods[amount.period] += amount.minutes / 60
    figures = {}
    for name, account in accounts.items():
        figures[name] = (served[name], None, None)
        if account and account.figures and account.stated_balance is None:
            own = account.figures
            figures[name] = (served[name], own["spent_minutes"] / 60, own["balance_minutes"] / 60)
    return ReadTimeBank(figures, asked, [*accounts.values()], periods)


BOTH = {"王兰": (100, 30, 70), "李梅": (12.5, 0, 12.5)}
PASSBOOK = {"王兰": (7, 2, 5), "李梅": (3, 0, 3)}
DAYS = ("2024-03-05", "2024-03-09", "2024-04-02")
FIRST, SECOND, THIRD = DAYS


def passbook(headings, deposit, spending, later, other):
    lines = (f"{FIRST},王兰,{deposit}", f"{SECOND},王兰,{spending}", f"{THIRD},王兰,{later}")
    return "|".join((headings, *lines, f"{THIRD},李梅,{other}"))


LAYOUTS = {
    "three figures": (
        (
            "桥头村时间银行汇总表|序号,姓名,累计存入(小时),已兑换(小时),余额(小时)"
            "|1,王兰,100,30,70|2,李梅,12.5,,12.5|合计,,112.5,30,82.5"
        ),
        BOTH,
    ),
    "served and spent": ("姓名,累计服务时长,已使用时长|王兰,100,30|李梅,12.5,0", BOTH),
    "served and balance": ("姓名,总时长,可兑换时长|王兰,100,70|李梅,12.5,12.5", BOTH),
    "spent and balance": ("户名,累计支取,结余|王兰,30,70|李梅,0,12.5", BOTH),
    "in minutes": (
        "姓名,存入(分钟),支出(分钟),剩余(分钟)|王兰,6000,-1800,4200|李梅,750,,750",
        BOTH,
    ),
    "two kinds of spending": (
        "姓名,累计存入,兑换,捐赠,余额|王兰,100,20,10,70|李梅,12.5,,,12.5",
        BOTH,
    ),
    "this year beside all years": (
        "姓名,本年存入,累计存入,累计兑换,当前余额|王兰,20,100,30,70|李梅,,12.5,0,12.5",
        BOTH,
    ),
    "coins that are hours": (
        "姓名,服务时长,已兑换时间币,剩余时间币|王兰,100,30,70|李梅,12.5,0,12.5",
        BOTH,
    ),
    "a column per year": (
        "姓名,2022年,2023年,合计,已兑换,余额|王兰,60,40,100,30,70|李梅,,12.5,12.5,,12.5",
        BOTH,
    ),
    "a column per activity": (
        "服务时长统计表|姓名,护河,敬老,已兑换,余额|王兰,60,40,30,70|李梅,,12.5,,12.5",
        BOTH,
    ),
    "deposits and spending by month": (
        "2024年时间银行台账|姓名,1月存入,1月支取,2月存入,2月支取,结余|王兰,60,10,40,20,70|李梅,,,12.5,,12.5",
        BOTH,
    ),
    "all years' hours beside this month's spending": (
        "姓名,累计服务时长,本月存入,本月支取,余额|王兰,100,4,2,70|李梅,12.5,,,12.5",
        BOTH,
    ),
    "no balance beside this month's spending": (
        "姓名,累计服务时长,本月支取|王兰,100,2",
        {"王兰": (100, None, None)},
    ),
    "kinds of activity are no types of entry": (
        f"日期,姓名,类型,时长|{FIRST},王兰,环保,3|{SECOND},王兰,捐赠,1|{THIRD},王兰,服务,1",
        {"王兰": (5, None, None)},
    ),
    "an activity that is named like spending": (
        f"日期,姓名,活动名称,服务时长|{FIRST},王兰,积分兑换,3|{SECOND},王兰,护河,1",
        {"王兰": (1, None, None)},
    ),
    "a balance alone": ("姓名,时间余额|王兰,70", {"王兰": (0, 0, 70)}),
    "figures that disagree": (
        "姓名,累计存入,已兑换,余额|王兰,100,30,60|李梅,12.5,,12.5",
        BOTH | {"王兰": (100, None, None)},
    ),
    "a month whose total is the balance": (
        "2025年2月爱心计时月报表|姓名,上月累计(小时),本月新增(小时),本月兑换(小时),累计(小时)|王兰,10,4,2,12",
        {"王兰": (14, 2, 12)},
    ),
    "a sheet per month": (
        {
            "2025年1月": "姓名,上月结余,本月存入,本月支取,本月结余|王兰,10,4,2,12",
            "2025年2月": "姓名,上月结余,本月存入,本月支取,本月结余|王兰,12,3,5,10",
        },
        {"王兰": (17, 7, 10)},
    ),
    "a column of types": (
        passbook("日期,姓名,类型,时长", "存入,4", "支取,2", "存入,3", "存入,3"),
        PASSBOOK,
    ),
    "types and signs": (
        passbook(
            "交易日期,姓名,业务类型,小时数,余额", "服务,4,4", "兑换,-2,2", "服务,3,5", "服务,3,3"
        ),
        PASSBOOK,
    ),
    "columns for in and out": (
        passbook(
            "日期,姓名,摘要,存入,支出,结余", "护河,4,,4", "大米,,2,2", "敬老,3,,5", "敬老,3,,3"
        ),
        PASSBOOK,
    ),
    "negative amounts": (
        "时间银行流水|" + passbook("日期,姓名,时长(分钟)", "240", "-120", "+180", "180"),
        PASSBOOK,
    ),
    "spending among the activities": (
        passbook("日期,姓名,活动名称,时长", "护河,4", "兑换大米,2", "兑换点值班,3", "敬老,3"),
        PASSBOOK,
    ),
    "only the balance shows the spending": (
        passbook("日期,姓名,事由,时长,余额", "护河,4,4", "理发,2,2", "敬老,3,5", "敬老,3,3"),
        PASSBOOK,
    ),
    "a running total that falls": (
        passbook("日期,姓名,类型,时长,累计", "存入,4,4", "兑换,2,2", "存入,3,5", "存入,3,3"),
        PASSBOOK,
    ),
    "newest first": (
        f"日期,姓名,收支,时长,余额|{THIRD},王兰,收入,3,5|{SECOND},王兰,支出,2,2|{FIRST},王兰,收入,4,4",
        {"王兰": (7, 2, 5)},
    ),
    "one person's passbook with an opening line": (
        (
            f"时间银行存折|户名：王兰|日期,摘要,存入,支取,余额|2024-01-01,上年结转,,,20|{FIRST},护河,4,,24"
            f"|{SECOND},兑换食用油,,10,14"
        ),
        {"王兰": (24, 10, 14)},
    ),
    "a passbook that starts in the middle": (
        f"日期,姓名,存入,支取,余额|{FIRST},王兰,4,,54|{SECOND},王兰,,2,52",
        {"王兰": (4, 2, 52)},
    ),
    "gifts, refunds and corrections": (
        (
            f"日期,姓名,类型,时长|{FIRST},王兰,存入,4|{FIRST},王兰,存入,8|{SECOND},王兰,冲正,-8"
            f"|{SECOND},王兰,转入,5|{SECOND},王兰,兑换,3|{THIRD},王兰,退回,1"
        ),
        {"王兰": (4, 2, 7)},
    ),
    "an unclear word": (
        passbook("日期,姓名,类型,时长", "存入,4", "调整,2", "支取,3", "存入,3"),
        PASSBOOK | {"王兰": (4, None, None)},
    ),
    "sheets for service and for spending": (
        {
            "服务记录": f"日期,姓名,服务时长|{FIRST},王兰,4|{THIRD},王兰,3|{THIRD},李梅,3",
            "兑换记录": f"日期,姓名,兑换物品,时长|{SECOND},王兰,大米,2",
        },
        PASSBOOK,
    ),
    "a summary beside its details": (
        {
            "汇总": "姓名,累计存入,已兑换,余额|王兰,7,2,5|李梅,3,0,3",
            "明细": f"日期,姓名,服务时长|{FIRST},王兰,4|{THIRD},王兰,3|{THIRD},李梅,3",
        },
        PASSBOOK,
    ),
    "points beside hours": (
        "姓名,服务时长,折合积分,已兑换,剩余|王兰,12,120,50,70",
        {"王兰": (12, None, None)},
    ),
    "only points": (
        "积分台账（每服务1小时积10分）|姓名,累计积分,已兑换积分,剩余积分|王兰,120,50,70",
        {"王兰": (0, 5, 7)},
    ),
    "a target is no balance": (
        "姓名,目标时长,服务时长,剩余时长|王兰,20,12,8",
        {"王兰": (12, None, None)},
    ),
    "money is no balance": (
        "姓名,服务时长,补贴,已兑现,余额|王兰,12,120,115,5",
        {"王兰": (12, None, None)},
    ),
    "a donation drive is an activity": (
        "服务时长统计表|姓名,护河,捐赠|王兰,3,2",
        {"王兰": (5, None, None)},
    ),
}


@pytest.mark.parametrize("name", LAYOUTS)
def test_the_proposed_answers_give_the_true_figures_with_one_question_at_most(name):
    table, figures = LAYOUTS[name]
    reading = review(table)
    assert reading.figures == figures
    assert len(reading.questions) <= 1, reading.questions


@pytest.mark.parametrize(
    ("name", "label", "figures"),
    [
        ("a balance alone", "Yes: count", (70, 0, 70)),
        ("points beside hours", "at 10 to", (12, 5, 7)),
        ("only points", "count it as service", (12, 5, 7)),
        ("an activity that is named like spending", "Service:", (4, None, None)),
        ("an unclear word", "Other income", (4, 3, 3)),
    ],
)
def test_another_answer_changes_the_figures(name, label, figures):
    assert review(LAYOUTS[name][0], label).figures["王兰"] == figures


@pytest.mark.parametrize("spending", ["本月兑换(小时),", "本月支取(小时),", ""])
def test_a_month_keeps_its_year_and_its_hours_without_a_question(spending):
    headings = f"姓名,上月累计(小时),本月新增(小时),{spending}累计(小时)"
    table = f"2025年2月爱心计时月报表|{headings}|王兰,10,4,{'2,12' if spending else '14'}"
    reading = read(build(table))
    assert (reading.hours(), reading.warnings) == ({"": 10, "2025-02": 4}, set())


@pytest.mark.parametrize("heading", ["考核折算", "绩效", "总分", "请假(小时)", "扣除时长"])
def test_a_script_adds_neither_a_score_nor_a_deduction_to_the_hours(heading):
    table = f"2023年志愿服务时长统计表|姓名,护河,敬老,{heading}|王兰,3,6,5"
    assert read(build(table)).hours() == {"2023": 9}


@pytest.mark.parametrize(
    ("table", "cause"),
    [
        (f"日期,姓名,服务时长|{FIRST},王兰,4|{SECOND},王兰,-2", "0 or more"),
        (f"日期,姓名,类型,时长|{FIRST},王兰,存入,4|{SECOND},王兰,存入,-5", "cancels more than"),
        ("姓名,已兑换,余额|王兰,30,70|李梅,2,待查", "hours, such as"),
    ],
)
def test_a_row_whose_service_is_unknown_is_refused(table, cause):
    with pytest.raises(Invalid, match=cause):
        read(build(table))


THREE_DEPOSITS = (
    "日期,姓名,摘要,存入,支取,余额,备注"
    f"|{FIRST},王兰,护河,4,,4,|{SECOND},王兰,敬老,3,,7,|{THIRD},王兰,值班,2,,9,"
)


@pytest.mark.parametrize(
    ("text", "remark", "hours", "left"),
    [
        ("多记冲减", "", 1, (4, 3, 1)),
        ("多记冲减", "", 2.5, (4, 0.5, 2)),
        ("多记冲减", "", 4, (0, 3, 2)),
        ("多记冲减", "", 4.5, (4, 0.5, 0)),
        ("3月5日多记", "", 2, (2, 3, 2)),
        ("敬老多记", "", 1, (4, 2, 2)),
        ("冲正", "3月9日那笔", 1, (4, 2, 2)),
    ],
)
def test_a_correction_lowers_the_deposit_that_it_corrects(text, remark, hours, left):
    reading = review(f"{THREE_DEPOSITS}|2024-04-06,王兰,{text},-{hours},,{9 - hours},{remark}")
    assert tuple(reading.periods[day] for day in DAYS) == left
    assert reading.figures == {"王兰": (9 - hours, 0, 9 - hours)}


@pytest.mark.parametrize(
    ("lines", "figures"),
    [
        (f"{FIRST},王兰,上年结转,12,,12|{SECOND},王兰,多记冲减,-1,,11", (11, 0, 11)),
        (f"{FIRST},王兰,护河,4,,54|{SECOND},王兰,多记冲减,-1,,53", (3, 0, 53)),
        (f"{FIRST},王兰,护河,4,,4|{SECOND},王兰,多记冲减,-1,,", (3, 0, 3)),
    ],
)
def test_the_balances_above_a_correction_still_add_up(lines, figures):
    assert review(f"日期,姓名,摘要,存入,支取,余额|{lines}").figures == {"王兰": figures}


@pytest.mark.parametrize(
    ("sheet", "heading", "questions"),
    [("存折流水", "户名", []), ("邻里互助", "户名", []), ("邻里互助", "哪位", ["meanings"])],
)
def test_a_column_of_names_beats_the_name_of_the_sheet(sheet, heading, questions):
    lines = "王兰,2024.3.5,护河,4,,4|王兰,2024.3.9,兑换大米,,1,3|李梅,4月2日,敬老,3,,3"
    reading = review({sheet: f"青禾村2024年度台账|{heading},日期,摘要,存入,支取,余额|{lines}"})
    assert reading.figures == {"王兰": (4, 1, 3), "李梅": (3, 0, 3)}
    assert reading.periods == {FIRST: 4, THIRD: 3}
    assert reading.questions == questions


def test_a_column_of_activities_is_proposed_apart_from_its_example():
    file = "a", build(f"日期,姓名,说明,存入,支取|{FIRST},王兰,护河,4,")
    [proposal] = extract_table(COLUMNS, None, file, interpret=interpret).proposals
    assert [tick.zh for tick in proposal.ticks] == ["“说明”列（如 C2 的“护河”）→ 活动名称"]


def month(number, opening, deposited, spent):
    closing = opening + deposited - spent
    headings = "姓名,上月结余,本月存入,本月支取,本月结余"
    return f"2025年{number}月月结表|{headings}|王兰,{opening},{deposited},{spent},{closing}"


LINES = "日期,姓名,存入,支取"


@pytest.mark.parametrize(
    ("tables", "changes"),
    [
        ([month(2, 10, 4, 2), month(3, 12, 1, 6), month(2, 10, 4, 2)], [12, -5, 0]),
        ([month(3, 12, 1, 6), month(2, 10, 4, 2)], [7, 0]),
        (
            [
                f"{LINES}|{FIRST},王兰,4,|{SECOND},王兰,,1",
                f"{LINES}|{SECOND},王兰,,1|{THIRD},王兰,3,",
            ],
            [3, 3],
        ),
    ],
)
def test_a_later_file_adds_only_its_difference(tables, changes):
    groups = []
    for number, table in enumerate(tables):
        [account] = review(table).accounts
        history = AccountHistory(account.figures, "台账", groups, is_separate=False)
        assert history.is_continued
        groups.append(
            EarlierGroup(str(number), "v", "台账", True, False, [], history.carry(str(number)))
        )
    assert [wallet_change(group.carried) / 60 for group in groups] == changes
