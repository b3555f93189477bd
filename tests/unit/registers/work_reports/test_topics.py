"""The paragraphs on the registers read as sentences, whichever figures an office has.

``write(values)`` returns their texts by name, for figures named like ``help.calls``.
"""

import random
import re
from dataclasses import replace
from datetime import date

import pytest

from services.registers.figures.domain.indicators import INDICATORS, Indicator
from services.registers.work_reports.domain import yearly
from services.registers.work_reports.domain.indicators import Answer, indicator_sentence
from services.registers.work_reports.domain.material import LEVELS, Honour
from services.registers.work_reports.domain.pieces import Number, figure_names, render_text
from services.registers.work_reports.domain.prose.topics import topic_paragraphs
from services.registers.work_reports.domain.prose.writer import Writer
from services.registers.work_reports.domain.sentences import clauses_by_name
from services.registers.work_reports.domain.themes import follow_order, group_topics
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


BY_LEVEL = {f"honours.{level}" for level in LEVELS}
"""The text gives each honour's level with its title, instead of these totals."""
FIGURES = [name for name in clauses_by_name(templates({})) if name not in BY_LEVEL]


def draft(values, language, **material):
    sentences = templates(values)
    numbers = {
        name: Number(values.get(name, 0), clause.unit)
        for name, clause in clauses_by_name(sentences).items()
    }
    by_name = {sentence.name: sentence for sentence in sentences}
    writer = Writer(replace(MATERIAL, **material), by_name, numbers, language)
    return [*topic_paragraphs(writer, ())], numbers


def write(values, language="zh", **material):
    paragraphs, numbers = draft(values, language, **material)
    return {row.name: render_text(row.pieces, numbers, language, 5).strip() for row in paragraphs}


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
                assert re.fullmatch(r"([A-Z][^.:一-鿿]+\. ?)+", text), text
                assert not re.search(PLURAL_AFTER_ONE, text)


def test_a_small_town_gets_one_paragraph_for_each_section():
    values = {"help.calls": 2, "home_visits.visits": 1, "homes.women": 1, "teams.standing": 2}
    values |= {"consoled.consoled": 3}
    assert write(values) == {
        "help-home_visits-consoled": (
            "全年接待来电2人次。同时，上门走访困难妇女和家庭1次，慰问3人次。"
        ),
        "teams-homes": "截至年底，共有志愿服务队2支。阵地方面，建有妇女之家1个。",
    }
    assert write(values, "en")["teams-homes"] == (
        "At the end of the year, the federation had 2 volunteer teams. "
        "As for venues, it had 1 women's centre."
    )
    assert write({}) == {}


@pytest.mark.parametrize(
    ("period", "done", "existing"),
    [
        ({"half": 1}, "上半年慰问", "截至6月底，"),
        ({"half": 2}, "下半年慰问", "截至年底，"),
        ({"as_of": date(2026, 9, 3)}, "今年以来，慰问", "截至目前，"),
        ({"as_of": date(2026, 9, 3), "half": 2}, "下半年以来，慰问", "截至目前，"),
    ],
)
def test_a_paragraph_is_dated_by_the_reports_period(period, done, existing):
    assert write({"consoled.consoled": 3}, **period)["consoled"].startswith(done)
    assert write({"homes.women": 1}, **period)["homes"].startswith(existing)


def test_honours_are_named_with_their_titles_and_winning_workplaces():
    awards = {
        "posts": [
            Honour("a", "巾帼文明岗", "", "county", 5, "workplace", ("甲", "乙", "丙", "丁"))
        ],
        "awards": [Honour("b", "三八红旗手", "", "city", 2)],
    }
    honours = [Honour("c", "助老之星", "区妇联", "", 1)]
    values = {"posts.county": 5, "awards.people": 2, "honours.honours": 1}
    assert write(values, awards=awards, honours=honours) == {
        "posts-awards-honours": (
            "全年表彰县级巾帼文明岗5个，选树先进个人2人次。"
            "其中，甲、乙、丙等5个集体获评县级“巾帼文明岗”，2人获评市级“三八红旗手”。"
            "同时，志愿者获得荣誉1人次，为区妇联授予的“助老之星”。"
        )
    }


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
        "other-help-places-indicators": (
            "全年接待来电2人次。阵地方面，建有儿童之家1个。据统计，美丽庭院共计1户。"
        )
    }
    figures = {"help": 1, "places": 1}
    assert [*group_topics(figures, {"other-help-places"})] == ["other-help-places"]
    assert [*group_topics(figures, (), {"care"})] == ["help", "places"]


def test_indicators_have_verbs_and_a_register_is_named_once():
    values = {"indicators.value_shops": 3, "indicators.value_jobs": 73, "indicators.value_own": 65}
    assert write(values)["indicators"] == (
        "据统计，工坊共有3处，带动就业共有73人；美丽庭院共计65户。"
    )
    assert write(values, "en")["indicators"] == (
        "According to the records, “Workshops” numbered 3, “Jobs” stood at 73 people "
        "and “Fine courtyards” totalled 65 households."
    )


def test_unrelated_facts_are_kept_apart():
    values = {f"indicators.value_{key}": 2 for key in ("job_posts", "proposals", "womens_groups")}
    assert write(values)["indicators"] == (
        "全年通过招聘会提供岗位2个；提交议案提案和建议2件。基层组织方面，共有妇女小组2个。"
    )


def test_a_rate_and_a_gift_say_what_they_are():
    values = {"help.calls": 4, "help.legal_aid": 1, "help.handled": 75}
    assert write(values)["help"] == "全年接待来电4人次，信访处理率75%，为1人提供法律援助。"
    assert write({"children.gifts": 120})["children"] == "全年向儿童赠送价值120元的物品。"


def test_a_stored_order_applies_to_regrouped_paragraphs():
    names = ["held", "committee-teams", "homes-places"]
    order = ["held", "places", "teams", "homes", "gone"]
    assert follow_order(names, order) == ["held", "homes-places", "committee-teams"]
