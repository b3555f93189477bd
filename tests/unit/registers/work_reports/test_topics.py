"""The paragraphs on the registers read as sentences, whichever figures an office has.

``write(values)`` returns their texts by name, for figures named like ``help.calls``.
"""

import random
import re
from dataclasses import replace
from datetime import date

import pytest

from services.registers.core.figures.domain.indicators import INDICATORS, Indicator
from services.registers.reporting.work_reports.domain import yearly
from services.registers.reporting.work_reports.domain.indicators import Answer, indicator_sentence
from services.registers.reporting.work_reports.domain.material import Honour, PlanItem
from services.registers.reporting.work_reports.domain.pieces import (
    Number,
    figure_names,
    render_text,
)
from services.registers.reporting.work_reports.domain.prose.topics import topic_paragraphs
from services.registers.reporting.work_reports.domain.prose.writer import Writer
from services.registers.reporting.work_reports.domain.sentences import clauses_by_name
from services.registers.reporting.work_reports.domain.themes import follow_order, group_topics
from tests.unit.registers.work_reports.topics_helpers import MATERIAL

PLURAL_AFTER_ONE = r"\b1 (?!rights )(\w+s|people|women|children)\b(?!')"
OWN = Indicator("own", "美丽庭院", "Fine courtyards", "户", organisation_id="town")
SHOPS = Indicator("shops", "工坊", "Workshops", "处", "stock", organisation_id="t", register_id="r")
JOBS = SHOPS._replace(key="jobs", zh="工坊带动就业", en="Jobs", unit="人", column="c3")


def templates(values):
    fixed = [
        yearly.homes_sentence([]) if row is yearly.HOMES else row for row in yearly.AFTER_THE_PLAN
    ]
    indicators = [*INDICATORS.values(), SHOPS, JOBS, OWN]
    answers = {
        row.key: Answer(f"indicators.value_{row.key}" in values, False, False, False)
        for row in indicators
    }
    return [*fixed, indicator_sentence(indicators, answers, fixed)]


_CONDITIONAL = ("honours.", "help.", "teams.", "children.visits", "home_visits.households")
"""Figures whose wording depends on other values, or that the opening states."""
FIGURES = [
    name
    for name, clause in clauses_by_name(templates({})).items()
    if not name.startswith(_CONDITIONAL) and clause.is_shown is not False
]


def draft(values, language, **material):
    sentences = templates(values)
    numbers = {
        name: Number(values.get(name, 0), clause.unit)
        for name, clause in clauses_by_name(sentences).items()
    }
    writer = Writer(replace(MATERIAL, **material), clauses_by_name(sentences), numbers, language)
    return [*topic_paragraphs(writer, ())], numbers


def write(values, language="zh", **material):
    paragraphs, numbers = draft(values, language, **material)
    return {row.name: render_text(row.pieces, numbers, language).strip() for row in paragraphs}


@pytest.mark.parametrize("language", ["zh", "en"])
def test_any_figures_are_each_stated_in_whole_sentences(language):
    chance = random.Random(1)
    samples = [chance.sample(FIGURES, chance.randint(2, 12)) for _ in range(30)]
    for names in (*([name] for name in FIGURES), *samples, FIGURES):
        values = dict.fromkeys(names, 1)
        paragraphs, _ = draft(values, language)
        assert {name for row in paragraphs for name in figure_names(row.pieces)} == {*names}
        for text in write(values, language).values():
            assert not re.search(
                r"[，、；。,.] ?[，、；。,.]|[][{}]|  |^(同时|In addition)", text
            ), text
            if language == "zh":
                assert text.endswith("。"), text
            else:
                assert re.fullmatch(r"([A-Z“][^.:一-鿿]+\. ?)+", text), text
                assert not re.search(PLURAL_AFTER_ONE, text)


def test_a_small_town_gets_one_paragraph_for_each_section():
    values = {"home_visits.visits": 1, "consoled.consoled": 3, "consoled.money": 500}
    values |= {"homes.women": 1, "teams.standing": 2}
    assert write(values) == {
        "home_visits-consoled": "入户走访困难家庭1次，慰问3人次，送去慰问金500元。",
        "teams-homes": "现有志愿服务队2支。现有妇女之家1个。",
    }
    assert write(values, "en")["teams-homes"] == (
        "We had 2 volunteer teams. We had 1 women's centre."
    )
    assert write({}) == {}


@pytest.mark.parametrize(
    ("period", "words"),
    [
        ({"half": 1}, "上半年"),
        ({"as_of": date(2026, 9, 3)}, "今年以来"),
        ({"as_of": date(2026, 9, 3), "half": 2}, "下半年以来"),
    ],
)
def test_a_sentence_is_dated_by_the_reports_period(period, words):
    assert write({"help.calls": 3}, **period)["help"].startswith(words)


def test_honours_are_named_with_their_titles_and_winning_workplaces():
    awards = [
        Honour("a", "巾帼文明岗", "", "county", 5, "workplace", ("甲", "乙", "丙", "丁")),
        Honour("b", "三八红旗手", "", "city", 2),
    ]
    honours = [Honour("c", "助老之星", "区妇联", "", 1)]
    values = {"posts.county": 5, "awards.people": 2, "honours.honours": 3}
    assert write(values, awards=awards, honours=honours) == {
        "posts-awards-honours": (
            "表彰县级巾帼文明岗5个（甲、乙、丙等）。评选表彰市级“三八红旗手”2人。"
            "一年来，1名志愿者被区妇联评为“助老之星”。"
        )
    }


def test_the_office_does_not_name_itself_as_the_giver_of_an_honour():
    honours = [
        Honour("a", "三八红旗手", "市妇联", "city", 1),
        Honour("b", "好大姐", "镇妇联", "", 5),
    ]
    assert write({"honours.honours": 6}, honours=honours)["honours"] == (
        "一年来，表彰“好大姐”5名，1名志愿者被市妇联评为“三八红旗手”。"
    )


def test_a_short_theme_joins_its_neighbour_and_an_edited_paragraph_keeps_its_topics():
    assert [*group_topics({"teams": 2, "homes": 2, "places": 1}, ())] == ["teams-homes-places"]
    assert [*group_topics({"committee": 3, "teams": 2, "homes": 4}, ())] == [
        "committee-teams",
        "homes",
    ]
    assert group_topics({"teams": 2, "homes": 2, "places": 1}, {"homes", "outlook-1"}) == {
        "teams-places": ["teams", "places"],
        "homes": ["homes"],
    }


def test_sections_of_one_line_share_a_paragraph_under_other_work():
    values = {"help.calls": 2, "places.children": 1, "indicators.value_own": 1}
    assert write(values) == {
        "other-help-places-indicators": ("全年接听来电2人次。现有儿童之家1个。美丽庭院共计1户。")
    }
    figures = {"help": 1, "places": 1}
    assert [*group_topics(figures, {"other-help-places"})] == ["other-help-places"]
    assert [*group_topics(figures, (), {"care"})] == ["help", "places"]


def test_indicators_have_verbs_and_a_register_is_named_once():
    values = {"indicators.value_shops": 3, "indicators.value_jobs": 73, "indicators.value_own": 65}
    assert write(values)["indicators"] == ("工坊共有3处，带动就业共有73人。美丽庭院共计65户。")
    assert write(values, "en")["indicators"] == (
        "“Workshops” numbered 3 and “Jobs” stood at 73 people. "
        "“Fine courtyards” totalled 65 households."
    )


@pytest.mark.parametrize(
    ("calls", "resolved", "text"),
    [
        (4, 3, "全年接到妇女求助4件，办结3件。"),
        (4, 4, "全年接到妇女求助4件，均已办结。"),
        (12, 9, "全年接听来电12人次，信访处理率75%。"),
    ],
)
def test_withheld_figures_of_help_requests_are_left_out(calls, resolved, text):
    values = {"help.calls": calls, "help.requests": calls, "help.resolved": resolved}
    values |= {"help.legal_aid": None, "help.handled": 100 * resolved / calls}
    if calls < 10:
        values |= dict.fromkeys(("help.visits", "help.calls", "help.handled"))
    assert write(values)["help"] == text


def test_a_stored_order_applies_to_regrouped_paragraphs():
    names = ["held", "committee-teams", "homes-places"]
    order = ["held", "places", "teams", "homes", "gone"]
    assert follow_order(names, order) == ["held", "homes-places", "committee-teams"]


def test_withheld_channels_are_counted_together():
    values = {"help.visits": None, "help.calls": None, "help.requests": 12, "help.resolved": 10}
    assert write(values)["help"] == "全年接到妇女求助12件，办结10件。"


def test_nothing_is_said_of_requests_that_are_all_withheld():
    values = dict.fromkeys(("help.visits", "help.calls", "help.requests", "help.resolved"))
    assert write(values) == {}


def test_one_womens_centre_gets_no_heading_beside_a_plan():
    item = PlanItem(
        id="i", title="助老", chapter="", last_month=12, is_done=False, is_due=True, targets=[]
    )
    assert write({"homes.women": 1}, plan=[item]) == {}
    assert write({"homes.women": 3}, plan=[item]) == {"homes": "现有妇女之家3个。"}
    assert write({"homes.women": 1}) == {"homes": "现有妇女之家1个。"}
