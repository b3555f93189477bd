"""A bulletin's sentences read well whatever the record lacks, and its text names no minor."""

import pytest

from services.activities.publicity.bulletins.domain.facts import Occasion, Turnout, Volunteers
from services.activities.publicity.bulletins.domain.summaries import close_sentence
from services.activities.publicity.bulletins.domain.titles import break_headline, build_headline
from services.activities.publicity.bulletins.domain.wording import Chinese, English

HOST = "青山镇妇联"
ELEVEN = frozenset("abcdefghijk")


@pytest.mark.parametrize(
    ("title", "predicate"),
    [
        ("迎新年包饺子", "开展迎新年包饺子活动"),
        ("敬老活动", "开展敬老活动"),
        ("开展敬老活动", "开展敬老活动"),
        ("开展河道清洁", "开展河道清洁活动"),
        ("联合开展反诈宣传", "开展反诈宣传活动"),
        ("青山镇妇联举办普法讲座", "举办普法讲座"),
        ("“情暖夕阳”敬老志愿服务", "开展“情暖夕阳”敬老志愿服务"),
        ('"开展新生活"', "开展“开展新生活”活动"),
        ("情暖夕阳,爱在重阳!", "开展“情暖夕阳，爱在重阳”活动"),
        ("急救培训班(第2期)", "举办急救培训班（第2期）"),
        ("河道清洁(东段)", "开展河道清洁活动（东段）"),
        ("妇女之家值班", "开展妇女之家值班"),
        ("组织生活会", "召开组织生活会"),
        ("组织妇女参观花卉基地", "组织妇女参观花卉基地"),
        ("巾帼林揭牌仪式", "举行巾帼林揭牌仪式"),
        ("English Corner", "开展“English Corner”活动"),
    ],
)
def test_title_becomes_a_headline(title, predicate):
    assert build_headline(title, HOST) == HOST + predicate


def test_long_headline_breaks_between_words():
    lines = ["青山镇妇联开展“情暖夕阳，爱在重阳”", "敬老院迎新年包饺子志愿服务活动"]
    assert break_headline("".join(lines)).splitlines() == lines
    assert break_headline("青山镇妇联开展敬老活动") == "青山镇妇联开展敬老活动"


def test_title_that_is_a_sentence_is_the_headline():
    assert build_headline("情暖夕阳 东河村开展敬老活动", HOST) == "情暖夕阳 东河村开展敬老活动"


@pytest.mark.parametrize(
    ("facts", "zh", "en"),
    [
        ({}, "甲开展义诊活动。", "甲 held “义诊”."),
        (
            {
                "dates": ["2026-12-30"],
                "day_part": "morning",
                "location": "广场",
                "co_hosts": ["乙", "丙"],
            },
            "12月30日上午，甲联合乙、丙在广场开展义诊活动。",
            "On the morning of 30 December, 甲 held “义诊” at 广场, together with 乙 and 丙.",
        ),
        (
            {"dates": ["2026-12-28", "2026-12-29", "2026-12-30"]},
            "12月28日至30日，甲开展义诊活动。",
            "From 28 December to 30 December, 甲 held “义诊”.",
        ),
        (
            {"dates": ["2026-11-28", "2026-12-05"]},
            "11月28日、12月5日，甲开展义诊活动。",
            "On 28 November and 5 December, 甲 held “义诊”.",
        ),
        (
            {"dates": ["2025-12-27", "2026-01-03", "2026-01-10"], "lessons": 3},
            "2025年12月27日至2026年1月10日，甲开展义诊活动，共3次课。",
            "From 27 December 2025 to 10 January 2026, 甲 held “义诊” in 3 lessons.",
        ),
        (
            {"dates": ["2026-12-01", "2026-12-02", "2026-12-03"], "is_duty": True},
            "12月1日至3日，甲开展义诊活动，共3天。",
            "From 1 December to 3 December, 甲 staffed “义诊” on 3 days.",
        ),
        (
            {"dates": ["2024-03"], "is_range": True},
            "2024年3月，甲开展义诊活动。",
            "In March 2024, 甲 held “义诊”.",
        ),
    ],
)
def test_opening_states_only_what_is_known(facts, zh, en):
    occasion = Occasion("义诊", "甲", **facts)
    assert Chinese().opening(occasion, 2026) == zh
    assert English().opening(occasion, 2026) == en


@pytest.mark.parametrize(
    ("turnout", "volunteers", "sentence"),
    [
        (Turnout(), Volunteers(), ""),
        (
            Turnout(ELEVEN, minutes=1650, guests=46),
            Volunteers(True, ["东河村", "西山村", "北岭村", "南溪村"]),
            "来自4个村的11名巾帼志愿者参加，累计服务27.5小时，服务群众46人次。",
        ),
        (Turnout(ELEVEN), Volunteers(False, ["东河村妇联"]), "来自东河村的11名志愿者参加。"),
        (Turnout(ELEVEN), Volunteers(True, [HOST]), "11名巾帼志愿者参加。"),
        (Turnout(frozenset("a")), Volunteers(True, ["东河村"]), "1名巾帼志愿者参加。"),
        (
            Turnout(ELEVEN, minutes=1200),
            Volunteers(False, ["东河村", "南桥社区"]),
            "来自2个村（社区）的11名志愿者参加，累计服务20小时。",
        ),
        (
            Turnout(frozenset("x"), learner_ids=ELEVEN, minutes=120),
            Volunteers(),
            "，11名学员参训，1名志愿者提供服务，服务2小时。",
        ),
        (
            Turnout(guests=60, goods={"宣传册": 60, "大米(袋)": 5}, fen=50_000),
            Volunteers(),
            "，服务群众60人次，发放宣传册60份、大米5袋、资金500元。",
        ),
        (Turnout(head_count=30), Volunteers(), "志愿者30人次参加。"),
    ],
)
def test_figures_leave_out_what_is_not_known(turnout, volunteers, sentence):
    assert Chinese().figures(turnout, volunteers, HOST, "义诊") == sentence


def test_english_figures_agree_in_number():
    turnout = Turnout(frozenset("a"), minutes=60, guests=1)
    assert English().figures(turnout, Volunteers(), HOST) == (
        " In all, 1 volunteer took part and served 1 hour. The team reached 1 person."
    )


@pytest.mark.parametrize(
    ("goods", "words"),
    [
        ({"leaflets": 756}, "756 leaflets"),
        ({"rice (bags)": 5, "milk (boxes)": 1}, "5 bags of rice and 1 box of milk"),
        ({"cooking oil": 5}, "5 units of cooking oil"),
    ],
)
def test_english_counts_goods_before_naming_them(goods, words):
    sentence = English().figures(Turnout(guests=378, goods=goods), Volunteers(), HOST)
    assert sentence == f" The team reached 378 people and handed out {words}."


@pytest.mark.parametrize(
    ("titles", "zh", "en"),
    [
        ("ABC", "“A”“B”“C”共3项活动", "3 activities: “A”, “B” and “C”"),
        ("ABA", "“A”“B”共3项活动", "“A” and “B”, 3 activities in all"),
        ("ABCD", "“A”“B”“C”等4项活动", "4 activities, including “A”, “B” and “C”"),
    ],
)
def test_opening_implies_other_activities_only_if_some_are_not_named(titles, zh, en):
    occasions = [Occasion(title, "甲", ["2026-12-01"]) for title in titles]
    assert Chinese().overall_opening("甲", occasions, 2026) == f"12月，甲开展{zh}。"
    assert English().overall_opening("甲", occasions, 2026).endswith(f"甲 held {en}.")


def test_activities_and_courses_are_not_added_together():
    occasions = [Occasion("义诊", "甲"), Occasion("普法讲座", "甲")]
    occasions.append(Occasion("家政培训班", "甲", is_training=True))
    assert Chinese().overall_opening("甲", occasions, 2026) == (
        "甲开展义诊、普法讲座共2项活动，并举办家政培训班。"
    )


@pytest.mark.parametrize(
    ("names", "zh"),
    [
        (["“情暖夕阳”敬老服务", "包饺子"], "“情暖夕阳”敬老服务、包饺子"),
        (['"情暖夕阳"', '"平安家庭"宣传'], "“情暖夕阳”、“平安家庭”宣传"),
        (["“情暖夕阳”，爱在重阳", "《民法典》"], "“‘情暖夕阳’，爱在重阳”《民法典》"),
        (["“情暖夕阳，爱在重阳”包饺子", "开展义诊"], "“情暖夕阳，爱在重阳”包饺子、义诊"),
    ],
)
def test_titles_with_quotation_marks_stay_apart_in_a_list(names, zh):
    occasions = [Occasion(title, "甲") for title in names]
    assert Chinese().overall_opening("甲", occasions, 2026) == f"甲开展{zh}共2项活动。"


def test_english_nests_a_titles_own_quotation_marks():
    assert English().headline(Occasion('"Warm Sunset" visit', "A")) == (
        "A holds “‘Warm Sunset’ visit”"
    )


@pytest.mark.parametrize(
    ("title", "place", "words"),
    [
        ("敬老院包饺子", "青山镇敬老院", "在青山镇敬老院开展包饺子活动"),
        ("东河村义诊", "东河村文化礼堂", "在东河村文化礼堂开展义诊活动"),
        ("东河村敬老院慰问", "东河村敬老院", "开展东河村敬老院慰问活动"),
        ("东河村民议事会", "东河村文化礼堂", "在东河村文化礼堂举办东河村民议事会"),
        ("敬老院的春天", "青山镇敬老院", "开展敬老院的春天活动"),
        ("青山镇反诈宣传", "", "开展反诈宣传活动"),
    ],
)
def test_a_place_is_named_once(title, place, words):
    assert Chinese().opening(Occasion(title, HOST, location=place), 2026) == f"{HOST}{words}。"


def test_people_attend_a_fair_and_are_served_at_a_clinic():
    turnout = Turnout(ELEVEN, guests=260)
    sentences = [
        Chinese().figures(turnout, Volunteers(), HOST, name) for name in ("招聘会", "义诊")
    ]
    assert sentences == ["，260人次参加，11名志愿者提供服务。", "11名志愿者参加，服务群众260人次。"]


def test_a_duty_has_a_sentence_that_adds_up_the_villages_days():
    duties = [
        Occasion("妇女之家值班", "甲", ["2026-12-01", "2026-12-08"], is_duty=True),
        Occasion("妇女之家值班", "乙", ["2026-12-02"], is_duty=True),
    ]
    turnout = Turnout(ELEVEN, minutes=600)
    assert Chinese().duty(duties, turnout, 2026) == (
        "12月安排妇女之家值班3天，11名志愿者参加，累计服务10小时。"
    )
    assert English().duty(duties, turnout, 2026) == (
        "In December, 11 volunteers staffed “妇女之家值班” on 3 days and served 10 hours."
    )


@pytest.mark.parametrize(
    ("line", "closed"),
    [
        ("效果很好，", "效果很好。"),
        ("评出“最美庭院”", "评出“最美庭院”。"),
        ("满意率98%", "满意率98%。"),
        ("真好！", "真好！"),
        ("做法如下：", "做法如下："),
        ("详见 https://example.org/a", "详见 https://example.org/a"),
    ],
)
def test_her_sentences_get_their_closing_stop(line, closed):
    assert close_sentence(line) == closed
