"""Plans as they are copied from news sites and typed without the character 〇."""

import pytest

from services.registers.planning.plans.domain.outline_reader import read_text
from services.registers.planning.plans.domain.review import chosen
from tests.unit.registers.plans.repairs_helpers import BODY, PAST, read, repair

NEWS = """江南网
未来五年，云州妇女工作这样干
来源:江南网
{}5月8日，云州市妇女第九次代表大会召开。会议确定了下一阶段的主要任务。
实施巾帼兴业行动，在服务发展上走在前列
办好技能课堂。开设电商和家政课程。
实施巾帼暖心行动，在关爱帮扶上走在前列
做实结对关爱。为困境儿童落实结对人。"""


def amounts(draft):
    return sorted(int(target["amount"]) for target in chosen(draft)["targets"].values())


@pytest.mark.parametrize("zero", ["〇", "O", "o", "Ｏ", "0", "０", "○", "?", ""])
def test_any_spelling_of_zero_keeps_the_review_apart_and_dates_the_plan(zero):
    last_year = f"二{zero}三{zero}年工作回顾\n过去的日子里，各项工作稳步推进。\n{PAST}"
    this_year = f"二{zero}三一年工作思路\n区妇联将着力服务家庭。\n{BODY}"

    draft = read(f"区妇联工作报告\n各位代表：\n{last_year}\n{this_year}")

    assert amounts(draft) == [30]
    assert (draft["year"], draft["is_year_stated"]) == (2031, True)


def test_a_year_without_its_zero_is_quoted_as_it_was_written():
    years = read_text(f"二二九年工作总结暨二三一年工作计划\n{BODY}").years
    assert (years.first, years.source.words) == (2031, "二三一")


def test_two_numerals_are_no_year():
    assert read_text(f"今后二三年工作计划\n{BODY}").years is None


def test_a_plan_that_starts_here_takes_the_year_of_its_own_opening():
    review = f"区妇联工作报告\n2030年，全区妇联组织围绕中心，各项工作稳步推进。\n{PAST}"
    draft = read(f"{review}\n再接再厉谱新篇\n2031年，区妇联将着力服务家庭，夯实基层。\n{BODY}")

    repair(draft, "start_here", "再接再厉")

    assert (draft["year"], draft["is_year_stated"]) == (2031, True)


@pytest.mark.parametrize(
    "credit",
    ["江南网记者 韩梅", "（通讯员 李红 王芳）", "本报记者：韩梅 通讯员 李红", "文/图 韩梅"],
)
def test_a_reporters_name_is_no_section(credit):
    items = read_text(NEWS.format(f"{credit}\n")).items
    assert [item.title[:8] for item in items] == ["实施巾帼兴业行动", "实施巾帼暖心行动"]


@pytest.mark.parametrize("heading", ["记者走基层活动", "摄影比赛筹备", "供稿队伍建设"])
def test_a_heading_about_reporters_stays_a_heading(heading):
    text = f"工作计划\n家庭教育\n举办讲座。\n{heading}\n邀请媒体下乡。"
    assert heading in [block.text for block in read_text(text).blocks if block.kind == "heading"]


@pytest.mark.parametrize(
    ("sentence", "expected"),
    [
        ("确保把表彰会办成一个催人奋进、鼓舞人心的盛会。", []),
        ("力争打造一支政治过硬的队伍。", []),
        ("争取使妇女之家成为一个温暖港湾。", []),
        ("每村至少建一个有特色的阵地。", [1]),
        ("力争创建一个省级巾帼文明岗。", [1]),
        ("确保举办一场有影响的比赛。", [1]),
    ],
)
def test_the_numeral_one_is_a_target_only_where_it_counts(sentence, expected):
    targets = read_text(f"区妇联2031年工作计划\n一、做好年度重点工作。提前部署。{sentence}").targets
    assert [target.amount for target in targets] == expected
